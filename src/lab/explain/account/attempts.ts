// Records the messages that a client sends for each request, and the fault that left each of them unanswered.

import type { ActiveFault } from '../../../engine/intervention.ts'
import type { LossReason } from '../../../engine/trace.ts'
import type { World } from '../../../engine/world.ts'
import { faultsDuring } from '../../../kit/account/faultHistory.ts'
import { canTalk } from '../../../kit/account/reachability.ts'
import { isSlow, meanRoundTripUs } from '../../../kit/explain/delivery.ts'
import type { Flight } from './noteCollector.ts'

const MAX_ATTEMPTS = 48
const MAX_RELAYS = 64

export interface Attempt {
  readonly message: number
  readonly server: string
  /** Attempts with the same row were sent in parallel. */
  readonly row: number
  readonly sentUs: number
  deliveredRow?: number
  /** When the reply left the server. */
  replySentRow?: number
  replySentUs?: number
  replyRow?: number
  /** The server that the reply told the client to try. */
  redirect?: string | null
  obstacle?: Obstacle | undefined
}

interface Obstacle {
  readonly row: number
  /** What to put in parentheses after the server's name. */
  readonly label: string
  /** The id of the intervention that started the fault; null if a setting dropped the message. */
  readonly fault: string | null
  /** Set if the server could be reached, but this request or its reply was lost. */
  readonly isLostInTransit?: boolean
  /** Set if the fault dropped nothing, so that a reply can still arrive. */
  readonly isDelay?: true
}

/** A server's message that a request triggered, directly or through other such messages. */
export interface Relay {
  readonly message: number
  readonly from: string
  readonly to: string
  readonly row: number
  deliveredRow?: number
  obstacle?: Obstacle
}

const LOST_REQUEST: Readonly<Record<LossReason, string>> = {
  cut: 'unreachable',
  loss: 'request lost in the network',
  down: 'down',
  dropped: 'request dropped',
  crashed: 'crashed before replying',
}

const LOST_REPLY: Readonly<Record<LossReason, string>> = {
  ...LOST_REQUEST,
  cut: 'reply blocked',
  loss: 'reply lost in the network',
  dropped: 'reply dropped',
}

const LOST_RELAY: Readonly<Record<LossReason, string>> = {
  ...LOST_REQUEST,
  cut: 'lost on a cut link',
  loss: 'lost in the network',
  dropped: 'dropped',
  crashed: 'its sender crashed first',
}

/** The attempts of one request, in the order in which they were sent. */
export class Attempts {
  private all: Attempt[] = []
  private relays: Relay[] = []

  send({ id, from, to }: Flight, world: World): void {
    const { row, nowUs: sentUs } = world
    if (this.latestAt(row)[0]?.server !== to) this.abandon(from, world)
    if (this.all.length < MAX_ATTEMPTS) this.all.push({ message: id, server: to, row, sentUs })
  }

  /** Call when the client stops waiting for its current attempt. */
  abandon(client: string, world: World): void {
    const [current, ...parallel] = this.latestAt(world.row)
    if (current && parallel.length === 0 && current.row < world.row && !current.replyRow)
      current.obstacle ??= findSlowdown(current, client, world)
  }

  answer(flight: Flight, { row, nowUs }: World): void {
    const attempt = this.find(flight)
    if (attempt && attempt.replySentRow === undefined)
      Object.assign(attempt, { replySentRow: row, replySentUs: nowUs })
  }

  deliver(flight: Flight, row: number, redirect: string | null = null): void {
    const attempt = this.find(flight)
    if (attempt?.message === flight.id) attempt.deliveredRow = row
    else if (attempt && attempt.replyRow === undefined) Object.assign(attempt, { replyRow: row, redirect })
  }

  lose(flight: Flight, row: number, reason: LossReason, fault: string | null): void {
    const attempt = this.find(flight)
    if (attempt === undefined) return
    const isRequest = attempt.message === flight.id
    const label = (isRequest ? LOST_REQUEST : LOST_REPLY)[reason]
    const isLostInTransit = reason === 'loss' || reason === 'dropped' || (reason === 'cut' && !isRequest)
    attempt.obstacle ??= { row, label, fault, isLostInTransit }
  }

  /** Records those of the messages that a server sent on receiving one of this request's. */
  relay(flights: readonly Flight[], row: number): void {
    if (this.relays.length >= MAX_RELAYS) return
    for (const { id, from, to, handlerRow = row } of flights) {
      const isCause = ({ deliveredRow }: Attempt | Relay) => deliveredRow === handlerRow
      if (this.all.some(isCause) || this.relays.some(isCause))
        this.relays.push({ message: id, from, to, row })
    }
  }

  deliverRelay({ id }: Flight, row: number): void {
    const relay = this.relays.find(({ message }) => message === id)
    if (relay !== undefined) relay.deliveredRow = row
  }

  /** True if the message is one of the attempts, or one that they triggered. */
  includes(id: number): boolean {
    return [...this.all, ...this.relays].some(({ message }) => message === id)
  }

  loseRelay({ id }: Flight, row: number, reason: LossReason, fault: string | null): void {
    const relay = this.relays.find(({ message }) => message === id)
    if (relay !== undefined) relay.obstacle = { row, label: LOST_RELAY[reason], fault }
  }

  /** The first relayed message that each fault had dropped by `row`, unless its attempt was answered all the same. */
  listLostRelays(row: number): readonly Relay[] {
    const lost = this.relays.filter(
      ({ obstacle, row: sentRow }) => obstacle?.fault && obstacle.row <= row && !this.wasAnswered(sentRow),
    )
    return lost.filter(
      (each) => lost.find(({ obstacle }) => obstacle!.fault === each.obstacle!.fault) === each,
    )
  }

  /** True if an attempt that was current at `row` got its reply before the client retried. */
  private wasAnswered(row: number): boolean {
    return this.latestAt(row).some(
      ({ replyRow }) => replyRow !== undefined && this.latestAt(replyRow)[0]!.row <= row,
    )
  }

  /** Marks the current attempts whose server is paused, or has crashed since it received them, and has not replied. */
  checkServers({ faults, row }: World): void {
    for (const attempt of this.latestAt(row))
      for (const { id: fault, command } of faults) {
        if (!('node' in command) || command.node !== attempt.server || attempt.replySentRow) continue
        const label = attempt.deliveredRow === undefined ? 'paused' : 'paused after it got the request'
        if (command.kind === 'pause') attempt.obstacle ??= { row, label, fault, isDelay: true }
        if (command.kind === 'crash' && attempt.deliveredRow !== undefined)
          attempt.obstacle ??= { row, label: LOST_REQUEST.crashed, fault }
      }
  }

  /** The attempts that the client had sent most recently at `row`. */
  latestAt(row: number): readonly Attempt[] {
    const last = this.all.findLast((each) => each.row <= row)
    return this.all.filter((each) => each.row === last?.row)
  }

  /** When the request reached the server that answers it at `row`. An earlier refusal by that server does not count. */
  findArrivalRow(server: string, row: number): number {
    const own = this.all.filter((each) => each.server === server && each.deliveredRow !== undefined)
    const refusal = own.findLastIndex(({ replyRow = row }) => replyRow < row)
    return (own[refusal + 1] ?? own.at(-1))?.deliveredRow ?? row
  }

  /** When the first attempt that was still unanswered at `row` reached this server. */
  findOpenArrivalRow(server: string, row: number): number | undefined {
    return this.all.find(
      (each) => each.server === server && each.deliveredRow !== undefined && (each.replyRow ?? row) >= row,
    )?.deliveredRow
  }

  /** When a message that the request had triggered first reached the node. */
  findRelayRow(node: string): number | undefined {
    return this.relays.find(({ to, deliveredRow }) => to === node && deliveredRow !== undefined)?.deliveredRow
  }

  /** The client's attempt, if it has made exactly one. */
  findOnly(): Attempt | undefined {
    return this.all.length === 1 ? this.all[0] : undefined
  }

  /** The attempts that a fault had left unanswered by `row`, or until the client had turned to another server. */
  listBlocked(row: number): readonly Attempt[] {
    return this.all.filter((each) => isBlocked(each, row) || this.isAnsweredTooLate(each, row))
  }

  private isAnsweredTooLate(attempt: Attempt, row: number): boolean {
    const next = attempt.obstacle && this.all.find((each) => each.row > attempt.row)
    if (next === undefined || next.row > row || !isBlocked(attempt, next.row)) return false
    return this.latestAt(row).every(({ server }) => server !== attempt.server)
  }

  /** The first attempt, if its reply sent the client to another server. */
  findRedirect(): Attempt | undefined {
    return this.all[0]?.redirect ? this.all[0] : undefined
  }

  /** The attempts that were redirected like the first one that led to a blocked attempt. */
  listFutileRedirects(blocked: readonly Attempt[]): readonly Attempt[] {
    const first = this.findFutileRedirect(blocked)
    return first
      ? this.all.filter(({ server, redirect }) => server === first.server && redirect === first.redirect)
      : []
  }

  /** The first attempt whose reply sent the client to a server from which it then got none. */
  private findFutileRedirect(blocked: readonly Attempt[]): Attempt | undefined {
    return this.all.find(({ replyRow, redirect }) =>
      blocked.some(
        ({ row, server, obstacle }) => row === replyRow && server === redirect && !obstacle!.isLostInTransit,
      ),
    )
  }

  /** True if the client had tried several servers by `row`, one at a time. */
  hasFailedOver(row: number): boolean {
    const sent = this.all.filter((each) => each.row <= row)
    return (
      sent.some(({ server }) => server !== sent[0]!.server) &&
      sent.every((each, i) => each.row !== sent[i - 1]?.row)
    )
  }

  dropAfter(row: number): void {
    this.all = this.all.filter((each) => each.row <= row)
    this.relays = this.relays.filter((each) => each.row <= row)
    for (const attempt of this.all)
      for (const key of ['replySentRow', 'replyRow'] as const)
        if ((attempt[key] ?? row) > row) delete attempt[key]
    for (const each of [...this.all, ...this.relays]) {
      if ((each.deliveredRow ?? row) > row) delete each.deliveredRow
      if ((each.obstacle?.row ?? row) > row) delete each.obstacle
    }
  }

  /** Finds the attempt that a message is, or that it answers. */
  private find({ id, from }: Flight): Attempt | undefined {
    return this.all.findLast(
      (each) => each.message === id || (each.server === from && each.deliveredRow !== undefined),
    )
  }
}

export function isBlocked({ obstacle, replyRow }: Attempt, row: number): boolean {
  return obstacle !== undefined && obstacle.row <= row && (replyRow === undefined || replyRow > row)
}

/** The fault that kept an attempt from being answered before its client gave up on it. */
function findSlowdown(
  { server, sentUs, deliveredRow }: Attempt,
  client: string,
  world: World,
): Obstacle | undefined {
  const { row, nowUs } = world
  if (!canTalk(world, client, server)) return undefined
  // A link that became slow after the request had arrived delays only a reply that the server has sent.
  const wasOnLink = ({ sinceUs }: ActiveFault) =>
    sinceUs <= sentUs || world.inFlight().some(({ from, to }) => from === server && to === client)
  for (const fault of faultsDuring(world, sentUs, nowUs).faults) {
    const alone = { faults: [fault] }
    const roundTripUs = meanRoundTripUs(alone, client, server)
    const found = { row, fault: fault.id, isDelay: true } as const
    if (roundTripUs > 0 && roundTripUs >= nowUs - sentUs && wasOnLink(fault))
      return { ...found, label: 'timed out on a slow link' }
    if (isSlow(alone, server) && deliveredRow === undefined)
      return { ...found, label: 'too slow to answer in time' }
  }
  return undefined
}
