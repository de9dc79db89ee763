// The page's lab over any way to reach a host. Calls are answered in order, one at a time; of seeks to a place that
// have not been sent yet only the latest counts, so that scrubbing never queues. Steps are never dropped. When the host
// has ended, what was to be done is not done, and what was asked waits for the next one.

import type { RunInfo } from '../run/frame.ts'
import { keptOf } from '../session/kept.ts'
import type { LabState } from '../session/state.ts'
import type { Search } from '../session/until/search.ts'
import type { Wire } from '../tools/wire.ts'
import { emptyState } from './emptyState.ts'
import { forward, MOVES, QUERIES, UPDATES } from './forwarded.ts'
import type { Answer, Call, Told, Verb, Verbs } from './host.ts'
import type { Lab } from './lab.ts'
import type { Reply, WireRequest } from './messages.ts'
import { runUntil } from './runUntil.ts'

/** Brings a call to the host and its answer back; fails with `Stopped` when there is no host any more. */
export type Carrier = (call: Call) => Promise<Answer>

/** The host has ended: why, in a sentence. */
export class Stopped extends Error {}

interface Waiting {
  call: Call
  /** It asks for something to be done, not to be told. */
  readonly isMove: boolean
  readonly settle: ((answer: Answer) => void)[]
  readonly fail: ((error: unknown) => void)[]
}

/** Whoever has waited for so long wonders. */
const SLOW_MS = 5_000

/** `renew` puts another host in the place of the one there is. */
export function createLab(carry: Carrier, renew: () => void = () => {}): Lab {
  let state: LabState = emptyState()
  /** What the host is at. */
  let current: Waiting | null = null
  /** The run that was last recorded on. */
  let partial: RunInfo | null = null
  let latest: Promise<unknown> = Promise.resolve()
  /** What was opened last, to begin with where nothing is open yet. */
  let opened: Extract<Call, { verb: 'open' }>['args'] = ['']
  let queue: Waiting[] = []
  const listeners = new Set<() => void>()

  function show(next: LabState): void {
    if (next === state) return
    state = next
    for (const listener of listeners) listener()
  }

  function enqueue(call: Call, isMove: boolean): Promise<Answer> {
    const answered = new Promise<Answer>((settle, fail) => {
      const last = queue.at(-1)
      if (last !== undefined && isInstead(call, last.call)) {
        last.call = call
        last.settle.push(settle)
        last.fail.push(fail)
      } else queue.push({ call, isMove, settle: [settle], fail: [fail] })
    })
    latest = answered.catch(() => {})
    if (state.stopped !== null) giveUp()
    else if (current === null) void work()
    return answered
  }

  async function work(): Promise<void> {
    for (let next = queue.shift(); next !== undefined; next = queue.shift() ?? rest()) {
      const mine = next
      current = mine
      const slow = setTimeout(() => show({ ...state, isSlow: true }), SLOW_MS)
      const answer = await carry(mine.call).catch((error: unknown) => error as Error)
      clearTimeout(slow)
      // It was given up meanwhile.
      if (current !== mine) return
      if (answer instanceof Stopped) return stop(answer.message)
      if (answer instanceof Error) {
        show({ ...state, isSlow: false })
        for (const fail of mine.fail) fail(answer)
      } else {
        show(answer.state)
        for (const settle of mine.settle) settle(answer)
      }
    }
    current = null
  }

  function stop(why: string): void {
    show({ ...state, stopped: why, isSlow: false })
    giveUp()
  }

  /** What was to be done is not done; what was asked waits for the next host. */
  function giveUp(): void {
    const all = current === null ? queue : [current, ...queue]
    current = null
    queue = all.filter(({ isMove }) => !isMove)
    for (const { isMove, settle } of all) if (isMove) for (const each of settle) each({ value: null, state })
  }

  /** While nothing is asked, a run that is not whole is recorded on, as long as there is more of it each time. */
  function rest(): Waiting | undefined {
    const { run } = state
    if (run.isWhole || run === partial) return
    partial = run
    return { call: { verb: 'recordOn', args: [] }, isMove: true, settle: [], fail: [] }
  }

  let moves = 0
  /** What neither moves the playhead nor changes the run. */
  const set = async <V extends Verb>(verb: V, ...args: Parameters<Verbs[V]>): Promise<LabState> =>
    (await enqueue({ verb, args } as Call, true)).state
  const move: typeof set = (verb, ...args) => {
    moves++
    return set(verb, ...args)
  }
  const ask = async <V extends Verb>(verb: V, ...args: Parameters<Verbs[V]>): Promise<Told<V>> => {
    const { value, problem } = await enqueue({ verb, args } as Call, false)
    if (problem !== undefined) throw new Error(problem)
    return value as Told<V>
  }

  /** Opens this in another host. Questions that wait are about what is open then. */
  function beginAnew(args: typeof opened): Promise<LabState> {
    stop('The lab was started again before this was done.')
    renew()
    show({ ...state, stopped: null })
    const asked = queue.splice(0)
    const begun = move('open', ...args)
    queue.push(...asked)
    return begun
  }

  return {
    ...forward(MOVES, move),
    ...forward(UPDATES, set),
    ...forward(QUERIES, ask),
    getState: () => state,
    subscribe(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    isBusy: () => queue.length > 0 || (current !== null && current.call.verb !== 'recordOn'),
    settled: async () => void (await latest),
    open(text, kept = null, isApart = false) {
      opened = [text, kept, isApart]
      return state.stopped === null ? move('open', ...opened) : beginAnew(opened)
    },
    startAgain() {
      const kept = keptOf(state)
      return beginAnew(kept === null ? opened : [state.scenario.id, kept])
    },
    runUntil(until, options = {}) {
      const turn = ++moves
      const look = (search: Search) => ask('look', search)
      const goTo = (row: number) => move('seek', { row }, options.asksFirst)
      const isOvertaken = () => turn !== moves
      const untils = Array.isArray(until) ? until : [until]
      return runUntil({ look, goTo, isOvertaken, state: () => state }, untils, options)
    },
    state: (node) => ask('nodeState', node),
    async gallery() {
      // Beside the queue: no step waits for the download.
      await carry({ verb: 'fetchSystems', args: [] }).catch(() => {})
      return ask('gallery')
    },
    setBrief: (isBrief) => void set('setBrief', isBrief),
    dismiss: () => void set('report', null),
  }
}

/** Of two seeks by one asker that say where to, not by how much, the earlier one no longer matters. */
function isInstead(call: Call, last: Call): boolean {
  return isPlaceSeek(call) && isPlaceSeek(last) && call.args[1] === last.args[1]
}

function isPlaceSeek({ verb, args }: Call): boolean {
  return verb === 'seek' && !('by' in args[0])
}

/** The page's end. `begin` starts a worker, and another one when that has ended: `connectLab(() => new Worker(…))`. */
export function connectLab(begin: () => Wire): Lab {
  let state = emptyState()
  const told = (changed: Partial<LabState>) => {
    if (Object.keys(changed).length > 0) state = { ...state, ...changed }
    return state
  }
  const onEnd = (ended: Line) => {
    // Nobody may be asking anything: the lab must learn of it all the same.
    if (ended === line) void lab.fingerprint()
  }
  let line = lineOver(begin(), told, onEnd)
  const renew = () => {
    line.end()
    line = lineOver(begin(), told, onEnd)
  }
  const lab = createLab((call) => line.carry(call), renew)
  return lab
}

interface Line {
  readonly carry: Carrier
  readonly end: () => void
}

/** Calls over one wire, for as long as there is somebody at its other end. */
function lineOver(
  wire: Wire,
  told: (changed: Partial<LabState>) => LabState,
  onEnd: (line: Line) => void,
): Line {
  const waiting = new Map<number, { settle: (answer: Answer) => void; fail: (error: Error) => void }>()
  let number = 0
  let stopped: Stopped | null = null
  const line: Line = {
    carry: (call) =>
      new Promise((settle, fail) => {
        if (stopped !== null) return fail(stopped)
        waiting.set(++number, { settle, fail })
        wire.postMessage({ number, call } satisfies WireRequest)
      }),
    end() {
      wire.end?.()
      for (const { fail } of waiting.values()) fail(new Stopped('The lab was started again.'))
    },
  }
  wire.addEventListener('message', ({ data }) => {
    const reply = data as Reply
    const asked = waiting.get(reply.number)
    waiting.delete(reply.number)
    if ('error' in reply) asked?.fail(new Stopped(reply.error))
    else asked?.settle({ value: reply.value, state: told(reply.changed), problem: reply.problem })
  })
  wire.onEnd?.((why) => {
    stopped = new Stopped(why)
    for (const { fail } of waiting.values()) fail(stopped)
    onEnd(line)
  })
  wire.start?.()
  return line
}
