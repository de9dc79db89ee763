// What the card of a node in the leaderless store must show.

import { expect, test } from 'vitest'
import type { Truth } from '../../sims/quorum/observer/truth.ts'
import { preferenceList } from '../../sims/quorum/protocol/ring.ts'
import type { Disk, Memory, Request } from '../../sims/quorum/protocol/state.ts'
import type { Version } from '../../sims/quorum/protocol/versions.ts'
import { sim } from '../../sims/quorum/sim.ts'
import { testCards } from './checkCards.ts'
import { statusesAtSteps } from './lessonCards.ts'
import type { Oracle, Value } from './oracle.ts'

const valuesOf = (versions: readonly Version[]) => versions.map(({ value }) => value).join(' | ')

function isNewer(a: Version, b: Version, isLww: boolean): boolean {
  if (a.writer === b.writer && a.n === b.n) return false
  if (!isLww) return (a.seen[b.writer] ?? -1) >= b.n
  if (a.stamp !== b.stamp) return a.stamp > b.stamp
  return a.writer === b.writer ? a.n > b.n : a.writer > b.writer
}

function dataOf(node: Parameters<Oracle>[0], { nodes, settings, truth }: Parameters<Oracle>[1]): Value[] {
  const acked = (truth as Truth).puts
    .filter(({ ackedRow }) => ackedRow >= 0)
    .sort((a, b) => a.ackedRow - b.ackedRow)
  const placeOf = ({ writer, n }: Version) =>
    acked.findIndex(({ version }) => version.writer === writer && version.n === n)
  const isLww = settings.conflicts === 'lww'
  const isStale = (version: Version, everywhere: readonly Version[]) => {
    const newer = everywhere.filter((other) => isNewer(other, version, isLww))
    const winner = newer.find((each) => !newer.some((other) => isNewer(other, each, isLww)))
    return winner !== undefined && !(isLww && placeOf(winner) >= 0 && placeOf(version) > placeOf(winner))
  }
  const replicas = nodes.filter(({ process }) => process === 'replica')
  const ring = replicas.map(({ id }) => id)
  return ['x', 'y', 'z'].flatMap((key): Value[] => {
    const everywhere = replicas.flatMap(({ disk }: { disk: Disk }) => [
      ...(disk.data[key] ?? []),
      ...disk.hints.flatMap((hint) => (hint.key === key ? hint.versions : [])),
    ])
    const own: readonly Version[] = node.disk.data[key] ?? []
    const isHome = preferenceList(ring, key, Number(settings.n)).includes(node.id)
    if (own.length === 0)
      return isHome && everywhere.length > 0 ? [{ text: `no ${key}`, state: 'stale' }] : []
    return own.map((version) => ({
      text: `${key}=${version.value} v${version.stamp}`,
      state: isStale(version, everywhere) ? 'stale' : undefined,
    }))
  })
}

function repliesOf({ kind, stage, asked, heard, stored, kept }: Request): Value[] {
  const isWrite = kind === 'put' || stage === 'writing'
  const replied = Object.keys(isWrite ? stored : heard)
  const missing = asked.filter((id) => !replied.includes(id))
  const textOf = (id: string) => {
    const value = stage === 'reading' ? valuesOf(heard[id]!) || '–' : null
    return value === null || value.length > 4 ? id : `${id}:${value}`
  }
  return [
    ...replied.map((id): Value => ({ text: textOf(id), state: 'committed' })),
    ...missing.map((id): Value => ({ text: isWrite && kept[id] ? `${id} hint` : id, state: 'pending' })),
  ]
}

const oracle: Oracle = (node, view) => {
  if (node.process !== 'replica') return {}
  const disk: Disk = node.disk
  const requests: Memory['requests'] = node.memory?.requests ?? []
  const open = requests.find(({ stage }) => stage !== 'done')
  const request = open ?? requests.at(-1)
  const leftUs = open && open.startedUs + Number(view.settings.giveUpAfterUs) - node.clock.monotonicUs
  const hints = disk.hints.map(({ key, versions, owner }) => `${key}=${valuesOf(versions)} for ${owner}`)
  return {
    data: { items: dataOf(node, view) },
    ...(view.settings.hints === true && { hints: { items: hints } }),
    replies: { items: request ? repliesOf(request) : [] },
    timeout: { dueUs: leftUs === undefined ? null : view.nowUs + leftUs },
  }
}

const scenario = 'quorum/sandbox-2'
testCards(sim, oracle, [
  { scenario },
  { scenario, settings: { r: 1, w: 1, writeBack: false, hints: false, workloadKeys: 3 } },
  { scenario, settings: { whenCutOff: 'answer', conflicts: 'siblings', workloadEveryUs: 200_000 } },
  { scenario, settings: { asks: 'enough', conflicts: 'client', workloadLevels: 'mixed' } },
])

test.each([
  ['fast-or-consistent', 'n1', 'write x=2: 1 of 3 acks, needs 2'],
  ['fast-or-consistent', 'n3', 'has not received x=2'],
  ['two-operations', 'n1', 'read x: 1 of 3 replies, needs 2'],
  ['sloppy-quorum', 'n3', 'write x=2: 1 + 2 fallbacks, enough'],
  ['sloppy-quorum', 'n4', 'hands off when n1 is reachable'],
])('in %s, the card of %s says “%s”', async (lesson, node, status) => {
  expect(await statusesAtSteps(sim, `quorum/${lesson}`, node)).toContain(status)
})
