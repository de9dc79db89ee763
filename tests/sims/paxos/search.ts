// Explores every reachable state of one register, by running the real handlers on a small cluster.
//
// A message that was sent stays deliverable forever, which covers loss, duplication and any order. Timers fire at any time.
// A crash restarts the node from its synced disk, and may strike between a handler and its fsync.
//
// Because messages never go away, three reductions lose no behavior: a step that only sends is taken at once, a step that
// nobody else can observe is postponed until that node's next visible step, and a state is skipped if the same nodes were
// reached with more messages.

import { acceptor } from '../../../sims/paxos/protocol/acceptor.ts'
import { proposer } from '../../../sims/paxos/protocol/proposer.ts'
import type { Message } from '../../../sims/paxos/system.ts'
import { type AnyProcess, isSameJson, type NodeView } from '../../../src/kit/index.ts'

export interface Scope {
  readonly acceptors: number
  /** Steps that start a higher ballot are left out. */
  readonly maxBallot: number
  readonly crashes: number
  readonly stableLeader?: boolean
  readonly broken?: string
  /** Replaces the proposer, to test the search itself. */
  readonly proposer?: typeof proposer
}

/** A state of one node, with its outgoing steps by input. */
interface Local {
  readonly index: number
  readonly id: string
  readonly json: string
  readonly learned: readonly number[]
  /** Durably accepted proposals, as "ballot:value". */
  readonly votes: readonly string[]
  /** `learned` and `votes` as one string. */
  readonly evidence: string
  readonly steps: Map<number, readonly Step[]>
  /** By the messages to and from the node that have been sent. */
  readonly visible: Map<bigint, readonly Step[]>
}
type Step = { readonly next: Local; readonly sent: bigint; readonly crashes: number }
type State = { readonly locals: readonly Local[]; readonly sent: bigint; readonly crashes: number }

const PROPOSERS = ['p1', 'p2']
const VALUES = [1, 2]
const [TIMEOUT, ABANDON, CRASH] = [-1, -2, -3]

export function search(scope: Scope): { states: number; violation: string | null; chosen: number[] } {
  const model = new Model(scope)
  const stack = [model.initial()]
  const seen = new Map<string, State[]>()
  let states = 0
  const everChosen = new Set<number>()
  const finish = (violation: string | null) => ({ states, violation, chosen: [...everChosen].sort() })
  for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
    const chosen = chosenIn(state, scope.acceptors)
    for (const value of chosen) everChosen.add(value)
    if (chosen.size > 1) return finish('agreement')
    if ([...chosen].some((value) => !VALUES.includes(value))) return finish('validity')
    for (const next of model.successors(state)) {
      const key = next.locals.map(({ index }) => index).join()
      const others = seen.get(key) ?? []
      if (others.some((other) => covers(other, next))) continue
      seen.set(key, [...others.filter((other) => !covers(next, other)), next])
      states++
      stack.push(next)
    }
  }
  return finish(null)
}

function covers(a: State, b: State): boolean {
  return a.crashes <= b.crashes && (b.sent & ~a.sent) === 0n
}

function chosenIn({ locals }: State, acceptors: number): Set<number> {
  const votes = locals.flatMap((local) => local.votes)
  const won = votes.filter((vote) => votes.filter((other) => other === vote).length > acceptors / 2)
  return new Set([
    ...locals.flatMap(({ learned }) => learned),
    ...won.map((vote) => Number(vote.split(':')[1])),
  ])
}

class Model {
  private readonly scope: Scope
  private readonly acceptors: string[]
  private readonly locals = new Map<string, Local>()
  /** By node: the messages to it and from it. */
  private readonly messagesOf = new Map<string, bigint>()
  private readonly messageIds = new Map<string, number>()
  private readonly messages: { from: string; to: string; message: Message; bit: bigint }[] = []

  constructor(scope: Scope) {
    this.scope = scope
    this.acceptors = Array.from({ length: scope.acceptors }, (_, i) => `a${i + 1}`)
  }

  /** Each client asks its own proposer. With crashes, the second may also retry at the first proposer. */
  initial(): State {
    const write = (value: number, to: string) =>
      this.bitOf(`c${value}`, to, { type: 'Write', n: 1, key: 'x', value })
    return {
      locals: [...PROPOSERS, ...this.acceptors].map((id) => this.boot(id, this.processOf(id).format(), [])),
      sent: write(1, 'p1') | write(2, 'p2') | (this.scope.crashes > 0 ? write(2, 'p1') : 0n),
      crashes: 0,
    }
  }

  *successors({ locals, sent, crashes }: State): Generator<State> {
    for (const [i, local] of locals.entries())
      for (const step of this.visibleSteps(local, sent)) {
        if (crashes + step.crashes > this.scope.crashes) continue
        const next = locals.with(i, step.next)
        yield { locals: next, sent: this.saturate(next, sent | step.sent), crashes: crashes + step.crashes }
      }
  }

  private saturate(locals: readonly Local[], sent: bigint): bigint {
    let all = sent
    for (const local of locals)
      for (const step of this.visibleSteps(local, all))
        if (step.next === local && step.crashes === 0) all |= step.sent
    return all === sent ? sent : this.saturate(locals, all)
  }

  /** Any number of steps that nobody else can observe, followed by one that sends something new, learns or votes. */
  private visibleSteps(start: Local, sent: bigint): readonly Step[] {
    const relevant = sent & (this.messagesOf.get(start.id) ?? 0n)
    if (start.visible.has(relevant)) return start.visible.get(relevant)!
    const inputs = [
      ...this.messages.flatMap(({ to, bit }, id) => (to === start.id && (sent & bit) !== 0n ? id : [])),
      TIMEOUT,
      ABANDON,
      CRASH,
    ]
    const found = new Map<string, Step>()
    const hidden = new Map([[`${start.index} 0`, { local: start, crashes: 0 }]])
    for (const { local, crashes: before } of hidden.values())
      for (const step of inputs.flatMap((input) => this.stepsOf(local, input))) {
        const crashes = before + step.crashes
        const key = `${step.next.index} ${crashes}`
        if (crashes > this.scope.crashes) continue
        if ((step.sent & ~sent) === 0n && step.next.evidence === start.evidence)
          hidden.set(key, { local: step.next, crashes })
        else found.set(`${key} ${step.sent}`, { ...step, crashes })
      }
    return start.visible.set(relevant, [...found.values()]).get(relevant)!
  }

  private stepsOf(local: Local, input: number): readonly Step[] {
    if (!local.steps.has(input)) local.steps.set(input, this.run(local, input))
    return local.steps.get(input)!
  }

  private run({ id, json, learned }: Local, input: number): Step[] {
    const { disk, memory, synced } = JSON.parse(json)
    const restarted = this.boot(id, synced, learned)
    if (input === CRASH) return [{ next: restarted, sent: 0n, crashes: 1 }]
    const effects = { sent: 0n, sentBeforeSync: 0n, isSyncing: false }
    const ctx = this.contextOf(id, disk, effects, input === ABANDON)
    const process = this.processOf(id)
    if (input < 0) process.onTimer({ disk, memory }, 'attempt', ctx)
    else process.onMessage({ disk, memory }, this.messages[input]!.from, this.messages[input]!.message, ctx)
    if (disk.ballot > this.scope.maxBallot) return []
    const next = this.intern(id, disk, memory, effects.isSyncing ? disk : synced, learned)
    const interrupted = effects.isSyncing
      ? [{ next: restarted, sent: effects.sentBeforeSync, crashes: 1 }]
      : []
    return [{ next, sent: effects.sent, crashes: 0 }, ...interrupted]
  }

  private contextOf(
    id: string,
    disk: Record<string, unknown>,
    effects: { sent: bigint; sentBeforeSync: bigint; isSyncing: boolean },
    abandons: boolean,
  ): never {
    const { stableLeader = false, broken } = this.scope
    const send = (to: string, message: Message, waits: boolean) => {
      const bit = to.startsWith('c') ? 0n : this.bitOf(id, to, message)
      effects.sent |= bit
      if (!waits) effects.sentBeforeSync |= bit
    }
    return {
      id,
      settings: {
        stableLeader,
        resendUs: 0,
        leaderTimeoutUs: 0,
        backoffUs: 0,
        clientTimeoutUs: abandons ? 0 : 1,
      },
      broken: broken === undefined ? {} : { [broken]: true },
      group: (process: string) => (process === 'proposer' ? PROPOSERS : this.acceptors),
      send: (to: string, message: Message) => send(to, message, effects.isSyncing),
      sendAtOnce: (to: string, message: Message) => send(to, message, false),
      write: (key: string, value: unknown) => Object.assign(disk, { [key]: value }),
      append: (key: string, item: unknown) => (disk[key] as unknown[]).push(item),
      sync: () => Object.assign(effects, { isSyncing: true }),
      now: () => 0,
      note() {},
      setTimer() {},
      clearTimer() {},
    } as never
  }

  private processOf(id: string): AnyProcess {
    return id.startsWith('p') ? (this.scope.proposer ?? proposer) : acceptor
  }

  private boot(id: string, disk: object, learned: readonly number[]): Local {
    return this.intern(id, disk, this.processOf(id).boot(disk, { now: () => 0 } as never), disk, learned)
  }

  /** What a proposer learned before a crash still counts, because it may have told a client. */
  private intern(
    id: string,
    disk: AnyState,
    memory: AnyState,
    synced: AnyState,
    earlier: readonly number[],
  ): Local {
    const learned = [...new Set([...earlier, ...Object.values<number>(memory.chosen ?? {})])]
    const json = JSON.stringify({ id, disk, memory, synced, learned }, canonical)
    const log: { ballot: number; value: number | null }[] = synced.log ?? []
    const votes = [
      ...new Set(log.flatMap(({ ballot, value }) => (value === null ? [] : `${ballot}:${value}`))),
    ]
    if (!this.locals.has(json))
      this.locals.set(json, {
        index: this.locals.size,
        id,
        json,
        learned,
        votes,
        evidence: `${learned} ${votes}`,
        steps: new Map(),
        visible: new Map(),
      })
    return this.locals.get(json)!
  }

  private bitOf(from: string, to: string, message: Message): bigint {
    const key = JSON.stringify([from, to, message])
    if (!this.messageIds.has(key)) {
      this.messageIds.set(key, this.messages.length)
      const bit = 1n << BigInt(this.messages.length)
      this.messages.push({ from, to, message, bit })
      for (const id of [from, to]) this.messagesOf.set(id, (this.messagesOf.get(id) ?? 0n) | bit)
    }
    return this.messages[this.messageIds.get(key)!]!.bit
  }
}

type AnyState = NodeView['disk']

/** Merges states that differ only in fields that no decision depends on. */
function canonical(field: string, value: unknown): unknown {
  // Only the last copy of a repeated record affects recovery.
  if (field === 'log')
    return (value as object[]).filter(
      (record, i, log) => !log.slice(i + 1).some((later) => isSameJson(record, later)),
    )
  if (field === 'replies') return (value as string[]).toSorted()
  if (field === 'waiters')
    return Object.fromEntries(Object.entries(value as object).filter(([id]) => !id.startsWith('c')))
  return field === 'rejections' ? 0 : field === 'timerUs' ? null : value
}
