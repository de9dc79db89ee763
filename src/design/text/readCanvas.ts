// Reads the parts of design text that only affect the drawing: positions, notes and groups.

import type { Group, Note, Point } from '../canvas.ts'
import { MAX_PIXELS, MAX_TEXT_LENGTH } from '../canvasSchema.ts'
import { choiceOption, forKinds } from '../options/spec.ts'
import { readReference, type Scope } from './readComponent.ts'
import { listOptions, readOptions } from './readOptions.ts'
import { childOf, childrenOf, readInteger, readString, type TextNode } from './syntax.ts'

export const GROUP_OPTIONS = forKinds(
  [],
  [
    choiceOption('style', 'Style', [
      ['group', 'Group', 'A plain frame', 'group'],
      ['zone', 'Zone', 'Drawn as a zone. Place servers with “in”', 'zone'],
      ['region', 'Region', 'Drawn as a region. Place servers with “in”', 'region'],
    ]),
  ],
)

export function readPosition(owner: TextNode): Point | undefined {
  const [x, y] = readPixels(childOf(owner, 'Position'), 'coordinate', -MAX_PIXELS)
  return x === undefined || y === undefined ? undefined : { x, y }
}

function readPixels(pair: TextNode | undefined, noun: string, min: number): number[] {
  return childrenOf(pair, 'Quantity').map((node) => readInteger(node, noun, min, min + 2 * MAX_PIXELS))
}

export function readNote(node: TextNode): Note {
  const at = readPosition(node)
  return { text: readString(childOf(node, 'String')!, MAX_TEXT_LENGTH), ...(at && { at }) }
}

export function readGroup(node: TextNode, scope: Scope): Group {
  const { style = 'group' } = readOptions(listOptions(node), GROUP_OPTIONS, 'a group')
  const at = readPosition(node)
  const [width = 0, height = 0] = readPixels(childOf(node, 'Size'), 'size', 0)
  return {
    label: readString(childOf(node, 'Title')!, MAX_TEXT_LENGTH),
    kind: style as Group['kind'],
    members: [...new Set(childrenOf(node, 'Name').map((name) => readReference(name, scope)))],
    ...(at && { bounds: { ...at, width, height } }),
  }
}
