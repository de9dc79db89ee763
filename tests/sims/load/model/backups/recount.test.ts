// RPO, RTO, lost writes and row counts agree with a recount that reads only the trace's messages and notes.

import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import type { LoadMessage } from '../../../../../sims/load/model/requests/messages.ts'
import type { Trace } from '../../../../../src/engine/trace.ts'
import { IS_NIGHTLY } from '../../../../effort.ts'
import { stopAt } from '../requestFlows/running.ts'
import { MODES, runSteps, type Step, shop } from './running.ts'

const shardOf = (node: string) => node.replace(/-\d$/, '')

function drawRun(seed: number) {
  const random = seedrandom(`backups ${seed}`)
  const pick = <T>(...values: T[]) => values[Math.floor(random() * values.length)]!
  const [mode, shards] = [MODES[seed % MODES.length]!, pick(1, 1, 2, 3)]
  const archive = pick('', '', ', archive-interval=170ms', ', archive-interval=1s', ', archive-interval=3s')
  const options = `replication=${mode}, shards=${shards}, snapshot-interval=${pick(700, 2000, 60_000)}ms${archive}`
  const failS = 2.2 + 2 * random()
  const restoreS = failS + 0.5 + random()
  const isWipe = pick(true, false)
  const leader = `db${shards > 1 ? '-s1' : ''}-1`
  const victim = pick('', 'db-backup', mode === 'none' ? '' : leader)
  const steps: Step[] = [
    [failS, isWipe ? 'loseDisks' : 'badDelete'],
    [failS + 0.2, { kind: 'heal' }],
    [restoreS, 'restore'],
    [restoreS + 1, { kind: 'heal' }],
    stopAt(9),
  ]
  if (victim !== '') steps.push([restoreS + 0.02, { kind: 'crash', node: victim }])
  if (pick(true, false))
    steps.push([
      1.5,
      {
        kind: 'cut',
        name: 'cut',
        links: [[mode !== 'none' ? leader : shards > 1 ? 'db1' : 'db', 'db-backup']],
      },
    ])
  return {
    ...runSteps(shop(options, pick(20, 40)), 10.5, steps, seed),
    wipedUs: isWipe ? Math.round(failS * 1e6) : null,
  }
}

function listEvents(trace: Trace) {
  return Array.from({ length: trace.rows }, (_, row) => {
    const id = trace.kind(row) === 'deliver' ? trace.message(row) : -1
    const sent = id < 0 ? null : trace.messageAt(id)
    const node = trace.nodeIds[trace.node(row)] ?? ''
    return {
      id,
      node,
      from: sent?.from,
      atUs: trace.atUs(row),
      shard: shardOf(node === 'users' || node === 'db-backup' ? (sent?.from ?? '') : node),
      codes: trace.notes(row).map(({ code }) => code),
      message: sent?.message as LoadMessage | undefined,
      sentUs: sent ? trace.atUs(sent.sentRow) : 0,
    }
  })
}

function recountShard(events: ReturnType<typeof listEvents>, restoreUs: number, wipedUs: number | null) {
  const failedUs = wipedUs ?? events.find(({ codes }) => codes.includes('dropsTable'))!.atUs
  const backUs = events.find(({ codes }) => codes.includes('loadsBackup'))!.atUs
  const backup = events.findLast(
    ({ codes, atUs }) => atUs < restoreUs && /snapshots|archives/.test(codes.join()),
  )!
  // An upload can wait for an fsync, so its contents date from the request that it answers.
  const takenUs = events.findLast(
    ({ node, message, atUs }) =>
      node === backup.from &&
      message?.type === 'BackupRequest' &&
      message.wantsSnapshot === backup.codes.includes('snapshots') &&
      atUs <= backup.sentUs,
  )!.atUs
  const isOfNewDisks = wipedUs !== null && takenUs > wipedUs
  const writes = events.flatMap(({ id, message, codes, sentUs }) =>
    message?.type === 'Answer' && message.why === ''
      ? {
          key: message.key,
          isAcknowledged: !codes.includes('tooLate'),
          survives: (id < backup.id && (!isOfNewDisks || sentUs > failedUs)) || sentUs >= backUs,
        }
      : [],
  )
  return {
    rpoMs: (isOfNewDisks ? failedUs : Math.max(0, failedUs - takenUs)) / 1000,
    rtoMs: (backUs - failedUs) / 1000,
    lost: writes.filter(({ isAcknowledged, survives }) => isAcknowledged && !survives).length,
    rows: new Set(writes.filter(({ survives }) => survives).map(({ key }) => key)).size,
  }
}

test.each(Array.from({ length: IS_NIGHTLY ? 200 : 15 }, (_, seed) => seed))('random run %i', (seed) => {
  const { trace, outcome, world, wipedUs } = drawRun(seed)
  const events = listEvents(trace)
  const restoreUs = events.find(({ codes }) => codes.includes('restoreStarts'))!.atUs
  const servers = world.nodes.filter(({ plan }) => plan.backupStorage)
  const recount = (name: string) =>
    recountShard(
      events.filter(({ shard }) => shard === name),
      restoreUs,
      wipedUs,
    )
  const shards = [...new Set(servers.map(({ id }) => shardOf(id)))].map(recount)
  expect({ rpoMs: outcome.details.rpoMs, rtoMs: outcome.details.rtoMs, lost: outcome.lostWrites }).toEqual({
    rpoMs: Math.max(...shards.map(({ rpoMs }) => rpoMs)),
    rtoMs: Math.max(...shards.map(({ rtoMs }) => rtoMs)),
    lost: shards.reduce((sum, { lost }) => sum + lost, 0),
  })
  expect(servers.map(({ memory }) => memory.backup.table.rowCount)).toEqual(
    servers.map(({ id }) => recount(shardOf(id)).rows),
  )
  expect(world.violations).toEqual([])
})
