// Recognizes the format of pasted text or a file without loading any reader.

import { isDesignText } from '../text/detect.ts'

export type Format = 'design' | 'json' | 'mermaid' | 'excalidraw' | 'drawio' | 'text'

/** Drawings embed their images, so they can be much larger than their diagrams. */
export const MAX_IMPORT_LENGTH = 10_000_000

export const FLOWCHART_HEADER =
  /^[ \t]*(?:flowchart(?:-elk)?|graph)(?:[ \t]+(?:TB|TD|BT|RL|LR|BR)\b|(?:[ \t]+[<>^v])?[ \t]*(?:;|$))/im
export const OTHER_MERMAID_HEADER =
  /^[ \t]*((?:sequence|class|state|er|requirement)Diagram(?:-v2)?|C4[CD]\w+|gitGraph|gantt|mindmap|quadrantChart|(?:architecture|block|sankey|xychart|packet)-beta|pie(?= title))(?:[ \t]*$| title)/m

export const EXCALIDRAW_TYPE = /"type"\s*:\s*"excalidraw/

const FENCE = /^[ \t]*(?:`{3,}|~{3,})[^`\r\n]*$/gm

/** The start and end offsets of each code block that holds design text. */
export function findDesignBlocks(text: string): (readonly [from: number, to: number])[] {
  const fences = [...text.matchAll(FENCE)]
  return fences
    .map(({ index, 0: fence }, i) => [index + fence.length, fences[i + 1]?.index ?? text.length] as const)
    .filter((block, i) => i % 2 === 0 && isDesignText(text.slice(...block)))
}

/** Any JSON other than a drawing is 'json', including a saved run. Anything unrecognized is free text. */
export function detectFormat(text: string): Format {
  const start = text.trimStart()
  if (/^(?:[`~]{3}\w*\s*)?\{\s*"/m.test(start) && EXCALIDRAW_TYPE.test(start)) return 'excalidraw'
  if (/^\{\s*"/.test(start)) return 'json'
  if (/^(?:<|%3C)/.test(start) && /(?:<|%3C|&lt;)mx(?:file|GraphModel)/.test(start)) return 'drawio'
  if (isDesignText(start)) return 'design'
  const patterns = [FLOWCHART_HEADER, OTHER_MERMAID_HEADER, /^[ \t]*[`~]{3,9} ?mermaid/m]
  if (patterns.some((pattern) => pattern.test(start))) return 'mermaid'
  return findDesignBlocks(start).length > 0 ? 'design' : 'text'
}
