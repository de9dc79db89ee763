// The stage's list of lost messages, against the run's own trace.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { arrowText, lossWords } from '../../../../src/ui/figures/stage/ariaLabels.ts'

const lab = createLocalLab(SIMS)

async function run(link: string, ...commands: [ms: number, Command][]): Promise<void> {
  await lab.open(`#/${link}?dice=2`)
  for (const [ms, command] of commands) {
    await lab.seek({ us: ms * 1000 })
    await lab.inject(command)
  }
}

const clusterAt = async (ms: number) => (await lab.seek({ us: ms * 1000 })).frame.cluster

async function linesAt(ms: number): Promise<string[]> {
  const cluster = await clusterAt(ms)
  return (cluster.losses?.listed ?? []).map((loss) => lossWords(loss, cluster))
}

function partition(here: string[], there: string[]): Command {
  const links = here.flatMap((a) =>
    there.flatMap((b): [string, string][] => [
      [a, b],
      [b, a],
    ]),
  )
  return { kind: 'cut', name: 'test', links }
}

test('requests to a crashed node are listed from their loss until 5 to 6 s later, also after the restart', async () => {
  await run('transactions/sandbox-2', [2_500, { kind: 'crash', node: 'BankA' }], [3_050, { kind: 'heal' }])
  expect(await linesAt(4_600)).toMatchInlineSnapshot(`
    [
      "At 2.9 s, k1 → BankA: “c1.2: Alice +$19” (receiver was down)",
      "At 2.9 s, k1 → BankA: “c2.2: Alice +$2” (receiver was down)",
    ]
  `)
  expect(await linesAt(2_499)).toEqual([])
  expect(await linesAt(7_400)).toEqual(await linesAt(4_600))
  expect(await linesAt(9_100)).toEqual([])
})

test('a broadcast takes one line, and resends do not crowd out other messages', async () => {
  await run('raft/sandbox-2', [2_300, partition(['n1', 'n2'], ['n3', 'n4', 'n5'])])
  expect(await linesAt(4_500)).toMatchInlineSnapshot(`
    [
      "At 2.9 s, n3 → n1, n2: “vote for me, t2” (partition)",
      "At 2.9 s, n1 → n3, n4, n5: “append x=1” (partition)",
      "At 2.9 s, n4 → n1, n2: “vote for me, t2” (partition)",
      "At 3.7 s, n4 → n1, n2: “append no-op” (partition)",
    ]
  `)
})

test('a reply that a one-way cut dropped is not blamed on a partition', async () => {
  await run('replication/sandbox-2', [2_300, { kind: 'cut', name: 'test', links: [['n1', 'Alice']] }])
  expect(await linesAt(3_300)).toMatchInlineSnapshot(`
    [
      "At 2.9 s, n1 → Alice: “OK” (link was cut)",
    ]
  `)
})

test.each(['raft/sandbox-2', 'replication/sandbox-2', 'quorum/sandbox-2', 'transactions/sandbox-2'])(
  'under packet loss, %s lists only what the trace lost, whichever way the playhead came',
  async (link) => {
    await run(link, [2_000, { kind: 'loss', links: 'all', probability: 0.4 }])
    const { frame } = await lab.seek({ us: 5_000_000 })
    const { losses } = frame.cluster
    expect(losses!.listed.length).toBeGreaterThan(0)
    for (const { from, to, atUs, reason } of losses!.listed) {
      expect(atUs).toBeLessThanOrEqual(frame.atUs)
      expect(reason).toBe('packet loss')
      const { flights } = (await lab.seek({ us: atUs })).frame.cluster
      const lost = flights.filter((flight) => flight.lost?.atUs === atUs)
      expect(lost).toContainEqual(expect.objectContaining({ from, to: to[0], isQuiet: false }))
    }
    await lab.seek({ us: 12_000_000 })
    expect((await clusterAt(5_000)).losses).toEqual(losses)
  },
)

test.each([
  'raft/sandbox-2',
  'replication/sandbox-2',
  'quorum/sandbox-2',
  'hashing/sandbox',
  'gossip/sandbox',
  'leases/sandbox',
])('a healthy %s has no list', async (link) => {
  await run(link)
  for (const ms of [1_000, 5_000, 9_000]) expect(await linesAt(ms)).toEqual([])
})

test('a node does not know what was lost', async () => {
  await run('raft/sandbox-2', [2_300, partition(['n1', 'n2'], ['n3', 'n4', 'n5'])])
  expect((await clusterAt(4_500)).losses).toBeDefined()
  expect((await lab.seeAs('n1')).seen!.frame.cluster).not.toHaveProperty('losses')
  await lab.seeAs(null)
})

test('a lesson leaves its losses to its captions', async () => {
  const { beats } = (await lab.open('raft/leader-dies')).run
  const clusters = []
  for (const { row } of beats) clusters.push((await lab.seek({ row })).frame.cluster)
  expect(clusters.some(({ arrows }) => arrows!.some(({ fate }) => fate === 'lost'))).toBe(true)
  expect(clusters.filter(({ losses }) => losses)).toEqual([])
})

test('a message that waits at a paused node says so, and how old it is', async () => {
  await run('raft/sandbox-2', [2_300, { kind: 'pause', node: 'n1' }])
  const { arrows } = await clusterAt(4_500)
  expect(arrows!.map(arrowText)).toContain('write x=1 (queued, sent 1.6 s ago)')
})
