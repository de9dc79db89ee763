// The users' side of an action: what each request is about, and what users remember of the replies.

import type { ActionId } from '../../../../src/design/actions.ts'
import type { FlowPlan } from '../../../../src/design/flowPlan.ts'
import { MAX_NODES } from '../../../../src/kit/topology/topology.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Ctx } from '../../system.ts'
import type { RequestMetadata } from '../requests/messages.ts'
import { mix } from '../structures/hash.ts'
import { type DataMemory, type DataState, dataStateOf, report } from './events.ts'
import { subjectKey } from './logic.ts'
import { celebrityAt, DRIVERS, NETWORK, PRESENCE, SALE } from './population.ts'
import { type RequestData, requestId } from './request.ts'

type UsersCtx = Pick<Ctx<object>, 'id' | 'now' | 'random' | 'group'>

interface Sender extends DataMemory {
  readonly n: number
  readonly tries: { readonly bootUs: number }
}

const CODE_SHARING_US = S
const MAX_NEW_CODES = 1_000
const MAX_KNOWN_CODES = 50
/** Request numbers start over after a crash, so ids include one of this many values derived from the boot time. */
const BOOT_IDS = 499

/** Gives the sender's next request its action. Returns null if there is nothing to ask about yet. */
export function beginAction(
  memory: Sender,
  about: RequestMetadata,
  { action, awaitsPush = false }: FlowPlan,
  ctx: UsersCtx,
): RequestMetadata | null {
  const sender = (mix(memory.tries.bootUs) % BOOT_IDS) * MAX_NODES + ctx.group('users').indexOf(ctx.id)
  const request = requestId(memory.n + 1, sender)
  const subject = action === 'pay' ? request : drawSubject(action!, about.key!, dataStateOf(memory), ctx)
  if (subject === undefined) return null
  const data = { action: action!, request, subject }
  report(memory, { kind: 'sent', data, awaitsPush }, ctx)
  return Object.freeze({ ...about, key: subjectKey(data), tags: { data, ...about.tags } })
}

function drawSubject(
  action: ActionId,
  popularKey: number,
  state: DataState,
  ctx: UsersCtx,
): number | undefined {
  const u = ctx.random('subject')
  const below = (count: number) => Math.floor(u * count)
  const elapsed = ({ everyUs }: { readonly everyUs: number }) => Math.floor(ctx.now() / everyUs)
  switch (action) {
    case 'buy':
      return elapsed(SALE) * SALE.items + below(SALE.items) + 1
    case 'request-ride':
      // About half of the riders ask for the driver who has just come free.
      return elapsed(DRIVERS) + DRIVERS.shown - below(u * u * u * u * DRIVERS.shown)
    case 'shorten':
      return 0
    case 'resolve':
      return takeNewCode(state, ctx.now()) ?? state.knownCodes[below(state.knownCodes.length)]
    case 'heartbeat':
      return onlineUserAt(state.heartbeats++, elapsed(PRESENCE))
    case 'check-presence':
      return Math.max(0, elapsed(PRESENCE) - PRESENCE.online / 2) + below(PRESENCE.online) + 1
    case 'celebrity-post':
      return celebrityAt(below(NETWORK.celebrities))
    case 'post':
    case 'read-feed':
      return below(NETWORK.users) + 1
    default:
      return popularKey
  }
}

/** Online users take turns, and a newcomer takes the turn of the user who vanished. */
function onlineUserAt(turn: number, vanished: number): number {
  const { online } = PRESENCE
  return vanished + ((((turn - vanished) % online) + online) % online) + 1
}

/** Every code is resolved at least once, so that a lost one shows. */
function takeNewCode({ newCodes, knownCodes }: DataState, nowUs: number): number | undefined {
  if (nowUs - (newCodes[0]?.atUs ?? nowUs) < CODE_SHARING_US) return undefined
  const { code } = newCodes.shift()!
  if (knownCodes.push(code) > MAX_KNOWN_CODES) knownCodes.shift()
  return code
}

export function endAction(memory: DataMemory, data: RequestData, isOk: boolean, ctx: UsersCtx): void {
  report(memory, { kind: isOk ? 'answered' : 'failed', data }, ctx)
  const { newCodes } = dataStateOf(memory)
  if (isOk && data.action === 'shorten' && data.verdict !== 'declined' && newCodes.length < MAX_NEW_CODES)
    newCodes.push(Object.freeze({ code: data.id ?? 0, atUs: ctx.now() }))
}
