// Verdicts on runs: safe scenarios speak for themselves, a stale read is found with the operations that show it, and what
// is still open is not held against anybody.
import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { findPlace } from '../../../../src/document/document.ts'
import type { Operation } from '../../../../src/kit/engineTypes.ts'
import { findSiblingReads } from '../../../../src/lab/explain/verdicts/siblings.ts'
import { historyOf } from '../../../../src/lab/explain/verdicts/verdicts.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import { open, play } from '../account/runs.ts'

async function judged(id: string, settings: Readonly<Record<string, boolean | string>> = {}) {
  const session = createDefaultSession(SIMS, findPlace(SIMS, id)!)
  if (Object.keys(settings).length > 0) session.setAtStart({ settings })
  session.seek({ to: 'end' })
  return session.judge()
}

const broken = ({ verdicts }: Awaited<ReturnType<typeof judged>>) =>
  verdicts.filter(({ verdict }) => verdict === 'broken').map(({ id }) => id)

test('Raft breaks nothing, in any scenario that leaves no rule out', async () => {
  const safe = SIMS.find(({ id }) => id === 'raft')!.scenarios.filter(({ rules }) => rules.length === 0)
  for (const { id } of safe) expect(broken(await judged(id)), id).toEqual([])
})

test('a store whose keys all hold something from the start is held to that, and queries do not keep it from being judged', async () => {
  const { scenarios } = SIMS.find(({ id }) => id === 'hashing')!
  const isStore = ({ topology }: (typeof scenarios)[number]) =>
    topology.some((node) => node.process === 'store')
  for (const { id } of scenarios.filter(isStore)) {
    const { verdicts } = await judged(id)
    expect(
      verdicts.map(({ verdict }) => verdict),
      id,
    ).toEqual(verdicts.map(() => 'holds'))
  }
  expect(broken(await judged('hashing/on-its-way', { meanwhile: 'miss' }))).toContain('linearizable')
})

test('a write that was acknowledged and lost is not linearizable, and the evidence names the operations', async () => {
  const { verdicts, ledger } = await judged('replication/acked-and-lost')
  const { verdict, evidence, longest } = verdicts.find(({ id }) => id === 'linearizable')!
  expect(verdict).toBe('broken')
  expect(evidence.map(({ id }) => ledger[id]?.label)).toEqual(['x=5', 'x=7', 'read x'])
  expect(longest?.stuck.length).toBeGreaterThan(0)
})

test.each([
  ['multileader', 'n*2 + c*2', { resolution: 'siblings' }],
  ['quorum', 'n*3 + c*2', { conflicts: 'siblings', whenCutOff: 'answer' }],
])(
  '%s: a read of siblings is not linearizable, but returns nothing that was never written',
  async (id, line, settings) => {
    const script =
      '1000 cut n1,c1; 1100 c1 write key=x value=1; 1100 c2 write key=x value=2; 4000 heal; 7000 c1 read key=x; 8000'
    const judgement = await play(
      open(id, { line, settings: { ...settings, workloadEveryUs: 0 } }),
      script,
    ).judge()
    expect(broken(judgement)).toEqual(['linearizable', 'sequential'])
    expect(judgement.verdicts[0]!.say).toMatch(
      /^c1 read x returned .*1.2\]?, which combines conflicting writes/,
    )
    expect(judgement.verdicts.at(-1)!.say).toMatch(/1 read of conflicting values could not be judged/)
  },
)

test('only a result made of written values counts as siblings', () => {
  const operation = (f: string, input: unknown, output: unknown) => ({ f, key: 'x', input, output })
  const writes = [operation('write', 1, null), operation('write', 2, null), operation('write', [1, 2], null)]
  const reads = [[2, 1], { either: [1, 2] }, [1, 2], [1, 9], 9].map((output) =>
    operation('read', null, output),
  )
  expect(findSiblingReads([...writes, ...reads] as never, {})).toEqual(reads.slice(0, 2))
})

test('whole transactions are not judged as reads and writes of one value', async () => {
  const { verdicts, ledger } = await judged('transactions/bank-total')
  expect([verdicts, ledger.length]).toEqual([[], 3])
})

const operation = (id: number, changes: Partial<Operation>): Operation => ({
  id,
  client: 'c1',
  f: 'write',
  key: 'x',
  value: id,
  invokedUs: 0,
  invokedRow: id,
  completedUs: null,
  completedRow: null,
  outcome: 'pending',
  result: null,
  ...changes,
})

test('positions follow the events; what is answered in an event ends before what is asked in it', () => {
  const history = historyOf([
    operation(0, { completedUs: 5, completedRow: 7, outcome: 'ok', result: 'OK' }),
    operation(1, { invokedRow: 7, completedRow: 9, outcome: 'unknown' }),
    operation(2, { client: 'c2', invokedRow: 3 }),
  ])
  expect(history.map(({ calledAt, endedAt, outcome }) => [calledAt, endedAt, outcome])).toEqual([
    [0, 2, 'ok'],
    [3, null, 'unknown'],
    [1, null, 'unknown'],
  ])
})
