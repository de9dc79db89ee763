// "Why?" on an anomaly lists the reads, writes and commits that form it, in order, and leaves out the other statements.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'

/** Runs one statement every 200 ms, after a BEGIN in each session, and asks about the last reply to `client`. */
async function why(statements: string, client = 'c1'): Promise<string[]> {
  const steps = `c1 begin; c2 begin; c3 begin; ${statements}`.split('; ')
  const script = steps.map((step, i) => `${200 * (i + 1)} ${step}`).join('; ')
  const session = play(
    open('isolation', { line: 'db + c*3', settings: { workloadEveryUs: 0 } }),
    `${script}; 4000`,
  )
  const { row } = session.feed(0, 1e6).findLast(({ text }) => text.startsWith(`${client} gets the result`))!
  const { lines } = await session.why({ row })
  return lines
    .map(({ text }) => text.replace('creates the row version', 'writes').replace(/,.*| and logs it/, ''))
    .slice(1)
    .reverse()
}

test.each([
  [
    'lost update',
    'c1 select key=b; c1 select key=a; c2 select key=a; c2 update key=b add=5; c2 update key=a addToRead=1; c2 commit; c1 update key=a addToRead=2; c1 commit',
    'T101 reads a=100; T102 reads a=100; T102 writes a=101; T102 commits; T101 writes a=102; T101 commits',
  ],
  [
    'read skew',
    'c1 select key=a; c2 update key=a add=-10; c2 update key=c add=1; c2 update key=b add=10; c2 commit; c1 select key=b; c1 commit',
    'T101 reads a=100; T102 writes a=90; T102 writes b=110; T102 commits; T101 reads b=110; T101 commits',
  ],
  [
    'write skew',
    'c1 select key=a; c2 select key=b; c3 select key=a; c1 update key=b value=0; c2 update key=a value=0; c2 commit; c1 commit',
    'T101 reads a=100; T102 reads b=100; T101 writes b=0; T102 writes a=0; T102 commits; T101 commits',
  ],
  [
    'phantom read',
    'c1 select from=x to=y; c1 select key=a; c2 insert key=x value=1; c2 commit; c1 select from=x to=y; c1 commit',
    'T101 reads x..y and finds no rows; T102 writes x=1; T102 commits; T101 reads x..y and finds x=1; T101 commits',
  ],
  [
    'a cycle of three',
    'c1 select key=a; c2 update key=a value=1; c2 commit; c3 select key=a; c3 select key=b; c3 commit; c1 update key=b value=2; c1 commit',
    'T101 reads a=100; T102 writes a=1; T102 commits; T103 reads a=1; T103 reads b=100; T103 commits; T101 writes b=2; T101 commits',
  ],
])('%s', async (_, statements, expected) => {
  expect(await why(statements)).toEqual(expected.split('; '))
})

test('a statement that only waited for the anomalous commit keeps its own causes', async () => {
  const statements =
    'c1 select key=a; c2 update key=a add=1; c2 commit; c1 update key=a value=7; c3 update key=a add=1; c1 commit'
  expect((await why(statements, 'c3'))[0]).toBe('You tell c1 to run COMMIT')
})
