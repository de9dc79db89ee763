// Encodes the diagram settings in a link: "time,380..720ms", "event,120..480,-heartbeat,-n3,each,list". The parts are
// the time axis mode, the visible range in ms or columns, the hidden message types and nodes, whether local events are
// expanded ("each"), and whether the event list is open.

import type { Mark } from '../../kit/pictures/picture.ts'
import type { LabState } from '../../lab/session/state.ts'
import { DEFAULT_DIAGRAM_SETTINGS, type DiagramSettings } from './view.ts'

const MARKS: readonly Mark[] = [
  'request',
  'reply',
  'vote',
  'granted',
  'refusal',
  'heartbeat',
  'snapshot',
  'handover',
]
/**
 * Conversion factors from the units in links to the diagram's units. Links use milliseconds because they are easier to
 * read than microseconds.
 */
const UNIT = { time: 1000, event: 1 } as const
const SUFFIX = { time: 'ms', event: '' } as const

export function formatDiagramSettings(diagram: DiagramSettings): string | null {
  return serializeSettings(diagram) === serializeSettings(DEFAULT_DIAGRAM_SETTINGS)
    ? null
    : serializeSettings(diagram)
}

function serializeSettings({
  mode,
  span,
  hiddenMarks,
  hiddenNodes,
  isCollapsed,
  hasList,
}: DiagramSettings): string {
  const short = (value: number) => String(roundToThousandths(value / UNIT[mode]))
  return [
    mode,
    ...(span === null ? [] : [`${short(span.from)}..${short(span.to)}${SUFFIX[mode]}`]),
    ...hiddenMarks.map((mark) => `-${mark}`),
    ...hiddenNodes.map((id) => `-${id}`),
    ...(isCollapsed ? [] : ['each']),
    ...(hasList ? ['list'] : []),
  ].join(',')
}

/** Parses the diagram settings in a link. Returns the first unrecognized token if there is one. */
export function parseDiagramSettings(
  text: string,
  { frame }: LabState,
): DiagramSettings | { readonly unknown: string } {
  const [mode, ...words] = text.split(',')
  if (mode !== 'time' && mode !== 'event') return { unknown: mode ?? '' }
  const isNode = (id: string) => frame.cluster.nodes.some((node) => node.id === id)
  let settings: DiagramSettings = { ...DEFAULT_DIAGRAM_SETTINGS, mode }
  for (const word of words) {
    const change = parseToken(word, settings, isNode)
    if (change === null) return { unknown: word }
    settings = { ...settings, ...change }
  }
  return settings
}

function parseToken(
  word: string,
  { mode, hiddenMarks, hiddenNodes }: DiagramSettings,
  isNode: (id: string) => boolean,
): Partial<DiagramSettings> | null {
  if (word === 'each') return { isCollapsed: false }
  if (word === 'list') return { hasList: true }
  const [, start, end, suffix] = /^(-?\d+(?:\.\d+)?)\.\.(-?\d+(?:\.\d+)?)(ms|)$/.exec(word) ?? []
  const [from, to] = [Number(start), Number(end)]
  if (suffix === SUFFIX[mode])
    return from < to
      ? { span: { from: roundToThousandths(from * UNIT[mode]), to: roundToThousandths(to * UNIT[mode]) } }
      : null
  const left = word.slice(1)
  if (!word.startsWith('-')) return null
  const mark = MARKS.find((known) => known === left)
  if (mark !== undefined) return { hiddenMarks: [...hiddenMarks, mark] }
  return isNode(left) ? { hiddenNodes: [...hiddenNodes, left] } : null
}

/** Rounds to three decimals, the precision used in links. */
function roundToThousandths(value: number): number {
  return Math.round(value * 1000) / 1000
}
