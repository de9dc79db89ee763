// Children of an element as JSX passes them on: no text has siblings, and what is no text keeps its place.

import { createElement, type ElementType, Fragment, type ReactElement, type ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { isolateText } from '../../src/ui/base/jsx/isolateText.ts'

const MARK = createElement('b', null, 'n1')

function made(type: ElementType, ...children: readonly ReactNode[]): ReactElement {
  return createElement(type, null, ...[isolateText(type, children)].flat())
}

/** A paragraph as it stands in the page. */
function drawn(...children: readonly ReactNode[]): string {
  return renderToStaticMarkup(made('p', ...children))
}

test('neighbouring texts are one text, alone in its element', () => {
  expect(isolateText('p', ['beat ', 2, ' of ', 8])).toBe('beat 2 of 8')
  expect(isolateText('p', [3, false, null, ' more'])).toBe('3 more')
  expect(isolateText('p', ['', false])).toBe('')
})

test('text beside an element has an element of its own', () => {
  expect(drawn(MARK, ' has ', 3, ' votes')).toBe('<p><b>n1</b><own-text> has 3 votes</own-text></p>')
  expect(drawn('for ', MARK, ', so')).toBe(
    '<p><own-text>for </own-text><b>n1</b><own-text>, so</own-text></p>',
  )
  expect(drawn(made(Fragment, 'after ', 1), MARK)).toBe('<p><own-text>after 1</own-text><b>n1</b></p>')
})

test('an element stays at its place in the list, whether there is text before it or not', () => {
  for (const before of ['some text', false, null, MARK]) {
    const children = isolateText('p', [before, ' ', MARK]) as readonly ReactNode[]
    expect(children).toHaveLength(3)
    expect(children[2]).toBe(MARK)
  }
})

test('text of figures and children without text are left as they are', () => {
  for (const [type, children] of [
    ['text', ['n1 ', MARK]],
    ['p', [MARK, false, MARK]],
  ] as const)
    expect(isolateText(type, children)).toBe(children)
})
