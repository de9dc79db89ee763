// The mechanisms that "What happened" gives for harm in the transactions sandbox.

import { expect, test } from 'vitest'
import type { ActiveFault } from '../../../src/engine/intervention.ts'
import { unavailabilityReason } from '../../../src/kit/index.ts'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText, explained } from '../accountText.ts'

test('a wrong total after a wipe is traced to the wiped participant', async () => {
  const text = await accountText('transactions', '3000 wipe BankA; 4000 restart BankA; 6000 c1 audit; 9000')
  expect(text).toContain('The wipe erased every row and commit at BankA')
})

test('a wrong total under sagas is traced to the half-finished transfer', async () => {
  const script =
    '2000 crash BankB; 2300 c1 transfer from=a1 to=a2 amount=10; 3000 c2 audit; 5000 restart BankB; 9000'
  const text = await accountText('transactions', script, {
    seed: '3',
    settings: { protocol: 'orchestrated' },
  })
  expect(text).toContain('c1.2 had applied only one side (Alice −$10)')
})

test('a request that the client gave up on is followed until its saga completes', async () => {
  const setup = { seed: '3', settings: { protocol: 'choreographed' } }
  expect(await accountText('transactions', '2000 pause BankB; 6900', setup)).not.toMatch(
    /took effect|no effect/,
  )
  const text = await accountText('transactions', '2000 pause BankB; 7000 resume BankB; 9000', setup)
  expect(text).toMatch(/took effect: saga c\d\.\d completed/)
})

test('a request to a crashed coordinator is not described as lost in the network', async () => {
  const text = await accountText('transactions', '2160 crash k1; 7000 restart k1; 10000', { seed: '3' })
  expect(text).toMatch(
    /c1’s \w+ of \$\d+ \(sent at 2,407 ms\) left no effect: no participant has the changes of c1\.\d/,
  )
  expect(text).toContain('got no reply from k1 (down)')
})

test('a failed saga names the step that ran out of retries', async () => {
  const setup = { seed: '5', settings: { protocol: 'orchestrated' } }
  const text = await accountText('transactions', '2000 pause BankB; 5000 resume BankB; 9000', setup)
  expect(text).toContain('its saga’s step at BankB ran out of retries because BankB was paused')
  expect(text).toContain('its last attempt found a row locked by another saga')
})

test('a saga that fails on a semantic lock names the holder and the participant that it waits for', async () => {
  const setup = { seed: '1533', settings: { protocol: 'orchestrated' } }
  const text = await accountText('transactions', '2240 crash BankA; 5120 restart BankA; 7000', setup)
  expect(text).toContain('saga c2.2 had locked the row and was waiting for BankA, which was down')
})

test('a lock timeout that ends a deadlock names the other transaction', async () => {
  const transfers = '2000 c1 transfer from=a1 to=a2 amount=1; 2000 c2 transfer from=a2 to=a1 amount=1'
  const script = `${transfers}; 5000`
  const texts: string[] = []
  for (const seed of ['1', '2', '3', '4'])
    texts.push(await accountText('transactions', script, { seed, settings: { workloadEveryUs: 0 } }))
  expect(texts.join('\n')).toMatch(/it deadlocked with c\d\.1 until the lock timeout/)
})

test('a lock timeout names the holder and the crashed participant that it waited for', async () => {
  const script =
    '2000 crash BankA; 2100 c1 transfer from=a1 to=a2 amount=1; 2400 c2 transfer from=a2 to=a1 amount=1; 2700 restart BankA; 5000'
  const text = await accountText('transactions', script, { settings: { workloadEveryUs: 0 } })
  expect(text).toContain(
    'c2.1 timed out at BankB waiting for a lock that c1.1 held while waiting for BankA, which had crashed',
  )
})

test('a request that first waited for a participant is traced to the later coordinator crash', async () => {
  const script =
    '2000 pause BankB; 2100 c1 transfer from=a1 to=a2 amount=1; 2200 c2 audit; 2500 crash k1; 5000 restart k1; 8000'
  const text = await accountText('transactions', script, { settings: { workloadEveryUs: 0 } })
  expect(text).toContain('k1 crashed while the request was pending, and was still down when c1 last retried')
  expect(text).toContain('The audit got no reply')
  expect(text).not.toMatch(/transaction \S+ was aborted/i)
})

test('a 3PC participant that decides alone names the peer that it could not consult', async () => {
  const script = '2000 sever BankA,BankB; 2100 c1 transfer from=a1 to=a2 amount=1; 2250 crash k1; 5000'
  const settings = { workloadEveryUs: 0, protocol: 'threePhase' }
  expect(await accountText('transactions', script, { settings })).toContain(
    'without the coordinator, and without BankB, which was unreachable',
  )
})

test('a repeated saga step is counted, and is not described as a missing step', async () => {
  const script = '2000 lag BankB 500; 2100 c1 transfer from=a1 to=a2 amount=1; 4500 heal; 5000 c2 audit; 7000'
  const setup = { settings: { workloadEveryUs: 0, protocol: 'orchestrated' }, broken: ['noStepKey'] }
  const text = await accountText('transactions', script, setup)
  expect(text).toContain('Step 2 of c1.1 ran twice at BankB (net: Bob +$2)')
  expect(text).not.toContain('only one side')
})

test('a reply gives the id by which other lines refer to the request', async () => {
  const script = '2000 c1 transfer from=a1 to=a2 amount=1; 3000 wipe BankB; 4000'
  const text = await accountText('transactions', script, { settings: { workloadEveryUs: 0 } })
  expect(text).toContain('Transaction c1.1 committed')
  expect(text).toContain('That includes the writes of c1.1')
})

test('an abort after a heal is traced to the participant that missed its operations', async () => {
  const script =
    '2000 sever k1,BankA; 2100 c1 transfer from=a1 to=a2 amount=1; 2400 heal; 2500 c2 transfer from=a1 to=a2 amount=1; 6000'
  const text = await accountText('transactions', script, { settings: { workloadEveryUs: 0 } })
  expect(text).toContain('BankA was unreachable when its operations were sent, so k1 timed out')
  expect(text).toContain('that c1.1 held while waiting for BankA, which had been unreachable')
})

test('a saga whose last reply is in flight is not said to wait for the crashed participant', async () => {
  const setup = { seed: '3303', settings: { protocol: 'orchestrated' } }
  const text = await accountText('transactions', '2170 crash BankB; 4000', setup)
  expect(text).toContain('Saga c1.1 is unfinished and waits for BankB')
  expect(text).not.toContain('Saga c2.1')
})

test('a presumed abort says that the crash erased an unsynced commit decision', async () => {
  const text = await accountText('transactions', '2686.5 crash k1; 5370 restart k1; 7000', { seed: '3101' })
  expect(text).toContain('k1’s crash had erased its decision to commit c1.2')
  expect(text).toContain('which was not yet on disk')
})

test('a partition during the vote leaves both participants in doubt, and explains the abort', async () => {
  const setup = { seed: '3303', settings: { protocol: 'threePhase' } }
  const text = await accountText('transactions', '2340 sever k1,BankA; 5000', setup)
  expect(text).toContain('BankA and BankB held their locks')
  expect(text).toContain('BankA was unreachable, and k1 timed out waiting for its vote and aborted c1.1')
})

test('a participant that commits alone under 3PC cites the pre-commit', async () => {
  const setup = { seed: '1302', settings: { protocol: 'threePhase' } }
  expect(await accountText('transactions', '3065 crash k1; 5000', setup)).toContain(
    'BankA had the pre-commit',
  )
})

test('recovery does not tell of transactions that every participant has finished', async () => {
  const text = await accountText('transactions', '2279 crash k1; 4000 heal; 6000', { seed: '1301' })
  expect(text).not.toContain('recovered its decision')
})

test('a timeout names the slow link', async () => {
  const text = await accountText('transactions', '2000 lag BankA 900; 5000', { seed: '5' })
  expect(text).toContain('k1 timed out waiting for a reply from BankA (slow link between')
})

test('a wrong audit states both totals', async () => {
  const text = await accountText('transactions', '3000 wipe BankA; 4000 restart BankA; 6000 c1 audit; 9000')
  expect(text).toMatch(/audit found \$\d+ instead of \$200/)
})

test('a lost yes vote explains the lost write and the money that it created', async () => {
  const setup = { seed: '5', broken: ['votesBeforeForce'] }
  const text = await accountText('transactions', '2258 crash BankA; 6000 heal; 8000', setup)
  expect(text).toContain('BankA’s yes vote on c1.1 was not on disk')
  expect(text).toContain('c1.1 thus created $3.')
})

test('a node whose replies are dropped is not called unreachable', () => {
  const command: ActiveFault['command'] = { kind: 'cut', name: 'link', links: [['BankB', 'k1']] }
  const view = { faults: [{ command } as ActiveFault] }
  expect(unavailabilityReason(view, 'BankB', 'k1')).toBe('unable to reply (one-way cut)')
  expect(unavailabilityReason(view, 'k1', 'BankB')).toBe('unreachable')
})

test('a repeated step that writes the same value is not a lost update', async () => {
  const setup = { seed: '2303', settings: { protocol: 'orchestrated' }, broken: ['noStepKey'] }
  const text = await accountText('transactions', '2000 loss 0.25; 4000 crash k1; 5500 heal; 7000', setup)
  expect(text).toContain('BankA ran it again, which wrote the same value')
  expect(text).not.toContain('update was lost')
})

test('a lost update is named, and so is the slow link that delays a saga', async () => {
  const setup = { seed: '20', settings: { protocol: 'orchestrated' }, broken: ['noSemanticLock'] }
  const text = await accountText('transactions', '2000 lag BankB 400; 11000', setup)
  expect(text).toMatch(/That overwrote c\d\.\d \(/)
  expect(text).toContain('had not been confirmed yet (slow link')
})

test('a lock timeout under message loss names the lock’s holder', async () => {
  const text = await accountText('transactions', '2000 loss 0.3; 4000', { seed: '32' })
  expect(text).toContain('a lock that c1.1 held for too long')
})

test('a lock timeout that a slow link made certain is not blamed on a later partition', async () => {
  const setup = { seed: '3302', settings: { protocol: 'threePhase' } }
  const text = await accountText('transactions', '2000 lag BankB 400; 3200 cut BankB; 4500', setup)
  expect(text).toContain(
    'c1’s transfer of $9 (sent at 2,692 ms) failed: c1.2 timed out at BankA waiting for a lock that c2.2 held for too long (slow link',
  )
  expect(text).not.toMatch(/c1\.2.*unreachable/)
})

test('a reply that a slow link made too late is not blamed on a later partition', async () => {
  const text = await accountText('transactions', '2000 lag BankB 900; 3900 cut BankB; 4500', { seed: '3302' })
  expect(text).toContain('k1 timed out waiting for a reply from BankB (slow link')
})

test('a lock timeout behind a slow node does not cite its later crash', async () => {
  const text = await accountText('transactions', '2000 slow BankB 300; 3200 crash BankB; 4000', {
    seed: '3302',
  })
  expect(text).toContain('a lock that c2.2 held while waiting for BankB.')
})

test('a saga step that is still crossing a slow link is not blamed on a fresh cut', async () => {
  const setup = { seed: '3302', settings: { protocol: 'orchestrated' } }
  const text = await accountText('transactions', '2000 lag BankB 900; 3200 cut BankB; 6000', setup)
  expect(text).toContain('had not been confirmed yet (slow link')
  expect(text).not.toMatch(/At 3,250 ms, [^.]*could not reach/)
})

test('a violation is explained with its own saga, not with another that is in progress', async () => {
  const session = open('transactions/sandbox-2', { seed: '4303' })
  session.setAtStart({ settings: { protocol: 'orchestrated' }, broken: ['noStepKey'] })
  play(session, '2000').injectAll(null, [{ kind: 'cut', name: 'one way', links: [['BankB', 'k1']] }])
  const text = await explained(play(session, '5000 heal; 7000'))
  expect(text).toContain(
    'wrong number of times → Step 1 of c1.2 ran 3 times at BankB and was compensated once',
  )
  expect(text).not.toContain('c2.2 had applied only one side')
})

test('a lost write names the transaction that its client was told had committed', async () => {
  const setup = { seed: '5302', settings: { protocol: 'threePhase' } }
  const text = await accountText('transactions', '2000 cut BankB; 3500 crash k1; 5000', setup)
  expect(text).toContain(
    'c1 was told that c1.1 had committed, because after the pre-commit a 3PC coordinator commits even if acknowledgments are missing. BankA committed its part of c1.1, but BankB aborted',
  )
})

test('a saga that needs a crashed participant is not blamed on a later coordinator crash', async () => {
  const script = '2000 crash BankB; 3500 crash k1; 5000 restart k1; 7000 restart BankB; 12000'
  const text = await accountText('transactions', script, {
    seed: '6303',
    settings: { protocol: 'orchestrated' },
  })
  expect(text).toContain('its saga needed BankB, which was down')
  expect(text).not.toContain('when c1 last retried')
})

test('a timeout names every participant that was out, and not a crash just before the deadline', async () => {
  const script = '2000 sever k1,BankA; 4000 pause BankB; 6000 crash BankB; 6500'
  const text = await accountText('transactions', script, { seed: '1' })
  expect(text).toContain('BankA was unreachable and BankB was paused, so k1 timed out and aborted c2.3')
})

test('a saga step that fails at random is not blamed on the balance', async () => {
  const script = '2000 set stepFails 1; 2500 c1 transfer from=a1 to=a2 amount=1; 5000'
  const text = await accountText('transactions', script, { settings: { protocol: 'orchestrated' } })
  expect(text).toContain('failed at random')
  expect(text).not.toContain('too low')
})

test('a wiped orchestrator names the sagas that it can no longer finish', async () => {
  const setup = { settings: { protocol: 'orchestrated' } }
  const text = await accountText('transactions', '2000 crash BankB; 3500 wipe k1; 5000', setup)
  expect(text).toContain('k1’s log had lost the unfinished sagas c1.2 and c2.2')
})

test.each([
  [
    '1990 crash BankB; 3000 heal',
    'twoPhase',
    ['forgetsPrepared'],
    'forgot its yes vote and its locks for c2.1',
  ],
  [
    '1990 cut BankB; 2300 wipe k1; 4000 heal',
    'twoPhase',
    [],
    'erased the commit decision before BankB learned',
  ],
  ['2900 pause k1; 6000 heal', 'twoPhase', [], 'k1 had been paused. When its prepare request arrived'],
  ['2000 crash BankB', 'orchestrated', [], 'retried the compensation of saga c1.2 at BankB'],
  [
    '2000 crash BankB; 3300 crash BankA; 4000 heal',
    'choreographed',
    ['noOutbox'],
    'no running service had the next event',
  ],
])('"%s" under %s gives its mechanism', async (script, protocol, broken, expected) => {
  const text = await accountText('transactions', `${script}; 8000`, { settings: { protocol }, broken })
  expect(text).toContain(expected)
})
