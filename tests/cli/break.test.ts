// `break`, and `sweep` in shards, as a user runs them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findFailure, mergeSweeps, type SweepAnswer } from '../../src/cli/api.ts'
import { EMPTY_SWEEP } from '../../src/cli/sweepAnswer.ts'
import { parseShard, parseShardResult } from '../../src/cli/sweepShards.ts'
import { IS_NIGHTLY } from '../effort.ts'
import { netsplit } from './netsplit.ts'
import { spawnBuilt } from './spawn.ts'

const run = (command: string, ...more: string[]) => spawnBuilt([...command.split(' '), ...more])

test('break exits 1 with a link that replays the failure', async () => {
  const { status, out } = await run('break events --switch offsetFirst --json')
  const { found, link, interventions, events } = JSON.parse(out)
  expect([status, found, interventions]).toEqual([1, true, 1])
  const replayed = JSON.parse((await netsplit(['replay', '--json', link])).out)
  expect(replayed).toMatchObject({ same: true, events, violations: [{ invariant: 'nothingLost' }] })
})

test('break prints the effect of a disabled rule before the failure, and the safer run last', async () => {
  const { out } = await run('break raft --switch votesTwice')
  expect(out).toMatch(/ms {2}n\d votes for .*With the rule: .*Failure at event.*With the rule restored/s)
})

test.runIf(IS_NIGHTLY)(
  'break prints the steps of its JSON, the failure, and its mechanism once',
  async () => {
    const command = 'break quorum --set r=1 --set w=1 --target staleRead'
    const { steps, mechanism } = JSON.parse((await run(command, '--json')).out)
    const printed = (await run(command)).out.split('\n').filter((line) => /^ +[\d,.]+ ms|^ {16}/.test(line))
    expect(printed.map((line) => line.slice(14).trim())).toEqual([
      ...steps.map(({ text }: { text: string }) => text),
      expect.stringMatching(/^Failure at event/),
      mechanism,
    ])
  },
)

test('break exits 0 and says what it tried when it finds nothing', async () => {
  const { status, out } = await run(
    'break raft --budget 5k --seed 3 --faults crash,pause --cluster',
    'n*5 + c1',
  )
  expect(status).toBe(0)
  expect(out).toMatch(/^No failure found.*crashes, pauses\..*2 faulty nodes.*not a proof/s)
})

test.each([
  ['raft/figure-8', { anyCluster: true }, '--any-cluster needs a system'],
  ['raft', { anyCluster: true, cluster: 'n*3' }, 'leave out --cluster'],
  ['raft', { rules: ['votesTwice'], settings: { preVote: 7 } }, 'preVote is 7'],
  ['rafft', {}, 'unknown scenario: rafft'],
])('break %s %j is refused', async (source, question, text) => {
  await expect(findFailure(source, question)).rejects.toThrow(text)
})

test('merged shards are exactly the whole sweep, whose links replay', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const sweep = 'sweep replication --seeds 1..7 --chaos --until 3s --switch skipsGaps --json'
  const files = ['2', '1'].map((index) => join(folder, index))
  for (const file of files) writeFileSync(file, (await run(sweep, '--shard', `${file.at(-1)}/2`)).out)
  const whole = await run(sweep)
  expect(await run('merge --json', ...files)).toEqual(whole)
  const { invariant, link } = JSON.parse(whole.out).violations[0]
  expect(JSON.parse((await netsplit(['replay', '--json', link])).out)).toMatchObject({
    same: true,
    violations: [{ invariant }],
  })
  expect((await netsplit(['merge', ...files])).out).toContain(`\n  ${link}\n`)
})

test('shards that do not make up one sweep are refused', () => {
  const shard = (index: number, sweep = 'a'): SweepAnswer => ({
    ...EMPTY_SWEEP,
    shard: { index, count: 3, sweep },
  })
  expect(() => mergeSweeps([shard(1), shard(3)])).toThrow('missing shards: 2 of 3')
  expect(() => mergeSweeps([shard(1), shard(1)])).toThrow('given twice')
  expect(() => mergeSweeps([shard(1), shard(2, 'b')])).toThrow('different sweeps')
  expect(mergeSweeps([shard(1), { ...shard(2), whole: false }, shard(3)]).whole).toBe(false)
  expect(() => parseShardResult('whole.json', JSON.stringify(EMPTY_SWEEP))).toThrow(
    /whole.json: shard.*--shard/,
  )
  for (const text of ['0/2', '3/2', '2']) expect(() => parseShard(text)).toThrow('it must be i/n')
})

test('an empty shard says that it checked nothing, and still merges', async () => {
  const sweep = 'sweep paxos --seeds 1..2 --shard 3/3'
  const { status, out } = await run(sweep)
  expect([status, out.trim()]).toEqual([
    0,
    expect.stringMatching(/^shard 3\/3 is empty: .*nothing was checked$/),
  ])
  const empty = parseShardResult('3.json', (await run(sweep, '--json')).out)
  const others = [1, 2].map((index) => ({ ...empty, seeds: 1, shard: { ...empty.shard!, index } }))
  expect(mergeSweeps([empty, ...others])).toMatchObject({ seeds: 2, whole: true })
})

test('a sweep that only loses availability names the guarantees that held', async () => {
  const { out } = await run('sweep paxos --seeds 1..3 --chaos --until 4s')
  expect(out).toMatch(/no guarantee was violated.*\nheld in every seed: agreement, validity/)
})

test('the steps of a failure without a fault end with its cause and the failure', async () => {
  const { out } = await run('break multileader --target lostWrite --faults none')
  expect(out).toMatch(
    /ms {2}\w+ (discards|replaces) .*\n.* ms {2}Failure at event \d+: 1 acknowledged write lost\n {16}\w.*\n\n/,
  )
})
