// Draws the state charts with the current states highlighted. The charts show the transaction that the latest event
// touched, or else the newest transaction.

import type { ChartPicture } from '../../../src/kit/index.ts'
import { stepName } from '../protocol/site/step.ts'
import { isProvider, isSite, type Memory } from '../protocol/state.ts'
import type { PictureView, SiteView } from '../system.ts'
import { CHARTS, CHARTS_OF, type ChartName, OPTIONAL_STATES, roleOf } from './roleChart.ts'

const THREE_PHASE_STATES = ['precommits', 'warned']
/** States that exist only with a payment provider. */
const PROVIDER_STATES = ['pays', 'unknown']

/**
 * A node that takes part in a transaction. `name` is the transaction id or step name under which the node tracks its
 * work.
 */
interface Party {
  readonly node: SiteView
  readonly name: string
}

export function chartsOf(view: PictureView): readonly ChartPicture[] {
  const tx = latest(view)
  return tx === null ? [] : CHARTS_OF[view.settings.protocol].map((chart) => chartOf(view, chart, tx))
}

function latest({ nodes, before, truth }: PictureView): string | null {
  const moved = nodes.find(({ id }) => id === before?.id)
  const memory: Memory | null = moved !== undefined && isSite(moved) ? moved.memory : null
  const { names, sagaNames } = truth
  return memory?.touched[0]?.split('/')[0] ?? names.at(-1) ?? sagaNames.at(-1) ?? null
}

function chartOf(view: PictureView, chart: ChartName, tx: string): ChartPicture {
  const { title, roles, moves } = CHARTS[chart]
  const parties = chart === 'step' ? stepsOf(view, tx) : sitesOf(view, chart, tx)
  const at = parties.map(({ node, name }) => ({ id: node.id, role: roleOf(chart, node, name) }))
  const isKnown = (id: string) =>
    (THREE_PHASE_STATES.includes(id) && view.settings.protocol === 'threePhase') ||
    (PROVIDER_STATES.includes(id) && view.nodes.some(isProvider))
  const isLit = (id: string) => at.some(({ role }) => role === id)
  const shown = Object.keys(roles).filter((id) => !OPTIONAL_STATES.includes(id) || isKnown(id) || isLit(id))
  const isMade = moveMade(view, chart, parties)
  return {
    title: `${tx} at ${title}`,
    states: shown.map((id) => {
      const nodes = new Set(at.filter(({ role }) => role === id).map((party) => party.id))
      return { id, title: roles[id]!, nodes: [...nodes] }
    }),
    arrows: moves.flatMap(({ from, to, label }) => {
      if (label === null || !shown.includes(from) || !shown.includes(to)) return []
      return [{ from, to, label, isLast: isMade(from, to) }]
    }),
  }
}

function sitesOf({ nodes, settings }: PictureView, chart: ChartName, name: string): readonly Party[] {
  const participants = nodes.filter((node) => node.process === 'participant')
  if (chart === 'participant') return participants.map((node) => ({ node, name }))
  if (settings.place === 'beside' && (chart === 'leader' || chart === 'acceptor'))
    return participants.map((node) => ({ node, name }))
  if (settings.place === 'beside') return participants.slice(0, 1).map((node) => ({ node, name }))
  return nodes.filter((node) => node.process === 'coordinator').map((node) => ({ node, name }))
}

function stepsOf({ nodes, truth }: PictureView, tx: string): readonly Party[] {
  const { sagas } = truth
  return (sagas[tx]?.parts ?? []).flatMap(({ site }, i) =>
    nodes
      .filter(isSite)
      .filter(({ id }) => id === site)
      .map((node) => ({ node, name: stepName(tx, i) })),
  )
}

/** Returns a predicate that tests whether the latest event caused a given transition. */
function moveMade({ before }: PictureView, chart: ChartName, parties: readonly Party[]) {
  const made =
    before === null || !isSite(before)
      ? []
      : parties
          .filter(({ node }) => node.id === before.id)
          .map(({ node, name }) => [roleOf(chart, before, name), roleOf(chart, node, name)])
  return (from: string, to: string) => made.some(([was, now]) => was === from && now === to)
}
