// Wraps React's JSX runtime so that no text node has siblings. Browser translators replace text nodes with their own
// elements. If the text had siblings, React keeps updating the detached text node and throws when removing that node.
// If the text is an only child, React replaces the parent element's whole content, which is safe.

import type { ElementType, Key, ReactElement, ReactNode } from 'react'
import { Fragment, type JSX, jsx, jsxs as reactJsxs } from 'react/jsx-runtime'
import { isolateText } from './isolateText.ts'

export { Fragment, type JSX, jsx }

export function jsxs(type: ElementType, props: { children: readonly ReactNode[] }, key?: Key): ReactElement {
  const children = isolateText(type, props.children)
  return (Array.isArray(children) ? reactJsxs : jsx)(type, { ...props, children }, key)
}
