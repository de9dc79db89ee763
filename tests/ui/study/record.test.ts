// The study record merges without loss, and keeps what it can of a damaged one.

import { expect, test } from 'vitest'
import { parseReviewAddress } from '../../../src/ui/features/review/parseAddress.ts'
import { questionLink } from '../../../src/ui/state/study/address.ts'
import { getToday, toDate } from '../../../src/ui/state/study/days.ts'
import { EMPTY_STUDY, mergeStudy, readStudy, writeStudy } from '../../../src/ui/state/study/record.ts'

const plan = {
  startDate: '2027-03-01',
  interviewDate: null,
  minutesPerDay: 30,
  hasPlacement: true,
  changedAtMs: 5,
}
const answer = (seed, atMs, isCorrect = true) => ({
  ...{ kind: 'question', id: 'quorum/availability', v: 1, seed, isCorrect, isPlacement: false },
  ...{ date: '2027-03-01', atMs },
})

test('two records merge by union, in either order, with the later plan and the first answer to each question', () => {
  const a = { plan, log: [answer('1', 1, false), answer('3', 3)] }
  const b = { plan: { ...plan, minutesPerDay: 60, changedAtMs: 9 }, log: [answer('2', 2), answer('1', 4)] }
  const merged = { plan: b.plan, log: [a.log[0], b.log[0], a.log[1]] }
  for (const study of [
    mergeStudy(a, b),
    mergeStudy(b, a),
    mergeStudy(merged, merged),
    mergeStudy(merged, EMPTY_STUDY),
  ])
    expect(study).toEqual(merged)
})

test('a record reads back whole', () => {
  const study = { plan, log: [answer('1', 1)] }
  expect(readStudy(JSON.parse(JSON.stringify(writeStudy(study))))).toEqual({ study, isDamaged: false })
})

test.each([null, 7, {}, { version: 2, plan: null, log: [] }, { version: 1, plan: null, log: 'x' }])(
  '%j is damaged',
  (value) => {
    expect(readStudy(value)).toEqual({ study: EMPTY_STUDY, isDamaged: true })
  },
)

test('the valid parts of a damaged record are kept', () => {
  const good = answer('1', 1)
  const log = [null, good, { ...good, date: 'Tuesday' }]
  expect(readStudy({ version: 1, plan, log })).toEqual({ study: { plan, log: [good] }, isDamaged: true })
  const study = { plan: null, log: [good] }
  expect(readStudy({ version: 1, plan: { ...plan, minutesPerDay: 0 }, log: [good] })).toEqual({
    study,
    isDamaged: true,
  })
})

test('a day is the date on the user’s own clock', () => {
  for (const hour of [0, 23]) expect(toDate(getToday(new Date(2027, 2, 14, hour, 30)))).toBe('2027-03-14')
})

test('a question’s link reads back, whatever its seed', () => {
  const link = questionLink({ family: 'quorum/availability', seed: 'a&b=ü?', version: 1 })
  const round = { kind: 'topic', family: 'quorum/availability' }
  expect(parseReviewAddress(link.replace('#/review', '')).value).toEqual({
    round,
    seed: 'a&b=ü?',
    version: '1',
  })
})

test.each([
  ['/quorum/availabilty', /quorum\/availability/],
  ['/quorum/availability?sed=1', /sed/],
  ['/quorum/availability?seed=1&seed=2', /one seed/],
  ['/quorum/availability?seed=', /1 to 100/],
  ['/mixed?seed=1', /seed/],
  ['/lesson/nothing', /Unknown/],
])('%s is refused with its cause', (path, cause) => {
  expect(parseReviewAddress(path).error).toMatch(cause)
})
