// An event log and its read models.

import { expect, labState, press, settled, test } from './page.ts'
import { openStory, stage } from './stories.ts'

test('while a projector is stopped, writes succeed and reads are stale; then it catches up', async ({
  page,
}) => {
  await openStory(page, '#/events/projector-stops', 430)
  const behind = async () =>
    (await labState(page)).frame.metrics.find(({ title }) => title === 'r1 lag (events)')
  expect((await behind())?.amount).toBe(1)
  await expect(stage(page).getByText('100, stale').first()).toBeVisible()

  await press(page, 'End')
  await settled(page)
  expect((await behind())?.amount).toBe(0)
  const { frame } = await labState(page)
  expect(frame.promises.every(({ broken }) => broken === null)).toBe(true)
})

test('a crash loses an event if the offset is committed first, but not if it is committed with the result', async ({
  page,
}) => {
  for (const [story, lost] of [
    ['offset-first', 1],
    ['one-record', 0],
  ] as const) {
    await openStory(page, `#/events/${story}`)
    await press(page, 'End')
    await settled(page)
    const { frame } = await labState(page)
    const metric = frame.metrics.find(({ title }) => title === 'events lost by read models')
    expect([story, metric?.amount]).toEqual([story, lost])
  }
})
