// Checks the mechanisms that "What happened" reports for SWIM.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText, explained } from '../accountText.ts'

const run = (script: string, settings = {}) =>
  explained(play(open('gossip', { seed: '1', settings }), script))

test('a false positive says why the member did not answer, and when the client stopped and resumed using it', async () => {
  const text = await run('2000 pause n3; 8000 resume n3; 13000')
  expect(text).toContain('n3 was paused and could not answer probes')
  expect(text).toMatch(/c\d refreshed its list from n\d and stopped using n3/)
  expect(text).toMatch(/c1 refreshed its list from n\d and added n3 back/)
})

test('a long cache is reported as the reason why a dead instance is still used', async () => {
  expect(await run('2000 crash n2; 7000', { cacheTtlUs: 10_000_000 })).toContain('n2 in its cached list')
})

test('a split that outlasts the heal is reported', async () => {
  const text = await run('2000 cut n4,n5; 12000 heal; 14000', { syncEveryUs: 60_000_000 })
  expect(text).toContain('split from n1, n2 and n3, because only a full sync contacts a dead member')
  expect(text).toContain('list still omitted n4 and n5')
})

test('a long cache is reported as the reason why a restarted instance is not used', async () => {
  const text = await run('2000 crash n2; 13000 restart n2; 17000', { cacheTtlUs: 10_000_000 })
  expect(text).toMatch(/cached list ha[sd] not expired yet, so it still omit(s|ted) n2/)
})

test('a client that drops a running instance names the member that misled it', async () => {
  expect(await run('2000 cut n4; 8000')).toMatch(/stopped using n4, which n\d wrongly listed as dead/)
})

test('a false positive names a partition that healed before the suspicion timed out', async () => {
  const texts: string[] = []
  for (const healMs of [3900, 4300, 4700, 5100]) texts.push(await run(`2000 cut n4,n5; ${healMs} heal; 7000`))
  expect(texts.join('\n')).toMatch(/dead because a cut link blocked n\d’s probes of n\d/)
  expect(texts.join('\n')).not.toContain('a probe got no ack in time')
})

test('a request to a crashed instance says why the client still listed it', async () => {
  const text = await run('2000 crash n2; 9000', { suspicionUs: 5_000_000 })
  expect(text).toContain('n2 was still on c1’s list, because no running member listed it as dead yet')
  expect(text).toContain('c2 had fetched at 1,644 ms and cached since. A fresh list would also have had n2')
})

test('a reply that is slower than the timeout is not blamed on the lookup before it', async () => {
  const text = await run('2000 lag n3,c1 700; 8000')
  expect(text).toContain('c2’s request got no reply from n3 (timed out on a slow link)')
  expect(text).not.toContain('first spent a round trip')
})

test('a long cache is reported when it holds a paused instance that was declared dead', async () => {
  expect(await run('2000 pause n2; 7000', { cacheTtlUs: 10_000_000 })).toContain('n2 in its cached list')
})

test('a crash that false acks conceal is reported', async () => {
  const session = open('gossip', { seed: '1' })
  session.setAtStart({ broken: ['acksForTarget'] })
  expect(await explained(play(session, '2000 crash n2; 7000'))).toContain('n2 as alive: helpers ack')
})

test('a death that rests on outdated gossip says so', async () => {
  const session = open('gossip/sandbox', { seed: '3315' })
  session.setAtStart({ broken: ['lastUpdateWins'] })
  play(session, '1910').injectAll(null, [
    { kind: 'reorder', links: 'all', probability: 0.3, extraUs: 50_000 },
  ])
  const text = await explained(play(session, '2110 crash n4; 5510 restart n4; 10400'))
  expect(text).toContain('based on outdated gossip that n4 had already refuted')
})

test('a member whose refutation reaches nobody has not rejoined', async () => {
  const session = open('gossip/sandbox', { seed: '2337' })
  const links = ['n1', 'n2', 'n4', 'n5'].map((to) => ['n3', to] as const)
  play(session, '2150').injectAll(null, [{ kind: 'cut', name: 'n3 is mute', links }])
  const text = await explained(play(session, '6000'))
  expect(text).toContain('n3 tried to refute an accusation, but could not send to any other member')
  expect(text).not.toMatch(/n3 (rejoined|refuted)/)
})

test('a false positive names the probe that started the suspicion, not a later one', async () => {
  const text = await explained(play(open('gossip', { seed: '2010' }), '2190 cut n1,n2; 6000'))
  expect(text).toContain('n4 declared n1 dead because a cut link blocked n4’s probes of n1')
})

test('a refutation is blamed only for deaths that follow it, and is told once', async () => {
  const session = open('gossip/sandbox', { seed: '1110' })
  session.setAtStart({ broken: ['keepsIncarnation'] })
  const text = await explained(play(session, '2500 pause n3; 6500 resume n3; 8000 loss 0.2; 15000'))
  expect(text).toContain('n3 was paused and could not answer probes, and no refutation reached')
  expect(text).toMatch(/n5 tried to refute.*n1, n2 and n4 tried to refute/s)
  expect(text).toContain('listed as dead by another, and none')
})

test('a death after a heal has a cause and a recovery', async () => {
  const session = open('gossip/sandbox', { seed: '1108', settings: { cacheTtlUs: 10_000_000 } })
  expect(await explained(play(session, '2500 crash n2; 4000 cut n4,n5; 10000 heal; 16000'))).toMatch(
    /n4 dead, based on outdated gossip.*listed each other as alive again/s,
  )
})

test('repeated deaths under one fault are reported as flapping', async () => {
  expect(await run('2000 sever n1,n2; 12000', { suspicionUs: 0, indirectProbes: 0 })).toContain(
    'flapped between dead and alive',
  )
})

test('a flapping member is seen to rejoin again', async () => {
  const session = open('gossip/sandbox', { seed: '2109', settings: { suspicionUs: 0, indirectProbes: 0 } })
  expect(await explained(play(session, '2500 sever n1,n3; 9000'))).toContain('n1 rejoined after another')
})

test('a crash does not change how the deaths across a partition are reported', async () => {
  const text = await run('2500 cut n1,n2; 4000 crash n5; 9000')
  expect(text).toMatch(/listed as dead by at least one member on n\d’s side/)
  expect(text).toMatch(/n[34] declared n5 dead/)
})

test('a member that resumes does not detect a known crash again', async () => {
  const text = await run('2500 crash n3; 2600 pause n4; 8000 resume n4; 12000')
  expect(text).not.toContain('n4 declared n3 dead')
})

test('a link that is fast enough for probes is not blamed for false positives', async () => {
  const text = await run('2000 lag n1,n2 40; 2500 loss 0.4; 6000', { suspicionUs: 0 })
  expect(text).toContain('while the network was dropping messages')
  expect(text).not.toMatch(/slow link|link was slow/)
})

test('a member that is declared dead a second time is reported again', async () => {
  const text = await accountText('gossip', '2000 loss 0.2; 4000 slow n4 400; 14000', { seed: '5110' })
  expect(text).toMatch(/declared n4 dead.*n4 rejoined.*declared n4 dead again/s)
})

test('a heal says that the false positives had already been corrected', async () => {
  expect(await accountText('gossip', '2000 loss 0.4; 3000 slow n2 70; 8000 heal; 10000')).toContain(
    'no running member was still listed as dead',
  )
})
