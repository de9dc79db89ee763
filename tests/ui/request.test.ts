// One request as bars: they stand at their times, and what is done for nobody is told apart.

import { describe, expect, it } from 'vitest'
import type { RequestPicture, RequestStop } from '../../src/kit/pictures/requestPicture.ts'
import { requestGeometry, requestSummaryText } from '../../src/ui/figures/request/request.ts'
import { SIZES } from '../../src/ui/figures/shared/sizes.ts'

const MS = 1000

function stop(node: string, more: Partial<RequestStop> = {}): RequestStop {
  return {
    node,
    way: { fromUs: 0, untilUs: 0 },
    waits: null,
    works: null,
    goneUs: null,
    refusal: null,
    ...more,
  }
}

/** The first try waits for 300 ms and is served when its user has long asked again. */
const GAVE_UP: RequestPicture = {
  number: 7,
  users: 'users',
  wantedUs: 0,
  endedUs: 200 * MS,
  failure: 'the call timed out',
  tries: [
    {
      number: 1,
      sentUs: 0,
      stops: [
        stop('lb'),
        stop('db', {
          waits: { fromUs: 0, untilUs: 250 * MS },
          works: { fromUs: 250 * MS, untilUs: 260 * MS },
          goneUs: 100 * MS,
        }),
      ],
    },
    {
      number: 2,
      sentUs: 110 * MS,
      stops: [stop('db', { refusal: 'the queue is full' }), stop('db', { refusal: 'the queue is full' })],
    },
  ],
}

const drawn = (request: RequestPicture, nowUs = 1000 * MS) => requestGeometry(request, nowUs, 400, SIZES)

describe('bars', () => {
  it('stand at their times, and a wait is cut where the user has gone', () => {
    const { user, tries } = drawn(GAVE_UP)
    const pxPerMs = user.w / 200
    const [first] = tries
    expect(first!.rows.map(({ name }) => name)).toEqual(['db'])
    const bars = first!.rows[0]!.bars.map(({ style, x, w }) => [
      style,
      Math.round(x / pxPerMs),
      Math.round(w / pxPerMs),
    ])
    expect(bars).toEqual([
      ['waits', 0, 100],
      ['late', 100, 150],
      ['works', 250, 10],
    ])
    expect(first!.rows[0]!.says?.text).toBe('10 ms')
  })

  it('of calls that end alike there is one row', () => {
    const [, second] = drawn(GAVE_UP).tries
    expect(second!.title).toBe('attempt 2, 10 ms later')
    expect(second!.rows.map(({ says }) => says?.text)).toEqual(['2 times: the queue is full'])
  })

  it('stay inside the figure, however much there is', () => {
    const many = Array.from({ length: 40 }, (_, i) =>
      stop(`box${i}`, { works: { fromUs: 0, untilUs: 900 * MS } }),
    )
    const picture = { ...GAVE_UP, tries: [{ number: 1, sentUs: 0, stops: many }] }
    const { tries, width, leftOut } = drawn(picture)
    for (const { bars } of tries[0]!.rows)
      for (const { x, w } of bars) expect(x + w).toBeLessThanOrEqual(width)
    expect(tries[0]!.rows.length + leftOut).toBe(40)
  })

  it('grow while the request is on its way', () => {
    const open = {
      ...GAVE_UP,
      endedUs: null,
      failure: null,
      tries: [{ number: 1, sentUs: 0, stops: [stop('db', { waits: { fromUs: 0, untilUs: null } })] }],
    }
    const { user, tries } = drawn(open, 50 * MS)
    expect(user.isOver).toBe(false)
    expect(tries[0]!.rows[0]!.bars).toMatchObject([{ style: 'waits', w: user.w }])
  })
})

it('what became of it is told in words', () => {
  expect(requestSummaryText(GAVE_UP, 0)).toBe(
    'The request failed after 200 ms: the call timed out. db wasted 10 ms on abandoned work.',
  )
  expect(requestSummaryText({ ...GAVE_UP, failure: null, tries: [] }, 0)).toBe(
    'The request succeeded after 200 ms.',
  )
  expect(requestSummaryText({ ...GAVE_UP, endedUs: null, tries: [] }, 5 * MS)).toBe(
    'The request has been pending for 5 ms.',
  )
})
