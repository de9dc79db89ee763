// A member's card shows its membership list and its current probe. A client's card shows its cached list of instances.

import * as kit from '../../../src/kit/index.ts'
import { awaitedBy } from '../protocol/client.ts'
import type { Entry, MemberMemory, PictureView, Status } from '../system.ts'
import { nameAll, STATUS_HUES } from './words.ts'

type Node<P> = PictureView['nodes'][number] & { readonly process: P }
type Scene = Pick<PictureView, 'nodes' | 'settings'>

const STATES: Readonly<Record<Status, NonNullable<kit.PartValue['state']>>> = {
  alive: 'committed',
  suspect: 'pending',
  dead: 'stale',
}
/** The sort order of entries, so that a card with room for only a few shows the most important ones. */
const URGENCY: Readonly<Record<Status, number>> = { suspect: 0, dead: 1, alive: 2 }

export function listedAs({ members }: MemberMemory, status: Status): kit.NodeId[] {
  return Object.keys(members).filter((id) => members[id]!.status === status)
}

export function drawMember(node: Node<'member'>, scene: Scene): kit.DrawnNode {
  const { id, memory } = node
  const peers = Object.values(memory?.members ?? {})
    .filter(({ member }) => member !== id)
    .sort((a, b) => URGENCY[a.status] - URGENCY[b.status] || b.incarnation - a.incarnation)
  const [suspicion] = peers
    .flatMap(({ member }) => node.timers[`suspect ${member}`] ?? [])
    .sort((a, b) => a.dueUs - b.dueUs)
  const card = {
    glyph: 'follower',
    letter: 'M',
    headline: kit.counterPart('incarnation', memory && `#${memory.members[id]!.incarnation}`),
    parts: [
      kit.queuePart('peers', 2, peers.map(drawEntry)),
      kit.counterPart('probing', summarize(memory?.awaited ?? [])),
      kit.counterPart('updates to send', memory && Object.keys(memory.transmissions).length),
      kit.timerPart('suspicion', suspicion, scene.settings.suspicionUs === 0 ? 'off' : 'none'),
    ],
  } as const
  if (memory === null) return { ...kit.PLAIN_NODE, ...card, caption: 'crashed' }
  const accusers = kit
    .nodesRunning(scene.nodes, 'member')
    .filter((peer) => peer.memory?.members[id]?.status === 'dead')
  return {
    ...card,
    ...describeOpinion(memory),
    role: 'member',
    detail:
      accusers.length > 0
        ? `believed dead by ${nameAll(
            accusers.map((peer) => peer.id),
            3,
          )}`
        : describeProbe(node, memory, scene),
    isBroken: accusers.length > 0,
  }
}

function drawEntry({ member, status, incarnation }: Entry): kit.PartValue {
  const text = [member, status !== 'alive' && status, incarnation > 0 && `#${incarnation}`]
    .filter(Boolean)
    .join(' ')
  return { text, state: STATES[status], hue: STATUS_HUES[status] }
}

function summarize(ids: readonly kit.NodeId[]): string | null {
  return ids.length > 1 ? `${ids[0]} +${ids.length - 1}` : (ids[0] ?? null)
}

function describeOpinion(memory: MemberMemory): Pick<kit.DrawnNode, 'hue' | 'value' | 'caption'> {
  const [suspects, dead] = [listedAs(memory, 'suspect'), listedAs(memory, 'dead')]
  const upCount = `${listedAs(memory, 'alive').length}/${Object.keys(memory.members).length}`
  if (suspects.length > 0) {
    const value = suspects.length === 1 ? `${suspects[0]}?` : upCount
    return { hue: STATUS_HUES.suspect, value, caption: `suspects ${nameAll(suspects, 3)}` }
  }
  if (dead.length === 0) return { hue: STATUS_HUES.alive, value: 'all up', caption: 'lists all as alive' }
  const value = dead.length === 1 ? `${dead[0]} ✕` : upCount
  return { hue: STATUS_HUES.dead, value, caption: `lists ${nameAll(dead, 3)} as dead` }
}

function describeProbe({ id, timers }: Node<'member'>, memory: MemberMemory, scene: Scene): string | null {
  const { awaited } = memory
  if (awaited.length > 0 && timers.ack === undefined) {
    const hasHelpers =
      scene.settings.indirectProbes > 0 &&
      listedAs(memory, 'alive').some((peer) => peer !== id && peer !== awaited[0])
    return `no ack from ${summarize(awaited)}${hasHelpers ? '; asked helpers' : ''}`
  }
  const suspects = listedAs(memory, 'suspect')
  return suspects.length > 0 ? `waiting for ${nameAll(suspects, 3)} to refute` : null
}

export function drawClient(node: Node<'client'>, view: PictureView): kit.DrawnNode {
  const { memory } = node
  const card = drawCache(node, view)
  if (memory === null || memory.task === null) return card
  const what = `${memory.isLookingUp ? 'lookup at' : 'request to'} ${awaitedBy(memory)}`
  const isBroken = view.nodes.some(({ id, up }) => id === awaitedBy(memory) && !up)
  return { ...card, caption: kit.waitingCaption(what, memory.operation, memory.queue.length, view), isBroken }
}

export function drawCache(
  { memory, clock }: Node<'client'>,
  scene: Scene & Pick<PictureView, 'nowUs'>,
): kit.DrawnNode {
  const { instances = [], fetchedUs = null, registry } = memory ?? {}
  const crashed = scene.nodes.filter(({ id, up }) => !up && instances.includes(id)).map(({ id }) => id)
  const items = [
    ...crashed.map((text): kit.PartValue => ({ text, state: 'lost' })),
    ...instances
      .filter((id) => !crashed.includes(id))
      .map((text): kit.PartValue => ({ text, state: STATES.alive, hue: STATUS_HUES.alive })),
  ]
  const setUs = fetchedUs === null ? null : scene.nowUs - (clock.monotonicUs - fetchedUs)
  const ttl = setUs === null ? null : { setUs, dueUs: setUs + scene.settings.cacheTtlUs }
  const caption =
    fetchedUs === null
      ? 'no list yet'
      : crashed.length > 0
        ? `still lists ${nameAll(crashed, 3)}`
        : `asks ${registry}`
  return {
    ...kit.CLIENT,
    ...(memory !== null && { caption, value: `${instances.length} up` }),
    parts: [
      kit.queuePart('cached', 1, items),
      kit.timerPart('cache TTL', ttl && ttl.dueUs > scene.nowUs ? ttl : null, ttl ? 'expired' : 'off'),
    ],
    isBroken: crashed.length > 0,
  }
}
