// One request is followed through the boxes: on links of 1 ms and with work that always takes equally long, every time is known.

import { describe, expect, it } from 'vitest'
import { requests } from '../../../sims/load/requests/requests.ts'
import { nodesFromLine } from '../../../src/design/legacy/grammar1/nodes.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import { Trace } from '../../../src/engine/trace.ts'
import type { RequestQueryContext, TimeInterval } from '../../../src/kit/pictures/requestPicture.ts'
import { pictureView } from '../../../src/lab/run/frame/clusterOf.ts'
import { running, S } from './running.ts'

const MS = 1000
const LINE =
  'users(1/s, evenly, 100ms timeout) -> api(1 worker, 10ms, always the same) -> db(1 worker, 20ms, always the same)'
const ASK: Command = { kind: 'tell', node: 'users', order: { name: 'ask' } }

/** The run that far; it is recorded farther, as in the lab. */
function at(
  second: number,
  line: string,
  deeds: readonly (readonly [number, Command])[] = [],
): RequestQueryContext {
  const settings = { latencyMinUs: MS, latencyMaxUs: MS }
  const trace = new Trace(nodesFromLine(line).map(({ id }) => id))
  running(line, { settings, do: deeds, trace }).advanceTo(second * S + 10 * S)
  const world = running(line, { settings, do: deeds })
  world.advanceTo(second * S)
  return { trace, row: trace.rowAt(second * S), view: pictureView(world, null) }
}

/** In ms from when the request was wanted. */
function told(look: RequestQueryContext, which: Parameters<typeof requests.report>[1]) {
  const { request } = requests.report(look, which)
  const ms = (us: number | null) => (us === null ? null : (us - request!.wantedUs) / MS)
  const both = (stretch: TimeInterval | null) => stretch && [ms(stretch.fromUs), ms(stretch.untilUs)]
  return {
    number: request?.number,
    ended: request && ms(request.endedUs),
    failure: request?.failure,
    tries: request?.tries.map(({ stops }) =>
      stops.map(({ node, waits, works, goneUs, refusal }) => ({
        node,
        waits: both(waits),
        works: both(works),
        gone: ms(goneUs),
        refusal,
      })),
    ),
  }
}

const calm = { waits: null, gone: null, refusal: null }

describe('one request', () => {
  it('is worked on by one box after the other', () => {
    expect(told(at(1.5, LINE), 'typical')).toEqual({
      number: 1,
      ended: 34,
      failure: null,
      tries: [
        [
          { ...calm, node: 'api', works: [1, 11] },
          { ...calm, node: 'db', works: [12, 32] },
        ],
      ],
    })
  })

  it('waits while another is worked on', () => {
    const look = at(2.5, LINE, [[2, ASK]])
    expect(told(look, 'slowest').tries).toEqual([
      [
        { ...calm, node: 'api', waits: [1, 11], works: [11, 21] },
        { ...calm, node: 'db', waits: [22, 32], works: [32, 52] },
      ],
    ])
    const { shares } = requests.report(look, 'typical')
    // 34 and 54 ms: 8 on the way, 20 processing at api, 40 at db, 20 waiting.
    expect(Object.fromEntries(shares.map(({ what, share }) => [what, Math.round(share * 88)]))).toEqual({
      'processing at db': 40,
      'processing at api': 20,
      'queued at api': 10,
      'queued at db': 10,
      'in the network': 8,
    })
  })

  it('is known as far as it has come', () => {
    expect(told(at(1.0155, LINE), 'next')).toMatchObject({
      number: 1,
      ended: null,
      tries: [
        [
          { node: 'api', works: [1, 11] },
          { node: 'db', works: [12, null] },
        ],
      ],
    })
  })

  it('is served for nobody when the user has gone', () => {
    const line =
      'users(1/s, evenly) -> db(1 worker, 20ms, always the same, 100ms timeout, 2 tries, backoff 10ms, no jitter)'
    const paused: readonly (readonly [number, Command])[] = [
      [1.5, { kind: 'pause', node: 'db' }],
      [2.3, { kind: 'resume', node: 'db' }],
    ]
    const { tries, ended, failure } = told(at(2.9, line, paused), 'slowest')
    expect([ended, failure]).toEqual([210, 'the call timed out'])
    expect(tries).toMatchObject([
      [{ node: 'db', waits: [1, 300], works: [300, 320], gone: 100 }],
      [{ node: 'db', waits: [111, 320], works: [320, 340], gone: 210 }],
    ])
    const { shares } = requests.report(at(2.9, line, paused), 'typical')
    expect(shares.map(({ what }) => what)).toEqual(['queued at db', 'between attempts', 'in the network'])
  })

  it('is turned away where there is no place', () => {
    const line = 'users(1/s, evenly) -> db(1 worker, 20ms, always the same, 0 places)'
    const look = at(2.5, line, [[2, ASK]])
    expect(told(look, 'refused')).toMatchObject({
      ended: 2,
      failure: 'the queue is full',
      tries: [[{ node: 'db', works: null, refusal: 'the queue is full' }]],
    })
    expect(told(look, 'typical').failure).toBeNull()
  })

  it('can be asked for by its number, and is not there before it was wanted', () => {
    expect(told(at(4.5, LINE), 2)).toMatchObject({ number: 2, ended: 34 })
    expect(requests.report(at(4.5, LINE), 5).request).toBeNull()
    expect(requests.report(at(0.5, LINE), 'typical')).toEqual({ request: null, shares: [] })
  })
})

describe('why so slow', () => {
  it('says where the slowest spent their time, if they were slower than the goal', () => {
    const slow = 'users(1/s, evenly, 10s timeout) -> db(1 worker, 500ms, always the same)'
    const question = requests.whySlow(at(3.1, slow, [[2, ASK]]))
    expect(question?.answer.say).toBe('The slowest 1% of recent requests spent 500 of 1,002 ms queued at db')
    expect(requests.whySlow(at(2.5, LINE))).toBeNull()
  })
})
