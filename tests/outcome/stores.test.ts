// The outcome of the key-value stores against a recount that uses only the client history and the nodes' state, never the
// observer. Every write of a random workload has a unique value, so a value identifies its write.

import { describe, expect, test } from 'vitest'
import { sim as skeleton } from '../../sims/skeleton/sim.ts'
import { SIMS } from '../../src/app/registry.ts'
import { createWorld } from '../../src/engine/world.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'
import { trialSpec } from '../../src/lab/tools/batch/trial.ts'
import { tries } from '../effort.ts'

const END_US = 4_000_000
const CALM_US = 2_000_000

/** Chaos, and in every third run some or all disks wiped at once. */
function randomRun(id, seed, { settings = {}, broken = [], process, wipeAtUs = 1_500_000, onStep }) {
  const sim = [...SIMS, skeleton].find((each) => each.id === id)
  const spec = trialSpec(sim, sim.scenarios[0], String(seed), false, {
    settings,
    broken,
    isChaotic: true,
    endUs: END_US,
  })
  const servers = spec.nodes.filter((node) => (node.process.name ?? node.process) === process)
  const wiped = seed % 3 === 0 ? servers.slice(seed % 2) : []
  const wipes = wiped.flatMap(({ id: node }) => [
    { id: `wipe-${node}`, atUs: wipeAtUs, do: { kind: 'crash', node, loseDisk: true } },
    { id: `back-${node}`, atUs: wipeAtUs + 400_000, do: { kind: 'restart', node } },
  ])
  const world = createWorld({ ...spec, interventions: [...spec.interventions, ...wipes] })
  const faulty = []
  for (let before = world.faults; world.step(END_US + CALM_US); before = world.faults) {
    if (before.length === 0 && world.faults.length > 0) faulty.push({ from: world.nowUs, until: Infinity })
    if (before.length > 0 && world.faults.length === 0) faulty.at(-1).until = world.nowUs
    onStep?.(world)
  }
  const done = (f) => world.history.filter((each) => each.f === f && each.outcome === 'ok')
  return {
    world,
    faulty,
    outcome: measureOutcome(sim, world).outcome,
    servers: world.nodes.filter((node) => node.process === process),
    writes: done('write'),
    reads: done('read'),
  }
}

function recountTraffic({ history, nowUs, settings }, faulty) {
  const having = (...outcomes) => history.filter(({ outcome }) => outcomes.includes(outcome))
  const end = (each) => each.completedUs ?? each.abandonedUs ?? nowUs
  const took = having('ok')
    .map((each) => (end(each) - each.invokedUs) / 1000)
    .sort((a, b) => a - b)
  const bad = [
    ...having('fail', 'unknown'),
    ...history.filter((each) => end(each) - each.invokedUs > (settings.clientTimeoutUs ?? 1e6)),
  ]
  const edges = [
    0,
    ...having('ok')
      .map(end)
      .sort((a, b) => a - b),
    nowUs,
  ]
  const outages = edges.slice(1).map((until, i) => {
    const inside = bad.filter((each) => each.invokedUs < until && end(each) > edges[i])
    const lastUs = Math.max(...inside.map(end))
    const started = history.filter((each) => each.invokedUs < lastUs)
    return (
      Math.min(until, Math.max(lastUs, ...started.map(end))) -
      Math.max(edges[i], Math.min(...inside.map((each) => each.invokedUs)))
    )
  })
  const waits = edges.slice(1).map((until, i) => {
    const waiting = history.filter((each) => each.invokedUs < until && end(each) >= until)
    const from = Math.max(edges[i], Math.min(...waiting.map((each) => each.invokedUs)))
    const isFaulty = faulty.some((fault) => fault.from < until && from < fault.until)
    return bad.length > 0 && isFaulty && until - from >= 100_000 ? until - from : 0
  })
  return {
    requests: history.length,
    succeeded: took.length,
    failed: having('fail', 'unknown').length,
    pending: having('pending').length,
    p50Ms: took[Math.ceil(took.length / 2) - 1] ?? null,
    p99Ms: took[Math.ceil(took.length * 0.99) - 1] ?? null,
    longestOutageMs: history.length === 0 ? null : Math.max(0, ...outages, ...waits) / 1000,
  }
}

/** Reads that returned a value that was rolled back, or one earlier in the log than some client already knew. */
function staleByLog({ reads, writes }, log) {
  const told = [...reads, ...writes].map((each) => {
    const holds = ({ key, value }) => key === each.key && value === (each.result ?? each.value)
    // A preloaded log, written by c0, may hold the same value as a write of this run.
    const [first, own] = [
      log.findIndex(holds),
      log.findIndex((entry) => holds(entry) && entry.clientId !== 'c0'),
    ]
    return { ...each, earliest: each.f === 'read' ? first : own, latest: Math.max(first, own) }
  })
  const isStale = (read) =>
    (read.result !== null && read.latest < 0) ||
    told.some(
      (each) => each.key === read.key && each.completedRow <= read.invokedRow && each.earliest > read.latest,
    )
  return told.filter((each) => each.f === 'read' && isStale(each)).length
}

function repeatedIn(log) {
  const ids = log
    .filter(({ op }) => op === 'write')
    .map(({ clientId, sequenceNum }) => `${clientId} ${sequenceNum}`)
  return new Set(ids.filter((id, i) => ids.indexOf(id) < i)).size
}

function missingFrom(log, writes) {
  return writes.filter(({ key, value }) => !log.some((entry) => entry.key === key && entry.value === value))
    .length
}

function recountLog(run, leader, applied, isDeduplicated) {
  const log = leader?.disk.log ?? run.servers.flatMap(({ disk }) => disk.log)
  const lostWrites = missingFrom(log, run.writes)
  // Once writes are lost, the final log no longer orders everything that clients saw.
  if (leader === undefined || lostWrites > 0) return { lostWrites }
  if (!isDeduplicated) return { lostWrites, duplicateWrites: repeatedIn(log.slice(0, applied)) }
  return { lostWrites, duplicateWrites: 0, staleReads: staleByLog(run, log) }
}

/** Remembers every version that is ever on a disk, by its value. */
function versionCollector(process) {
  const [versions, seen] = [new Map(), new WeakSet()]
  const onStep = ({ nodes }) => {
    for (const { disk } of nodes.filter((node) => node.process === process))
      for (const [key, held] of Object.entries(disk.data)) {
        if (seen.has(held)) continue
        seen.add(held)
        for (const each of held) versions.set(`${key}=${each.value}`, each)
      }
  }
  return { onStep, versionOf: (key, value) => versions.get(`${key}=${value}`) }
}

/** Versioned stores keep only the latest write of a key, so their disks are wiped last, before it can be overwritten. */
const LAST_MOMENT_US = END_US + CALM_US

const RECOUNTS = {
  skeleton(seed) {
    const run = randomRun('skeleton', seed, { process: 'register', wipeAtUs: LAST_MOMENT_US })
    return [run, { lostWrites: Math.max(0, run.writes.length - run.servers[0].disk.version) }]
  },
  raft(seed) {
    const broken = seed % 6 === 1 ? ['noDedup'] : []
    const settings = {
      snapshotAfter: 0,
      sessionTtlUs: 0,
      ...(seed % 6 > 1 && { reads: 'local', checkQuorum: false }),
    }
    const run = randomRun('raft', seed, { process: 'server', broken, settings })
    const [leader] = run.servers
      .filter(({ memory }) => memory?.role === 'leader')
      .sort((a, b) => b.disk.currentTerm - a.disk.currentTerm)
    return [run, recountLog(run, leader, leader?.memory.lastApplied, broken.length === 0)]
  },
  replication(seed) {
    const broken = seed % 6 === 1 ? ['noDedup'] : []
    const settings = { whenCutOff: 'refuse', ...(seed % 2 === 0 && { acks: 'none' }) }
    const run = randomRun('replication', seed, { process: 'replica', broken, settings })
    const [primary] = run.servers
      .filter(({ id, memory }) => memory?.isActive && memory.configuration?.members[0] === id)
      .sort((a, b) => b.disk.epoch - a.disk.epoch)
    return [run, recountLog(run, primary, primary?.memory.machine.applied, broken.length === 0)]
  },
  quorum(seed) {
    const { onStep, versionOf } = versionCollector('replica')
    const settings = { conflicts: 'siblings' }
    const run = randomRun('quorum', seed, { process: 'replica', settings, wipeAtUs: LAST_MOMENT_US, onStep })
    const versionsOf = ({ f, key, value, result }) =>
      [(f === 'read' ? result : value) ?? []]
        .flat()
        .map((each) => versionOf(key, each))
        .filter(Boolean)
    const includes = (versions, operation) =>
      versionsOf(operation).every(({ writer, n }) => versions.some(({ seen }) => seen[writer] >= n))
    const stored = (key) =>
      run.servers.flatMap(({ disk }) => [
        ...(disk.data[key] ?? []),
        ...disk.hints.filter((hint) => hint.key === key).flatMap((hint) => hint.versions),
      ])
    const others = (write) =>
      run.writes.filter((each) => each !== write && each.key === write.key).flatMap(versionsOf)
    const isStale = (read) =>
      [...run.writes, ...run.reads].some(
        (each) =>
          each.key === read.key && each.completedRow < read.invokedRow && !includes(versionsOf(read), each),
      )
    return [
      run,
      {
        lostWrites: run.writes.filter(
          (write) => !includes(stored(write.key), write) && !includes(others(write), write),
        ).length,
        staleReads: run.reads.filter(isStale).length,
        conflictingReads: run.reads.filter(({ result }) => Array.isArray(result)).length,
      },
    ]
  },
  hashing(seed) {
    const acked = new Map()
    const onStep = ({ nodes }) => {
      for (const { memory } of nodes)
        if (memory?.finished?.names) acked.set(memory.finished.operation, { ...memory.finished })
    }
    const run = randomRun('hashing', seed, { process: 'store', wipeAtUs: LAST_MOMENT_US, onStep })
    const isNewer = (a, b) =>
      b === undefined || a.version > b.version || (a.version === b.version && a.tag > b.tag)
    const withVersion = (each) => ({ ...each, ...acked.get(each.id) })
    const writes = run.world.history
      .filter(({ f, outcome }) => outcome === 'ok' && ['write', 'both'].includes(f))
      .map(withVersion)
    const isGone = (write, name) =>
      run.servers.every(({ disk }) => isNewer(write, disk.data[name])) &&
      !writes.some((each) => each.names.includes(name) && isNewer(each, write))
    const isStale = (read) =>
      (read.result === null && run.servers.length > 0) ||
      writes.some(
        (write) =>
          [read.key, read.names[0]].some((name) => write.names.includes(name)) &&
          write.completedRow <= read.invokedRow &&
          isNewer(write, read),
      )
    return [
      run,
      {
        lostWrites:
          run.servers.length === 0
            ? null
            : writes.filter((write) => write.names.some((name) => isGone(write, name))).length,
        staleReads: run.reads.map(withVersion).filter(isStale).length,
      },
    ]
  },
}

describe.each([
  ['raft', ['lostWrites', 'duplicateWrites', 'staleReads']],
  ['replication', ['lostWrites', 'duplicateWrites', 'staleReads']],
  ['quorum', ['lostWrites', 'staleReads', 'conflictingReads']],
  ['skeleton', ['lostWrites']],
  ['hashing', ['lostWrites', 'staleReads']],
])('%s', (id, kinds) => {
  test('the outcome of random runs agrees with a recount', () => {
    const [confirmed, mismatches] = [new Set(), []]
    for (let seed = 1; seed <= tries(200); seed++) {
      const [{ world, faulty, outcome }, harms] = RECOUNTS[id](seed)
      for (const [field, expected] of Object.entries({ ...recountTraffic(world, faulty), ...harms })) {
        if (outcome[field] !== expected)
          mismatches.push(`seed ${seed}: ${field} is ${outcome[field]}, recounted ${expected}`)
        if (expected > 0) confirmed.add(field)
      }
      for (const kind of kinds)
        expect(outcome.harms.find((harm) => harm.kind === kind)?.count ?? 0).toBe(outcome[kind] ?? 0)
    }
    expect(mismatches).toEqual([])
    expect([...confirmed]).toEqual(expect.arrayContaining([...kinds, 'pending', 'longestOutageMs']))
  })
})
