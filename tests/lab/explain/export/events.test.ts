// Events as JSON Lines say what the trace says, and what the feed says of it.

import assert from 'node:assert/strict'
import { describe, expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { exportRun } from '../../../../src/lab/explain/export/exportRun.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { testRuns } from './runs.ts'

const linesOf = (text: string) =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))

describe.each(testRuns())('%s', (_name, make) => {
  const { recorded, trace } = make()
  const { sim } = recorded.narrated

  test('is one object an event, with the message as one line', () => {
    const events = linesOf(exportRun(recorded, 'jsonl').text)
    expect(events).toHaveLength(trace.rows)
    events.forEach((event, row) => {
      const id = trace.message(row)
      const message = id < 0 ? null : trace.messageAt(id)
      assert.deepEqual([event.row, event.atUs, event.kind], [row, trace.atUs(row), trace.kind(row)])
      assert.equal(event.cause, trace.cause(row) < 0 ? null : trace.cause(row))
      assert.equal(event.message?.line ?? null, message === null ? null : sim.describe(message.message))
      assert.equal(event.message?.fate ?? null, message?.fate ?? null)
      assert.deepEqual(
        event.notes,
        trace.notes(row).map(({ node, code, params }) => ({ node: node || null, code, params })),
      )
      assert.match(event.sentence, /\S/)
    })
  })
})

test('its sentences are those of the feed', async () => {
  const lab = createLocalLab(SIMS)
  const { run } = await lab.open('raft/leader-dies')
  const { name, text } = await lab.export('jsonl')
  const feed = await lab.feed(0, run.rows)
  expect(name).toBe('raft-leader-dies.events.jsonl')
  expect(linesOf(text).map(({ sentence }) => sentence)).toEqual(feed.map((line) => line.text))
})
