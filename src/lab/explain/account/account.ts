// Builds the account of a run up to a playhead. One builder serves a session, and an update reads only the new events.

import { greatest, group } from 'd3-array'
import { designsOf } from '../../../design/support.ts'
import { PERSISTENT } from '../../../engine/intervention.ts'
import type { Operation, Violation } from '../../../engine/observer.ts'
import type { World } from '../../../engine/world.ts'
import type { Command } from '../../../kit/engineTypes.ts'
import { assessOutcome } from '../../../kit/outcome/measure.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { rowsBefore } from '../../run/recording/rows.ts'
import { listEvidence } from '../../run/timeline/causes.ts'
import { firstDifferenceUs } from '../../run/timeline/difference.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { namesOf } from '../../run/words/narrate.ts'
import { effectText } from '../../run/words/titles.ts'
import { describeViolation } from '../../run/words/violations.ts'
import { type Action, groupActions } from './actions.ts'
import { describeAction } from './actionText.ts'
import { describeClientsNow } from './clientsNow.ts'
import {
  type Example,
  findExample,
  listEvidenceRows,
  type Sample,
  toEventLine,
  toEvidence,
} from './example.ts'
import {
  type Case,
  estimateCases,
  findCommonCase,
  groupByPeriod,
  type HarmGroup,
  isRequestHarm,
  listTopics,
  momentOf,
} from './harms.ts'
import { findIncident, findWorstTopic, isRecurring } from './incident.ts'
import { listKeyEvents } from './keyEvents.ts'
import { type Account, type ActionAccount, type Consequence, type Moment, VIOLATION } from './picture.ts'
import { toSentence } from './sentences.ts'
import { describeBrokenGuarantee, summarize, type Worst } from './summary.ts'
import type { System } from './system.ts'

/** An action that has happened. Its interventions occupy the rows from `firstRow` to `row`. */
type PastAction = Action & { readonly firstRow: number; readonly row: number }

const MAX_VOTERS = 6

export class AccountBuilder {
  private readonly system: System
  /** What was read from the state at a row, which takes a replay to repeat. */
  private readonly cache = new Map<string, { readonly row: number; readonly value: unknown }>()
  private recording: Recording

  constructor(system: System, recording: Recording) {
    this.system = system
    this.recording = recording
  }

  /** Switches to another run of the scenario, and keeps what the two have in common. */
  follow(recording: Recording): this {
    const { document, place, timeline } = this.recording
    const changeUs = firstDifferenceUs(document, recording.document, place)
    const rows = changeUs === null ? Number.POSITIVE_INFINITY : rowsBefore(timeline.trace, changeUs)
    // A wait can become too long after the last shared event, so that row's entries go too.
    for (const [key, { row }] of this.cache) if (row >= rows - 1) this.cache.delete(key)
    this.recording = recording
    return this
  }

  build({ row, us }: Playhead): Account {
    const { system, recording } = this
    const actions = this.listPastActions(row)
    const periods = actions.filter(({ type }) => type !== 'request')
    const periodRows = periods.map(({ firstRow }) => firstRow)
    const world = recording.world({ row, us })
    const assessment = assessOutcome(system.sim, world)
    const rowAt = (atUs: number) => Math.min(this.rowAt(atUs), row)
    const groups = listTopics(assessment).map((topic) => groupByPeriod(topic, periods, rowAt))
    const status = system.hooks.status?.(world) ?? null
    const now = describeClientsNow(recording, world, assessment.outages)
    const { sample } = assessment.outcome
    const impacts = actions.map((action) => describeImpact(action, world, sample !== undefined))
    const { violations } = world

    // What follows a timer that the user fired is news, even if the same has happened before.
    const startRows = [...periodRows, ...this.listTimerMoveRows()].sort((a, b) => a - b)
    const events = listKeyEvents(system, recording, row, startRows)
    const replies = this.findReplies(actions, row)
    const evidence = [
      ...groups.flat().flatMap((group) => this.exampleOf(group).evidence),
      ...violations.flatMap((each) =>
        this.remember('evidence', each.row, () =>
          toEvidence(recording, listEvidence(recording.causal(), each.row), each.row),
        ),
      ),
    ]
    const told = [...actions, ...events, ...replies.values()]
    const lines = [
      ...events,
      ...evidence.filter((line, i) =>
        [...told, ...evidence.slice(0, i)].every((each) => each.row !== line.row),
      ),
      ...this.listStates([...periods, ...events.filter((each) => each.row > (periodRows[0] ?? row))]),
      ...violations.map((each) => this.toViolationLine(each)),
      ...groups.flat().map((group) => this.toHarmLine(group)),
      ...this.listRecoveries(assessment.recoveriesUs, groups.flat(), periodRows, row),
    ].sort((a, b) => a.row - b.row || a.atUs - b.atUs)
    const owned = group(lines, (line) => periods.findLast(({ firstRow }) => firstRow <= line.row))
    const early = Object.fromEntries(
      group(owned.get(undefined) ?? [], ({ tone }) => (tone === 'harm' ? 'otherHarms' : 'leadUp')),
    )
    const faultRows = actions.flatMap(({ type, firstRow }) => (type === 'fault' ? firstRow : []))
    return {
      untilUs: us,
      ...(sample && { sample }),
      summary: summarize(
        this.findWorst(violations, groups, faultRows, us),
        status,
        now,
        sample !== undefined,
      ),
      actions: actions.map((action, i) => ({
        ...this.toActionLine(action),
        ...(impacts[i] && { impact: impacts[i] }),
        consequences: owned.get(action) ?? [replies.get(action) ?? []].flat(),
      })),
      ...early,
    }
  }

  /** The rows that show a harm to data, if the observer detected one at this row. */
  listEvidenceAt(row: number): readonly number[] {
    const { sim } = this.system
    const world = this.recording.timeline.at(row, undefined, 'account')
    return listTopics(assessOutcome(sim, world))
      .flatMap((topic) => topic.cases.filter((each) => each.row === row).map((first) => ({ topic, first })))
      .flatMap((harm) => listEvidenceRows(this.recording, harm))
  }

  private listPastActions(untilRow: number): PastAction[] {
    const { interventionRows } = this.recording.chronicle
    return groupActions(this.system, this.recording).flatMap((action) => {
      const interventions = action.interventions.filter(
        ({ id }) => (interventionRows.get(id) ?? untilRow + 1) <= untilRow,
      )
      const rows = interventions.map(({ id }) => interventionRows.get(id)!)
      return rows.length === 0 ? [] : { ...action, interventions, firstRow: rows[0]!, row: rows.at(-1)! }
    })
  }

  private listTimerMoveRows(): number[] {
    const { chronicle, timeline } = this.recording
    return timeline.spec.interventions.flatMap(({ id, do: { kind } }) =>
      kind === 'timer' ? (chronicle.interventionRows.get(id) ?? []) : [],
    )
  }

  private toActionLine(action: PastAction): Omit<ActionAccount, 'consequences'> {
    const { id, interventions, ends, row, firstRow, atUs } = action
    const { system, recording } = this
    const roleOf = (node: string) =>
      this.remember(`role ${node}`, firstRow, () => {
        const world = recording.timeline.at(firstRow - 1, atUs - 1, 'account')
        return (
          designsOf(recording.place.sim)?.describeStandIn(world.nodes, node) ??
          system.hooks.role?.(node, world)
        )
      }) ?? null
    return {
      id,
      ids: interventions.map((each) => each.id),
      ends,
      kind: interventions[0]!.do.kind,
      isPlanned: recording.plannedIds().has(id),
      text: describeAction(action, namesOf(recording.narrated()), roleOf),
      row,
      atUs,
    }
  }

  private findReplies(actions: readonly PastAction[], untilRow: number): Map<PastAction, Consequence> {
    const { history } = this.recording.timeline.end
    const replies = new Map<PastAction, Consequence>()
    const taken = new Set<number>()
    for (const action of this.system.requests ? [] : actions.filter(({ type }) => type === 'request')) {
      const operation = findOperation(history, action.interventions[0]!.do, action.row, taken)
      if (operation === undefined) continue
      const { id, completedRow, invokedUs } = operation
      taken.add(id)
      if (completedRow === null || completedRow > untilRow) continue
      replies.set(action, {
        ...toEventLine(this.recording, completedRow, 'reply'),
        request: { id, atUs: invokedUs },
      })
    }
    return replies
  }

  private readStatus(row: number) {
    const { system, recording } = this
    return this.remember('status', row, () =>
      system.hooks.status?.(recording.timeline.at(row, undefined, 'account')),
    )
  }

  /** Reads the status after each of these events, and lists its changes. */
  private listStates(moments: readonly Moment[]): Consequence[] {
    const states = moments
      .toSorted((a, b) => a.row - b.row)
      .map(({ row, atUs }) => ({ row, atUs, status: this.readStatus(row) }))
    return states.flatMap(({ status, ...moment }, i) =>
      status && status.text !== states[i - 1]?.status?.text
        ? { kind: 'state', topic: 'status', tone: status.tone, text: status.text, ...moment }
        : [],
    )
  }

  private toViolationLine(violation: Violation): Consequence {
    const { sim } = this.system
    const { invariant, row, atUs } = violation
    const { title = invariant } = sim.invariants.find(({ id }) => id === invariant) ?? {}
    const mechanism = toSentence(describeViolation(sim, violation))
    return { kind: 'event', tone: 'harm', ...describeBrokenGuarantee(title), row, atUs, count: 1, mechanism }
  }

  private toHarmLine(group: HarmGroup): Consequence {
    const { topic, count, first, row, atUs } = group
    const { reason, loss, request } = this.findTypical(group)
    const explanation = isRequestHarm(topic.id) ? null : (first.explanation ?? topic.explanation)
    const sentences = [loss, reason?.text].flatMap((text) =>
      text && text !== explanation ? toSentence(text) : [],
    )
    return {
      kind: 'count',
      tone: 'harm',
      topic: topic.id,
      text: topic.describe(count, estimateCases(group.cases)),
      row,
      atUs,
      count,
      ...(request && { request }),
      ...(explanation && { explanation }),
      ...(sentences.length > 0 && { mechanism: sentences.join('\n') }),
    }
  }

  /** Failures can be intermittent, so a period shows only its last recovery. */
  private listRecoveries(
    timesUs: readonly number[],
    groups: readonly HarmGroup[],
    periodRows: readonly number[],
    untilRow: number,
  ): Consequence[] {
    const periodOf = (row: number) => periodRows.findLastIndex((start) => start <= row)
    const moments = timesUs.map((atUs) => ({ row: Math.min(this.rowAt(atUs), untilRow), atUs }))
    return [...group(moments, ({ row }) => periodOf(row))].flatMap(([period, all]) => {
      const last = all.at(-1)!
      const isFollowed = groups.some(
        ({ topic, lastUs, row }) => isRequestHarm(topic.id) && periodOf(row) === period && lastUs > last.atUs,
      )
      return isFollowed || this.readStatus(last.row)?.tone === 'stuck'
        ? []
        : { kind: 'state', tone: 'safe', topic: 'recovery', text: 'Requests succeed again', ...last }
    })
  }

  private findWorst(
    [violation]: readonly Violation[],
    groups: readonly (readonly HarmGroup[])[],
    faultRows: readonly number[],
    nowUs: number,
  ): Worst | null {
    if (violation !== undefined) {
      const { text, row, atUs, mechanism } = this.toViolationLine(violation)
      const same = groups.flat().find((group) => group.row === row && !isRequestHarm(group.topic.id))
      const request = same ? this.exampleOf(same).request : null
      return {
        topic: VIOLATION,
        text,
        row,
        atUs,
        reason: { text: same?.first.mechanism ?? mechanism! },
        request,
      }
    }
    const periods = findWorstTopic(groups, faultRows)
    if (periods === undefined) return null
    const { topic } = periods[0]!
    const { reason, request, moment } = this.findTypical(findIncident(periods, faultRows))
    const text = topic.describe(topic.count)
    return {
      topic: topic.id,
      text,
      ...moment,
      reason,
      request,
      now: topic.now,
      isRecurring: isRecurring(periods, nowUs),
    }
  }

  /** The first case with the most common reason. A reason that was not recorded takes a replay, so only a few cases vote. */
  private findTypical({ topic, cases }: Pick<HarmGroup, 'topic' | 'cases'>): Example {
    const explain = (first: Case) =>
      this.exampleOf({ topic, first, ...momentOf(first, (us) => this.rowAt(us)) })
    const recorded = findCommonCase(cases)
    if (recorded !== undefined || !isRequestHarm(topic.id)) return explain(recorded ?? cases[0]!)
    // A power of two keeps earlier voters, and so their cached examples, as cases are added.
    const stride = 2 ** Math.max(0, Math.ceil(Math.log2(cases.length / MAX_VOTERS)))
    const examples = cases.filter((_, i) => i % stride === 0).map(explain)
    const votes = group(
      examples.filter(({ reason }) => reason),
      ({ reason }) => reason!.text,
    )
    return greatest(votes.values(), ({ length }) => length)?.[0] ?? examples[0]!
  }

  private exampleOf(group: Sample): Example {
    const { topic, first, row } = group
    const key = `${topic.id} ${first.row} ${first.operation ?? first.request} ${first.mechanism}`
    return this.remember(key, row, () => findExample(this.system, this.recording, group))
  }

  /** Cached, because the trace would have to recompute an old moment. */
  private rowAt(us: number): number {
    const { trace, endUs } = this.recording.timeline
    if (us >= endUs) return trace.rowAt(us)
    const key = `row at ${us}`
    if (!this.cache.has(key)) this.cache.set(key, { row: trace.rowAt(us), value: null })
    return this.cache.get(key)!.row
  }

  private remember<T>(name: string, row: number, compute: () => T): T {
    const key = `${row} ${name}`
    if (!this.cache.has(key)) this.cache.set(key, { row, value: compute() })
    return this.cache.get(key)!.value as T
  }
}

function describeImpact(
  { interventions }: Action,
  { faultImpacts }: World,
  isSampled: boolean,
): string | undefined {
  const faults = interventions.filter(
    ({ id, do: { kind } }) => PERSISTENT.has(kind) && kind !== 'degrade' && faultImpacts[id],
  )
  if (faults.length === 0) return undefined
  const sum = (what: 'messages' | 'writes' | 'readings') =>
    faults.reduce((total, { id }) => total + (faultImpacts[id]![what] ?? 0), 0)
  const impact = { messages: sum('messages'), writes: sum('writes'), readings: sum('readings'), timers: 0 }
  return Object.values(impact).some(Boolean) ? effectText(faults[0]!.do, impact, isSampled) : undefined
}

/** A busy client queues a request, so its operation can start later, among those of the workload. */
function findOperation(
  history: readonly Operation[],
  command: Command,
  row: number,
  taken: ReadonlySet<number>,
): Operation | undefined {
  if (command.kind !== 'tell') return undefined
  const { name, key, value } = command.order
  const isAsked = (each: Operation) =>
    each.f === name && each.key === (key ?? each.key) && each.value === (value ?? each.value)
  return history.find(
    (each) =>
      each.invokedRow >= row &&
      each.client === command.node &&
      !taken.has(each.id) &&
      (each.invokedRow === row || isAsked(each)),
  )
}
