// One request is followed through the boxes: on links of 1 ms and with work that always takes equally long, every time is known.

import { describe, expect, it } from 'vitest'
import { requests } from '../../../../sims/load/view/requests/requests.ts'
import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import { Trace } from '../../../../src/engine/trace.ts'
import type { RequestQueryContext } from '../../../../src/kit/pictures/requestPicture.ts'
import { pictureView } from '../../../../src/lab/run/frame/clusterOf.ts'
import { running, S } from '../running.ts'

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

/** The spans at the components, in ms from when the request was sent. */
function told(context: RequestQueryContext, which: Parameters<typeof requests.report>[1]) {
  const request = requests.report(context, which).request!
  const ms = (us: number) => Math.round(us - request.fromUs) / MS
  return {
    id: request.id,
    ended: request.endedUs && ms(request.endedUs),
    failure: request.isHarmed ? request.result : null,
    spans: request.spans
      .filter(({ kind }) => kind !== 'attempt')
      .map(({ node, kind, fromUs, untilUs }) => `${node} ${kind} ${ms(fromUs)}-${ms(untilUs)}`),
  }
}

describe('one request', () => {
  it('is processed by one component after the other', () => {
    expect(told(at(1.5, LINE), 'typical')).toEqual({
      id: 1,
      ended: 34,
      failure: null,
      spans: ['api works 1-11', 'db works 12-32'],
    })
  })

  it('waits while another is processed', () => {
    const context = at(2.5, LINE, [[2, ASK]])
    expect(told(context, 'slowest').spans).toEqual([
      'api waits 1-11',
      'api works 11-21',
      'db waits 22-32',
      'db works 32-52',
    ])
    const { shares } = requests.report(context, 'typical')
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
      id: 1,
      ended: null,
      spans: ['api works 1-11', 'db works 12-15.5'],
    })
  })

  it('is processed in vain once the user has given up', () => {
    const line =
      'users(1/s, evenly) -> db(1 worker, 20ms, always the same, 100ms timeout, 2 tries, backoff 10ms, no jitter)'
    const paused: readonly (readonly [number, Command])[] = [
      [1.5, { kind: 'pause', node: 'db' }],
      [2.3, { kind: 'resume', node: 'db' }],
    ]
    const { spans, ended, failure } = told(at(2.9, line, paused), 'slowest')
    expect([ended, failure]).toEqual([210, 'the call timed out'])
    expect(spans).toEqual([
      'db waits 1-100',
      'db abandoned 100-300',
      'db works 300-320',
      'db waits 111-210',
      'db abandoned 210-320',
      'db works 320-340',
    ])
    const { shares } = requests.report(at(2.9, line, paused), 'typical')
    expect(shares.map(({ what }) => what)).toEqual(['queued at db', 'between attempts', 'in the network'])
  })

  it('is rejected by a full queue, and is then the worst of its period', () => {
    const context = at(2.5, 'users(1/s, evenly) -> db(1 worker, 20ms, always the same, 0 places)', [[2, ASK]])
    const refused = told(context, 'refused')
    expect(refused).toMatchObject({ ended: 2, failure: 'the queue is full', spans: ['db refused 1-1'] })
    expect(told(context, { client: 'users', fromUs: 2 * S, untilUs: 2.5 * S })).toEqual(refused)
    expect(told(context, 'typical').failure).toBeNull()
  })

  it('shows where its call was lost', () => {
    const context = at(2.5, LINE, [[1.5, { kind: 'crash', node: 'db' }]])
    expect(told(context, { id: 2, atUs: 2 * S }).spans).toContain('db lost 11-12')
  })

  it('can be selected by its number, but not before it was sent', () => {
    expect(told(at(4.5, LINE), { id: 2, atUs: 4 * S })).toMatchObject({ id: 2, ended: 34 })
    expect(requests.report(at(4.5, LINE), { id: 5, atUs: 9 * S }).request).toBeNull()
    expect(requests.report(at(0.5, LINE), 'typical')).toMatchObject({ request: null, shares: [] })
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
