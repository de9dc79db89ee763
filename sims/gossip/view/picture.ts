// Each member shows what it believes about the others, and each client its cached list. The table has every member's list.

import * as kit from '../../../src/kit/index.ts'
import type { ClientMemory, MemberMemory, PictureView, Status } from '../system.ts'
import { STATUS_HUES } from './words.ts'

const MAX_NAMES = 3

export function picture(view: PictureView): ReturnType<kit.Sim['picture']> {
  const nodes = view.nodes.map((node) =>
    node.process === 'member' ? drawMember(node.id, node.memory, view) : drawClient(node.memory, view),
  )
  return { nodes, table: membershipTable(view), charts: [] }
}

export function describeOperation({ f, outcome, result }: kit.Operation): ReturnType<kit.Sim['operation']> {
  if (outcome !== 'ok') return { label: f, answer: outcome === 'pending' ? 'no reply yet' : 'timed out' }
  return { label: f, answer: f === 'lookup' ? kit.counted(Number(result), 'instance') : `OK from ${result}` }
}

function listedAs({ members }: MemberMemory, status: Status): kit.NodeId[] {
  return Object.keys(members).filter((id) => members[id]!.status === status)
}

function nameAll(ids: readonly kit.NodeId[]): string {
  return ids.length > MAX_NAMES ? `${ids.length} nodes` : ids.join(' ')
}

function drawMember(id: kit.NodeId, memory: MemberMemory | null, { nodes }: PictureView): kit.DrawnNode {
  const base: kit.DrawnNode = { ...kit.PLAIN, glyph: 'follower', letter: 'M', caption: 'crashed' }
  if (memory === null) return base
  const [suspects, dead] = [listedAs(memory, 'suspect'), listedAs(memory, 'dead')]
  const [status, accused] = suspects.length > 0 ? (['suspect', suspects] as const) : (['dead', dead] as const)
  const upCount = `${listedAs(memory, 'alive').length}/${Object.keys(memory.members).length} up`
  const opinion = accused.length === 1 ? `${accused[0]}${status === 'dead' ? ' dead' : '?'}` : upCount
  const { incarnation } = memory.members[id]!
  const isMisjudged = kit
    .nodesRunning(nodes, 'member')
    .some((peer) => peer.memory?.members[id]?.status === 'dead')
  const beliefs = [
    ...(suspects.length > 0 ? [`suspects ${nameAll(suspects)}`] : []),
    ...(dead.length > 0 ? [`lists ${nameAll(dead)} as dead`] : []),
  ]
  const role = isMisjudged ? 'believed dead' : incarnation > 0 ? `incarnation ${incarnation}` : ''
  return {
    ...base,
    hue: STATUS_HUES[accused.length === 0 ? 'alive' : status],
    value: accused.length === 0 ? 'all up' : opinion,
    role: isMisjudged || suspects.length === 0 ? role : beliefs[0]!,
    caption: beliefs[0] ?? 'lists all as alive',
    detail: role || null,
    isBroken: isMisjudged,
  }
}

function drawClient(memory: ClientMemory | null, view: PictureView): kit.DrawnNode {
  if (memory === null) return kit.CLIENT
  const { task, operation, queue, instances, registry, target } = memory
  const role = instances.length === 0 ? 'no list yet' : `list: ${nameAll(instances)}`
  return {
    ...kit.CLIENT,
    role,
    asks: target ?? registry,
    caption: task === null ? role : kit.waiting(task, operation, queue.length, view),
    isBroken: view.nodes.some(({ id, up }) => !up && instances.includes(id)),
  }
}

function membershipTable({ nodes }: PictureView): kit.TablePicture {
  const members = kit.nodesRunning(nodes, 'member')
  return {
    title: 'membership lists',
    names: members.map(({ id }) => id),
    key: { committed: 'correct', appended: 'wrong', tag: 'incarnation' },
    endTitle: 'alive',
    firstIndex: 1,
    columns: members.length,
    hidden: 0,
    rows: members.map(({ id, up, memory }) => ({
      node: id,
      isUp: up,
      cells: members.map((subject): kit.CellPicture | null => {
        if (memory === null) return null
        const { status, incarnation } = memory.members[subject.id]!
        return {
          tag: String(incarnation),
          text: status,
          hue: STATUS_HUES[status],
          state: (status === 'alive') === subject.up ? 'committed' : 'appended',
          isOnDisk: true,
          isApplied: false,
          isMatched: false,
        }
      }),
      barAfter: 0,
      end: memory === null ? 'down' : String(listedAs(memory, 'alive').length),
    })),
  }
}
