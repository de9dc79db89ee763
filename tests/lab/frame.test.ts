// What a frame shows of one moment: flights, crosses, walls, lanes, numbers, and that it is made quickly.
import { describe, expect, test } from 'vitest'
import { between, bridge, cutInboundLinks, majoritiesRing } from '../../src/kit/chaos/partitions.ts'
import { metricText } from '../../src/kit/metrics/metric.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { wallOf } from '../../src/lab/run/frame/walls.ts'
import { createDefaultSession } from '../../src/lab/session/defaultSession.ts'
import { ping, pingSim } from './pingSim.ts'

const open = (scenario = ping) => createDefaultSession([pingSim], { sim: pingSim, scenario })
type Opened = ReturnType<typeof open>

/** The row of the first line of the feed with these words. */
function rowOf(session: Opened, words: string): number {
  const line = session.feed(0, session.state.frame.rows).find(({ text }) => text.includes(words))
  if (line === undefined) throw new Error(`nothing says "${words}"`)
  return line.row
}

describe('messages', () => {
  test('on their way carry their times, their mark and one line', () => {
    const session = open()
    session.seek({ row: rowOf(session, 'beat timer') })
    const [flight] = session.state.frame.cluster.flights
    expect(flight).toMatchObject({
      ref: { from: 'n1', to: 'n2', nth: 0 },
      mark: 'heartbeat',
      label: 'Ping',
      line: 'n1→n2 Ping n=1',
      isHeld: false,
      lost: null,
    })
    expect(flight!.arrivesUs).toBeGreaterThan(flight!.sentUs)
  })

  test('that a wall stopped leave a cross with the reason, and it does not stay for ever', () => {
    const session = open()
    const row = rowOf(session, 'lost in the partition')
    session.seek({ row })
    const { frame } = session.state
    expect(frame.now?.text).toBe('Ping from n1 to n3 is lost in the partition')
    const crosses = frame.cluster.flights.filter(({ lost }) => lost !== null && lost.atUs <= frame.atUs)
    expect(crosses.map(({ lost }) => lost)).toEqual([
      { atUs: frame.rowAtUs, reason: 'lost in the partition' },
    ])
    session.seek({ us: frame.atUs + 16_000 })
    const later = session.state.frame.cluster.flights.filter(({ lost }) => lost?.atUs === frame.rowAtUs)
    expect(later).toEqual([])
  })

  test('that a person dropped, and a person’s loss, say so', () => {
    const session = open()
    session.seek({ row: rowOf(session, 'beat timer') })
    const { ref } = session.state.frame.cluster.flights[0]!
    session.inject({ kind: 'message', act: 'drop', message: ref })
    expect(session.state.lastAction).toBe('Drop a message from n1 to n2')
    const reasons = session.state.frame.cluster.flights.map(({ lost }) => lost?.reason)
    expect(reasons).toContain('you dropped it')
    session.inject({ kind: 'loss', links: 'all', probability: 1 })
    const line = session.feed(0, session.state.frame.rows).find(({ kind }) => kind === 'lost')
    expect(line?.text).toMatch(/is lost in the network \(loss 100%\)$/)
  })
})

describe('walls', () => {
  const five = ['n1', 'n2', 'n3', 'n4', 'n5']
  test.each([
    ['two sides', between(['n1'], ['n2', 'n3']), [['n1'], ['n2', 'n3']], false],
    [
      'a bridge',
      bridge('n3', five).links,
      [
        ['n1', 'n2'],
        ['n4', 'n5'],
      ],
      false,
    ],
    ['one way', cutInboundLinks('n1', five).links, [['n2', 'n3', 'n4', 'n5'], ['n1']], true],
    [
      'clients on both sides, who do not talk to each other',
      between(['n1', 'c1'], ['n2', 'c2']).filter(
        (link) => link.join() !== 'c1,c2' && link.join() !== 'c2,c1',
      ),
      [
        ['n1', 'c1'],
        ['n2', 'c2'],
      ],
      false,
    ],
    [
      'clients on both sides, named all the same',
      between(['n1', 'c1'], ['n2', 'c2']),
      [
        ['n1', 'c1'],
        ['n2', 'c2'],
      ],
      false,
    ],
    ['no wall at all', majoritiesRing(five).links, [[], []], false],
  ] as const)('%s', (_name, links, sides, isOneWay) => {
    expect(wallOf('f', { kind: 'cut', name: 'x', links }, (id) => id.startsWith('c'))).toMatchObject({
      sides,
      isOneWay,
    })
  })

  test('and the links they stop', () => {
    const session = open()
    session.seek({ us: 200_000 })
    const { links, walls } = session.state.frame.cluster
    expect(walls).toHaveLength(1)
    expect(links.find(({ a, b }) => a === 'n1' && b === 'n3')?.cut).toBe('both')
    expect(links.find(({ a, b }) => a === 'n1' && b === 'n2')?.cut).toBe('none')
    session.inject({ kind: 'cut', name: 'one way', links: [['n2', 'n1']] })
    session.inject({ kind: 'latency', links: [['n1', 'n2']], latency: { kind: 'constant', us: 50_000 } })
    const disturbed = session.state.frame.cluster.links.find(({ a, b }) => a === 'n1' && b === 'n2')
    expect(disturbed).toEqual({ a: 'n1', b: 'n2', cut: 'back', disturbed: 'latency 50 ms' })
  })
})

describe('over time', () => {
  test('lanes end at the playhead and change with crashes and restarts', () => {
    const session = open()
    session.seek({ us: 200_000 })
    session.inject({ kind: 'crash', node: 'n1' })
    session.seek({ us: 250_000 })
    session.inject({ kind: 'restart', node: 'n1' })
    const lanes = () =>
      session.state.frame.lanes
        .filter(({ node }) => node === 'n1')
        .map(({ style, hue, untilUs }) => [style, hue, untilUs])
    expect(lanes()).toEqual([
      ['leads', 1, 200_000],
      ['down', null, 250_000],
      ['leads', 2, null],
    ])
    session.seek({ us: 220_000 })
    expect(lanes().at(-1)).toEqual(['down', null, null])
    expect(session.state.run.bands.map(({ label, fromUs }) => [label, fromUs])).toEqual([
      ['n1 leads', 0],
      ['n1 leads', 250_000],
    ])
  })

  test('numbers are those of the moment', () => {
    const session = open()
    const metric = (title: string) =>
      metricText(session.state.frame.metrics.find((each) => each.title === title)!)
    session.seek({ us: 40_000 })
    expect([metric('writes answered'), metric('slowest write')]).toEqual(['0 of 0', 'none yet'])
    session.seek({ us: 100_000 })
    expect(metric('writes answered')).toBe('1 of 1')
    session.seek({ us: 400_000 })
    session.inject({ kind: 'crash', node: 'n1' })
    session.seek({ us: 500_000 })
    expect(metric('no working leader')).toBe('100 ms')
  })

  test('what was true is known from the moment it became so', () => {
    const session = open()
    const row = rowOf(session, 'n1 stores 1')
    session.seek({ row })
    expect(session.state.frame.truth).toEqual([
      { key: 'x', text: '1 items', fromUs: session.state.frame.rowAtUs },
    ])
    session.seek({ row: row - 1 })
    expect(session.state.frame.truth).toEqual([])
  })
})

test('a fault says what it touched, that it touched nothing, or that it has not yet', () => {
  const session = open()
  session.seek({ us: 200_000 })
  const effects = () => session.state.frame.faults.map(({ title, effect }) => `${title}: ${effect}`)
  session.inject({ kind: 'cut', name: 'n2 and c1 apart', links: [['n2', 'c1']] })
  session.inject({ kind: 'cut', name: 'n2 mute', links: [['n2', 'n1']] })
  expect(effects().slice(1)).toEqual(['n2 and c1 apart: no effect on this run', 'n2 mute: no effect yet'])
  session.seek({ us: 900_000 })
  expect(effects().at(-1)).toMatch(/^n2 mute: \d+ messages lost$/)
})

test('the menu offers what can be done now', () => {
  const session = open()
  session.seek({ us: 60_000 })
  const ids = (node: string | null) => session.menu(node).map(({ id }) => id)
  expect(ids('c1')).toEqual(expect.arrayContaining(['write', 'crash', 'pause', 'isolate']))
  expect(ids('c1')).not.toContain('alone')
  expect(ids('n1')).toEqual(
    expect.arrayContaining(['crash', 'crash-disk', 'pause', 'slow', 'isolate', 'alone', 'deaf']),
  )
  expect(ids(null)).toEqual(expect.arrayContaining(['write-c1', 'cut-halves', 'cut-leader-alone', 'loss']))
  expect(ids(null)).not.toContain('heal-all')
  expect(ids('n9')).toEqual([])
  session.inject({ kind: 'crash', node: 'n1' })
  expect(ids('n1')).toContain('restart')
  expect(ids(null)).toEqual(expect.arrayContaining(['heal-all']))
  expect(ids(null)).not.toContain('cut-leader-alone')
})

test('the menu does not offer again what is so already, and offers to end it', () => {
  const session = open()
  session.seek({ us: 60_000 })
  const ids = (node: string | null) => session.menu(node).map(({ id }) => id)
  for (const id of ['isolate', 'deaf', 'slow', 'lying-disk']) {
    const { command } = session.menu('n2').find((item) => item.id === id)!
    session.inject(command)
    expect(ids('n2')).not.toContain(id)
    const healed = session.menu('n2').findLast((item) => item.id.startsWith('heal-'))!
    session.inject(healed.command)
    expect(ids('n2')).toContain(id)
  }
  expect(ids(null)).toContain('loss')
  session.inject(session.menu(null).find(({ id }) => id === 'loss')!.command)
  expect(ids(null)).not.toContain('loss')
})

test('every item of every menu can be done', () => {
  for (const node of [null, 'n1', 'n2', 'c1']) {
    const count = open().menu(node).length
    for (let i = 0; i < count; i++) {
      const session = open()
      session.seek({ us: 60_000 })
      const item = session.menu(node)[i]!
      session.inject(item.command)
      expect([item.id, session.state.trouble]).toEqual([item.id, null])
    }
  }
})

test('what cannot be computed is told and taken back', async () => {
  const server = {
    ...pingSim.processes.server!,
    onOrder: () => {
      throw new Error('out of order')
    },
  }
  const lab = createLocalLab([{ ...pingSim, processes: { ...pingSim.processes, server } }])
  await lab.open('ping/pings')
  const before = await lab.seek({ us: 60_000 })
  const after = await lab.inject({ kind: 'tell', node: 'n1', order: { name: 'break' } })
  expect(after.trouble?.sentence).toBe('Inject cannot be computed: out of order.')
  expect([after.canUndo, after.frame.fingerprint]).toEqual([false, before.frame.fingerprint])
  expect((await lab.seek({ us: 500_000 })).frame.atUs).toBe(500_000)
})
