// The main thread's `Lab` client, which is independent of the transport to the host. Calls run one at a time, in order.
// Queued absolute seeks are coalesced so that scrubbing builds no backlog; relative steps are never dropped. If the
// host stops, pending commands are discarded and pending queries wait for the next host.

import type { RunInfo } from '../run/frame.ts'
import type { LabState } from '../session/state.ts'
import { toStoredSession } from '../session/storedSession.ts'
import type { Search } from '../session/until/search.ts'
import type { Wire } from '../tools/wire.ts'
import type { CodeGate, HeldCode } from './codeGate.ts'
import { emptyState } from './emptyState.ts'
import { forward, MOVES, QUERIES, UPDATES } from './forwarded.ts'
import type { Answer, Call, Verb, VerbResult, Verbs } from './host.ts'
import type { Lab } from './lab.ts'
import type { Reply, WireRequest } from './messages.ts'
import { runUntil } from './runUntil.ts'

/** Sends a call to the host and returns its reply. Rejects with `Stopped` if the host has stopped. */
export type Carrier = (call: Call) => Promise<Answer>

/** The host has stopped. The message gives the reason in one sentence. */
class Stopped extends Error {}

interface PendingCall {
  call: Call
  /** True for a command, false for a query. */
  readonly isMove: boolean
  readonly settle: ((answer: Answer) => void)[]
  readonly fail: ((error: unknown) => void)[]
}

const BACKGROUND_VERBS: readonly Verb[] = ['recordOn', 'rerun']

/** Commands that leave nothing to store. Code is stored as it is typed, and the others only change what is shown. */
const NON_EDITS: readonly Verb[] = [
  'setCode',
  'seek',
  'branch',
  'compare',
  'openRerun',
  'rehearse',
  'seeAs',
  'setPresenting',
]
const EDITS: readonly Verb[] = [...MOVES, ...UPDATES].filter((verb) => !NON_EDITS.includes(verb))

/** A call that takes longer than this sets `isSlow`. */
const SLOW_MS = 5_000

/** Creates a lab client. `renew` replaces the current host with a new one. Without a gate, all code runs. */
export function createLab(carry: Carrier, renew: () => void = () => {}, gate?: CodeGate): Lab {
  let state: LabState = emptyState()
  let current: PendingCall | null = null
  /** The run's state when `recordOn` was last sent. Used to detect that the call made no progress. */
  let partial: RunInfo | null = null
  let latest: Promise<unknown> = Promise.resolve()
  /** The arguments of the last `open` call. A worker restart uses these arguments if no session is open yet. */
  let opened: Extract<Call, { verb: 'open' }>['args'] = ['', { id: 0 }]
  let sessionCount = 0
  let queue: PendingCall[] = []
  const listeners = new Set<() => void>()

  function show(next: LabState): void {
    if (next === state) return
    state = next
    for (const listener of listeners) listener()
  }

  function enqueue(call: Call, isMove: boolean): Promise<Answer> {
    // A `link` call is cheap and the URL update depends on it, so it jumps ahead of any queries at the end of the
    // queue.
    const at = call.verb === 'link' ? queue.findLastIndex(isOrdered) + 1 : queue.length
    const overtaken = at < queue.length ? latest : null
    const answered = new Promise<Answer>((settle, fail) => {
      const last = queue.at(-1)
      if (last !== undefined && supersedes(call, last.call)) {
        last.call = call
        last.settle.push(settle)
        last.fail.push(fail)
      } else queue.splice(at, 0, { call, isMove, settle: [settle], fail: [fail] })
    })
    latest = overtaken ?? answered.catch(() => {})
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
      // The call was abandoned while it was in flight.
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

  /** Resolves pending commands without executing them. Pending queries stay queued for the next host. */
  function giveUp(): void {
    const all = current === null ? queue : [current, ...queue]
    current = null
    queue = all.filter(({ isMove }) => !isMove)
    for (const { isMove, settle } of all) if (isMove) for (const each of settle) each({ value: null, state })
  }

  /**
   * Returns the background call to make when the queue is empty. The call continues recording an incomplete run, and is
   * repeated as long as it makes progress.
   */
  function rest(): PendingCall | undefined {
    const { run } = state
    if (run.isWhole || run === partial) return
    partial = run
    return { call: { verb: 'recordOn', args: [] }, isMove: true, settle: [], fail: [] }
  }

  let moves = 0
  /** Sends a command that neither moves the playhead nor changes the run, and so does not cancel a run-until search. */
  const set = async <V extends Verb>(verb: V, ...args: Parameters<Verbs[V]>): Promise<LabState> =>
    (await enqueue({ verb, args } as Call, true)).state
  const move: typeof set = (verb, ...args) => {
    moves++
    return set(verb, ...args)
  }
  const ask = async <V extends Verb>(verb: V, ...args: Parameters<Verbs[V]>): Promise<VerbResult<V>> => {
    const { value, problem } = await enqueue({ verb, args } as Call, false)
    if (problem !== undefined) throw new Error(problem)
    return value as VerbResult<V>
  }

  /** Starts a new host and calls `open` on it with `args`. Queued queries then run against the newly opened run. */
  function beginAnew(args: typeof opened): Promise<Answer> {
    stop('The lab was started again before this was done.')
    renew()
    show({ ...state, stopped: null })
    const asked = queue.splice(0)
    const begun = enqueue({ verb: 'open', args }, true)
    queue.push(...asked)
    return begun
  }

  async function open(args: typeof opened, isRestart = state.stopped !== null): Promise<LabState> {
    opened = args
    moves++
    const answer = await (isRestart ? beginAnew(args) : enqueue({ verb: 'open', args }, true))
    const held = answer.value as HeldCode | null
    if (!held || opened !== args) return answer.state
    const mayRun = await gate!.review(held)
    if (mayRun === null || opened !== args) return state
    const [text, { trusted: _, ...request }] = args
    return open(mayRun ? [text, request] : [held.exercise, { id: request.id, isApart: true }])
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
    isBusy: () => queue.length > 0 || (current !== null && !BACKGROUND_VERBS.includes(current.call.verb)),
    isEditing: () =>
      [current, ...queue].some((pending) => pending !== null && EDITS.includes(pending.call.verb)),
    settled: async () => void (await latest),
    open: (text, options = {}) =>
      open([
        text,
        {
          ...options,
          id: ++sessionCount,
          ...(gate && !options.isTrusted && { trusted: gate.listTrusted() }),
        },
      ]),
    startAgain() {
      const kept = toStoredSession(state)
      return open(kept === null ? opened : [state.scenario.id, { id: state.session, kept }], true)
    },
    runUntil(until, options = {}) {
      const turn = ++moves
      const searchSlice = (search: Search) => ask('searchSlice', search)
      const goTo = (row: number) => move('seek', { row }, options.asksFirst)
      const isOvertaken = () => turn !== moves
      const untils = Array.isArray(until) ? until : [until]
      return runUntil({ searchSlice, goTo, isOvertaken, state: () => state }, untils, options)
    },
    state: (node) => ask('nodeState', node),
    async gallery() {
      // Bypass the call queue, so that stepping through the run is not blocked while the systems download.
      await carry({ verb: 'fetchSystems', args: [] }).catch(() => {})
      return ask('gallery')
    },
    setBrief: (isBrief) => void set('setBrief', isBrief),
    dismiss: () => void set('report', null),
  }
}

function isOrdered({ call, isMove }: PendingCall): boolean {
  return isMove || call.verb === 'link'
}

/**
 * True if `call` supersedes `last`: both are absolute seeks, and they agree on whether to stop at a prediction question
 * (`asksFirst`).
 */
function supersedes(call: Call, last: Call): boolean {
  return isAbsoluteSeek(call) && isAbsoluteSeek(last) && call.args[1] === last.args[1]
}

function isAbsoluteSeek({ verb, args }: Call): boolean {
  return verb === 'seek' && !('by' in args[0])
}

/**
 * Connects the main thread to a worker. `begin` starts the worker and is called again on a restart: `connectLab(() =>
 * new Worker(…))`.
 */
export function connectLab(begin: () => Wire, gate?: CodeGate): Lab {
  let state = emptyState()
  const told = (changed: Partial<LabState>) => {
    if (Object.keys(changed).length > 0) state = { ...state, ...changed }
    return state
  }
  const onEnd = (ended: HostConnection) => {
    // The lab detects a stopped worker only when a call fails. There might be no pending call, so make a call now.
    if (ended === line) void lab.fingerprint()
  }
  let line = connectOverWire(begin(), told, onEnd)
  const renew = () => {
    line.end()
    line = connectOverWire(begin(), told, onEnd)
  }
  const lab = createLab((call) => line.carry(call), renew, gate)
  return lab
}

interface HostConnection {
  readonly carry: Carrier
  readonly end: () => void
}

/** Multiplexes calls over one wire. All calls fail once the other end has stopped. */
function connectOverWire(
  wire: Wire,
  told: (changed: Partial<LabState>) => LabState,
  onEnd: (line: HostConnection) => void,
): HostConnection {
  const waiting = new Map<number, { settle: (answer: Answer) => void; fail: (error: Error) => void }>()
  let number = 0
  let stopped: Stopped | null = null
  const line: HostConnection = {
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
