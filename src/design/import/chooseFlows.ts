// Gives a design the proposed flows, with the user's edits replayed on top. No guess runs after an edit.

import { type Notice, warning } from '../../kit/topology/grammar.ts'
import { type Design, type Flow, findComponent, type Hop, MAX_FLOWS, MAX_HOPS } from '../design.ts'
import type { DesignEditResult } from '../edit.ts'
import { appendHop, removeHop, setFlowOption, setHopOperation, usesConnection } from '../flowEdits.ts'
import { holdsData } from '../flowRepair.ts'
import { endOf, findStopsFrom, renumberVisits, startOf } from '../visits.ts'
import type { Corrections, FlowEdit } from './imported.ts'
import { proposeHops } from './proposeHops.ts'
import { assignRates } from './rates.ts'
import type { Routes } from './routes.ts'

export function chooseFlows(
  design: Design,
  proposed: readonly Flow[],
  routes: Routes,
  corrections: Corrections,
) {
  const { flows: choices = [], flowEdits = [], keepsFlows = true } = corrections
  const notices: Notice[] = []
  let all = proposed
  for (const edit of flowEdits) {
    const edited = applyEdit({ ...design, flows: all }, edit, routes)
    if (edited && edited.length <= MAX_FLOWS && edited.every(({ hops }) => hops.length <= MAX_HOPS))
      all = edited
    else
      notices.push(
        warning(`An edit of the flow “${edit.name}” does not fit the current flows, and was not applied.`),
      )
  }
  const flows = assignRates(routes.design, all)
    .filter(({ hops, options }) => hops.length > 0 && options.rate !== 0)
    .map((flow) => ({
      flow,
      isKept: choices.findLast(({ name }) => name === flow.name)?.isKept ?? keepsFlows,
    }))
  const kept = flows.filter(({ isKept }) => isKept).map(({ flow }) => flow)
  return { design: kept.length === 0 ? design : { ...design, flows: kept }, flows, notices }
}

const flowsOf = (result: DesignEditResult) => (result.ok ? result.value.flows : undefined)

/** Returns undefined if a later correction has removed what the edit refers to. */
function applyEdit(design: Design, edit: FlowEdit, routes: Routes): readonly Flow[] | undefined {
  const { flows = [] } = design
  if (edit.type === 'writes') return flowsOf(setFlowOption(design, edit.name, 'writes', edit.writes))
  const { hop } = edit
  if (!design.connections.some(({ from, to }) => from === hop.from && to === hop.to)) return undefined
  let name = routes.titleOf(hop.to).slice(0, 40)
  for (let n = 2; flows.some((each) => each.name === name); n++) name = `${name.replace(/ \d+$/, '')} ${n}`
  if (edit.type === 'start') {
    if (findComponent(design, edit.from)?.kind !== 'users') return undefined
    const added = { name, from: edit.from, options: { writes: edit.writes }, hops: [] }
    return addBranch({ ...design, flows: [...flows, added] }, added, hop, routes)
  }
  const flow = flows.find((each) => each.name === edit.name)
  if (flow === undefined) return undefined
  if (edit.type === 'add') return addBranch(design, flow, hop, routes)
  const index = findStep(flow, hop)
  if (index < 0) return edit.type === 'remove' ? flows : undefined
  if (edit.type === 'operation')
    return holdsData(routes.get(hop.to).kind)
      ? flowsOf(setHopOperation(design, flow.name, index, edit.operation))
      : undefined
  const rest = flowsOf(removeHop(design, flow.name, index))!
  return edit.type === 'remove'
    ? rest
    : [...rest, { ...flow, name, hops: listBranch(flow, flow.hops[index]!) }]
}

function findStep({ hops }: Flow, hop: Hop): number {
  return hops.findIndex((each) => startOf(each) === startOf(hop) && each.to === hop.to)
}

/** A step, with the steps that lead to it and those that follow from it. */
function listBranch({ hops }: Flow, step: Hop): Hop[] {
  const behind = findStopsFrom(hops, endOf(step))
  const branch = hops.filter(
    (hop) => hop === step || behind.has(startOf(hop)) || findStopsFrom(hops, endOf(hop)).has(startOf(step)),
  )
  return renumberVisits(branch.map(({ isParallel: _, ...hop }) => hop))
}

/** Adds a step, and the calls that its callee makes if that is new to the flow. */
function addBranch(design: Design, flow: Flow, step: Hop, routes: Routes): readonly Flow[] | undefined {
  const call = routes.callsOf(step.from).find(({ to }) => to === step.to)
  if (call === undefined || findStep(flow, step) >= 0) return design.flows
  const writes = Number(flow.options.writes)
  const [first, ...behind] = proposeHops(
    routes.trace([call], writes > 0 ? 'write' : 'read', new Set()),
    routes,
    writes,
  )
  const known = new Set(flow.hops.map(({ to }) => to))
  let edited: Design = design
  const current = () => edited.flows!.find(({ name }) => name === flow.name)!
  const isNew = (hop: Hop) =>
    !known.has(hop.from) &&
    !usesConnection(current(), hop) &&
    current().hops.some(({ to }) => to === hop.from)
  for (const [i, hop] of [{ ...first, ...step }, ...behind].entries()) {
    if (i > 0 && !isNew(hop)) continue
    const added = appendHop(edited, flow.name, hop.from, hop.to, hop.fromVisit ?? 1)
    if (!added.ok) return undefined
    edited = added.value
    edited = {
      ...edited,
      flows: flowsOf(setHopOperation(edited, flow.name, findStep(current(), hop), hop.operation))!,
    }
  }
  return findStep(current(), step) < 0 ? undefined : edited.flows
}
