// What a run contributes to a board: the figures of each card, the state of each arrow, and the bottleneck.

import { greatest, group } from 'd3-array'
import { type BoxPicture, describeWeight, type FlowPicture } from '../../../kit/pictures/flowPicture.ts'
import type { ClusterPicture } from '../../../kit/pictures/picture.ts'
import type { StageItem } from '../../base/selectable.ts'
import { describeLoad, findAlarm } from '../flow/labels.ts'
import { buildViews, combineWires, findLinkFault, type LinkFault, type ServerView } from '../flow/views.ts'
import { sumOverServers } from '../flow/weights.ts'

export interface CardStatus {
  readonly servers: readonly BoxPicture[]
  /** "52% busy", "hottest 52% busy", "80% hits" or "1,400 req/s". Empty if no server is working. */
  readonly load: string
  readonly alarm: string | null
  readonly queued: number
  /** The jobs that wait for a consumer that cannot keep up. */
  readonly behind: number
  /** A queue's second count, such as "37 in flight". */
  readonly queueDetail: string | undefined
  readonly isOverloaded: boolean
  /** Faults other than a crash, such as "five times slower". */
  readonly badges: readonly string[]
}

export interface ArrowStatus extends LinkFault {
  readonly breaker: 'open' | 'half' | undefined
  /** The request rate, if the callee is overloaded. */
  readonly overloadPerS: number | null
}

export interface LiveBoard {
  readonly cards: ReadonlyMap<string, CardStatus>
  /** The calls between components, drawn or not. A fallback is listed only while it is in use. */
  readonly calls: readonly { readonly from: string; readonly to: string }[]
  readonly readArrow: (from: string, to: string) => ArrowStatus | undefined
}

export const NOT_RUNNING: LiveBoard = { cards: new Map(), calls: [], readArrow: () => undefined }

export function readBoard(flow: FlowPicture, cluster: ClusterPicture): LiveBoard {
  const { servers, databases, links } = buildViews({ routes: [] }, flow, cluster)
  const readCard = (name: string, views: readonly ServerView[]): CardStatus => {
    const database = databases.find(({ box }) => box === name)
    const boxes = views.map(({ box }) => box)
    return {
      servers: boxes,
      load: database?.summary ?? describeLoad(views, database?.shards.length),
      alarm: findAlarm(views, database),
      queued: sumOverServers(boxes, ({ waiting }) => waiting?.count),
      behind: sumOverServers(boxes, ({ backlog }) => backlog?.count),
      queueDetail: views.flatMap(({ box }) => box.lines).find(({ kind }) => kind === 'detail')?.text,
      isOverloaded: views.some(({ box }) => box.isOverloaded),
      badges: [...new Set(views.flatMap(({ badges }) => badges))],
    }
  }
  const groups = group(servers.values(), ({ box }) => box.box)
  const cards = new Map([...groups].map(([name, views]) => [name, readCard(name, views)]))
  const ownerOf = (node: string) => servers.get(node)?.box.box
  const wires = group(flow.wires, ({ from, to }) => `${ownerOf(from)} ${ownerOf(to)}`)
  const readArrow = (from: string, to: string): ArrowStatus => {
    const { breaker, perS } = combineWires(wires.get(`${from} ${to}`) ?? [])
    return {
      ...findLinkFault(listServers(cards, from), listServers(cards, to), links),
      breaker: breaker?.state,
      overloadPerS: cards.get(to)?.isOverloaded && perS >= 1 ? perS : null,
    }
  }
  const calls = [...wires.values()]
    .filter((own) => own.some(({ isFallback, perS }) => !isFallback || perS > 0))
    .map(([wire]) => ({ from: ownerOf(wire!.from)!, to: ownerOf(wire!.to)! }))
  return { cards, calls, readArrow }
}

export function listServers(cards: LiveBoard['cards'], component: string): string[] {
  return cards.get(component)?.servers.map(({ node }) => node) ?? []
}

/** Turns a component or a connection into the servers that a fault would hit. */
export function toTarget({ cards }: LiveBoard, item: StageItem): StageItem {
  if (item.kind === 'link') return { ...item, ends: [listServers(cards, item.a), listServers(cards, item.b)] }
  if (item.kind === 'message') return item
  const servers = listServers(cards, item.id)
  return servers.length === 1 ? { kind: 'node', id: servers[0]! } : { ...item, servers }
}

export interface Bottleneck {
  readonly component: string
  /** Set if the component's other servers keep up. */
  readonly server: string | null
  readonly perS: number
  readonly capacityPerS: number
  /** What is served. A consumer's jobs arrive at its queue or log. */
  readonly unit: 'req' | 'jobs'
  /** Set if a consumer has idle workers, but no further partitions to give them. */
  readonly partitions: number | null
}

/** The overloaded component or server whose requests exceed its capacity by the largest factor. */
export function findBottleneck({ cards }: LiveBoard): Bottleneck | null {
  const candidates = [...cards].flatMap(([component, { servers }]): Bottleneck | Bottleneck[] => {
    const overloaded = servers.filter(({ isOverloaded }) => isOverloaded)
    if (overloaded.length === 0) return []
    // A consumer without a partition adds no capacity.
    const isSpare = ({ perS, backlog }: BoxPicture) =>
      !perS && !backlog && overloaded.some((box) => box.backlog)
    const whole = measureDemand(servers.filter((box) => box.status === 'up' && !isSpare(box)))
    return whole.perS > whole.capacityPerS
      ? { component, server: null, ...whole }
      : overloaded.map(
          (box): Bottleneck => ({ component, server: nameServers(box), ...measureDemand([box]) }),
        )
  })
  const exceeded = candidates.filter(({ perS, capacityPerS }) => capacityPerS > 0 && perS > capacityPerS)
  return greatest(exceeded, ({ perS, capacityPerS }) => perS / capacityPerS) ?? null
}

function nameServers(box: BoxPicture): string {
  const weight = describeWeight(box)
  return weight === null ? box.node : `${box.node} (${weight})`
}

function measureDemand(servers: readonly BoxPicture[]): Omit<Bottleneck, 'component' | 'server'> {
  return {
    perS: sumOverServers(servers, ({ perS = 0, backlog }) => perS + (backlog?.growthPerS ?? 0)),
    capacityPerS: sumOverServers(servers, measureCapacity),
    unit: servers.some(({ backlog }) => backlog) ? 'jobs' : 'req',
    partitions: servers.every(lacksPartitions)
      ? Math.round(sumOverServers(servers, ({ backlog }) => backlog!.partitions))
      : null,
  }
}

function measureCapacity(server: BoxPicture): number {
  const { workers, serviceUs, backlog, load, perS = 0 } = server
  if (!workers || !serviceUs) return 0
  if (backlog === undefined || backlog.isSaturated) return (workers.of * 1e6) / serviceUs
  if (!lacksPartitions(server)) return perS
  // A record takes the mean service time, which is steadier than one second's, plus its measured wait for callees.
  const waitUs = (1e6 * Math.max(0, backlog.partitions - load! * workers.of)) / perS
  return (backlog.partitions * 1e6) / (serviceUs + waitUs)
}

function lacksPartitions({ backlog, workers, threads }: BoxPicture): boolean {
  if (backlog === undefined || backlog.isSaturated || backlog.partitions === 0) return false
  return backlog.partitions < Math.min(workers?.of ?? 0, threads?.of ?? Infinity)
}
