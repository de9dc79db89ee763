// The development build of the JSX runtime wrapper, which stops browser page translation from breaking React. It also
// passes source locations to React.

import type { ElementType, Key, ReactElement, ReactNode } from 'react'
import { Fragment, type JSX, type JSXSource, jsxDEV as reactJsxDEV } from 'react/jsx-dev-runtime'
import { isolateText } from './isolateText.ts'

export { Fragment, type JSX }

export function jsxDEV(
  type: ElementType,
  props: { children?: ReactNode },
  key: Key | undefined,
  isStatic: boolean,
  source?: JSXSource,
  self?: unknown,
): ReactElement {
  if (!isStatic) return reactJsxDEV(type, props, key, false, source, self)
  const children = isolateText(type, props.children as readonly ReactNode[])
  return reactJsxDEV(type, { ...props, children }, key, Array.isArray(children), source, self)
}
