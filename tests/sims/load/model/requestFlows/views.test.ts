// The account, the picture, request tracing and the capacity limit follow flows.

import { expect, test } from 'vitest'
import { sim } from '../../../../../sims/load/sim.ts'
import { requests } from '../../../../../sims/load/view/requests/requests.ts'
import { stockDocument } from '../../../../../src/document/document.ts'
import { Trace } from '../../../../../src/engine/trace.ts'
import { findKnee } from '../../../../../src/lab/explain/knee.ts'
import { pictureView } from '../../../../../src/lab/run/frame/clusterOf.ts'
import { open, play } from '../../../../lab/explain/account/runs.ts'
import { OWN } from '../../compile/running.ts'
import { designOf, run, SHOP } from './running.ts'

function playDesign(text: string, script: string) {
  const session = open('load')
  session.setDesign(designOf(text))
  return play(session, script)
}

async function tell(text: string, script: string): Promise<string> {
  const { actions } = await playDesign(text, script).account()
  return actions
    .flatMap(({ consequences }) => consequences.map((line) => `${line.text} ${line.mechanism ?? ''}`))
    .join('\n')
}

const LOGGED =
  'api: service; logs: service [service-time=300ms, workers=99]; flow x from users [rate=40/s] { users -> api ~> logs }'
const CAPTURED =
  'db: store [replication=raft]; index: service; flow x from users [rate=40/s] { users -> db.write; db ~> index }'

test('the account names the component that a flow waits for', async () => {
  expect(await tell(SHOP, '1000 crash payments; 3000')).toContain('orders cannot reach payments')
})

test('the picture has the last second of each flow', () => {
  const { flows, traffic } = playDesign(SHOP, '1000 crash payments; 4000').state.frame.flow!
  expect(flows).toMatchObject([
    { name: 'browse', errorRate: 0 },
    { name: 'checkout', errorRate: 1, p99Us: null },
  ])
  expect(flows![0]!.perS / 150).toBeCloseTo(1, 0)
  const marks = traffic!
    .flatMap((sample) => sample.marks)
    .filter(({ kind, to }) => kind !== 'abandoned' && to.startsWith('catalog'))
  expect(new Set(marks.map(({ flow }) => flow))).toEqual(new Set([0]))
  expect(
    playDesign(LOGGED, '500 crash logs; 4000').state.frame.flow!.flows![0]!.droppedPerS / 40,
  ).toBeCloseTo(1, 0)
})

test('seeking back replays change data capture exactly', () => {
  const session = playDesign(CAPTURED, '1000 crash db-1; 6000')
  const { flow } = session.state.frame
  expect(play(session, '9000; 1200; 6000').state.frame.flow).toEqual(flow)
})

test('a traced request shows its asynchronous call, but spends no time in it', () => {
  const trace = new Trace(['users', 'api', 'logs'])
  const { world } = run(LOGGED, 2, [], 1, trace)
  const { request, shares } = requests.report(
    { trace, row: world.row, view: pictureView(world, null) },
    'typical',
  )
  const work = request.spans.filter(({ kind }) => kind === 'works')
  expect(work.map(({ node, untilUs }) => [node, untilUs > request.endedUs])).toEqual([
    ['api', false],
    ['logs', true],
  ])
  expect(shares.map(({ what }) => what).join()).not.toContain('logs')
})

test.each(['users -> slow', 'users -> db.write; db ~> slow'])(
  'the capacity limit keeps the mix of flows: %s',
  (path) => {
    const design =
      designOf(`lb: balancer; db: store; slow: service [capacity=50/s]; logs: service [capacity=5/s]
    flow x from users [rate=75/s] { users -> lb ~> logs }; flow y from users [rate=25/s, keys=10000] { ${path} }`)
    const knee = findKnee([sim], { ...stockDocument(OWN), v: 6, design })!
    expect(knee.saturationPerS).toBeGreaterThan(170)
    expect(knee.saturationPerS).toBeLessThan(230)
  },
)

test.each(['log', 'kafka [brokers=3]'])('the wire from %s to its consumer has traffic', (type) => {
  const text = `k: ${type}; w: service; flow x from users [rate=40/s] { users -> k -> w }`
  const { traffic } = playDesign(text, '8000').state.frame.flow!
  const marks = traffic!.flatMap((sample) => sample.marks).filter(({ to }) => to === 'w')
  expect(marks.length).toBeGreaterThan(5)
  for (const mark of marks) expect(mark).toMatchObject({ kind: 'request', isBatch: true })
})

test('a stored row is not colored as if it were known to be right', () => {
  const text =
    'api: service; db: store; flow x from users [action=buy] { users -> api -> db.increment [by=-1] }'
  const [row] = playDesign(text, '2000').state.frame.flow!.boxes.flatMap(({ stored }) => stored ?? [])
  expect(row).toEqual({ text: expect.stringContaining('stock'), shortText: 'stock:item1' })
})
