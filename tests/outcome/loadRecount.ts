// Recounts a load run from its trace and final state. It assumes the designs of load.test.ts: one chain whose
// `db` has a free worker for every request, so the cause of each piece of work is the request's arrival.

import { countNotes, type Fields, type Recorded, type Step } from './recorded.ts'

export interface Request {
  readonly ask: Fields
  readonly start: Step
  end: Step | null
  result: 'pending' | 'ok' | 'failed'
}

interface Applied {
  readonly ask: Fields
  readonly row: number
  readonly version: number
  goneRow: number
}

const idOf = ({ n, size }: Fields) => `${n} ${size}`
const isSuccess = (step: Step) =>
  step.received?.type === 'Answer' && step.received.why === '' && step.notes('tooLate').length === 0

export function requestsOf({ steps }: Recorded): readonly Request[] {
  const all: Request[] = []
  const open = new Map<unknown, Request>()
  const end = (n: unknown, step: Step, result: Request['result']) => {
    Object.assign(open.get(n)!, { end: step, result })
    open.delete(n)
  }
  for (const step of steps.filter(({ node }) => node === 'users')) {
    for (const ask of step.sent.filter((message) => message.try === 1)) {
      // The network may have duplicated it.
      if (open.has(ask.n)) continue
      all.push({ ask, start: step, end: null, result: 'pending' })
      open.set(ask.n, all.at(-1)!)
    }
    if (isSuccess(step)) end(step.received!.n, step, 'ok')
    for (const [n] of step.notes('gaveUp')) end(n, step, 'failed')
    if (step.isCrash) for (const n of open.keys()) end(n, step, 'pending')
  }
  return all
}

/** The store answers after its sync, so a write that it never answered did not survive the next crash. */
function appliedWrites({ steps }: Recorded): readonly Applied[] {
  const applied: Applied[] = []
  for (const { row, cause, notes, isCrash, isWipe } of steps.filter(({ node }) => node === 'db')) {
    for (const [, version] of notes('writes'))
      applied.push({ ask: steps[cause]!.received!, row, version: Number(version), goneRow: Infinity })
    if (!isCrash) continue
    for (const each of applied)
      if (isWipe || steps[each.row]!.sent.length === 0) each.goneRow = Math.min(each.goneRow, row)
  }
  return applied
}

export function recountStore(run: Recorded, requests: readonly Request[], queued: readonly Fields[] = []) {
  const applied = appliedWrites(run)
  const repeats = new Set(
    applied.filter((a) =>
      applied.some((b) => b.ask.size === a.ask.size && b.row < a.row && a.row < b.goneRow),
    ),
  )
  const safe = new Set(
    [...applied.filter(({ goneRow }) => goneRow === Infinity).map(({ ask }) => ask), ...queued].map(idOf),
  )
  const succeeded = new Map(
    requests.filter(({ result }) => result === 'ok').map((each) => [idOf(each.ask), each]),
  )
  const hits = run.steps.filter(({ notes }) => notes('hit').length > 0)
  const isStale = ({ ask, start, end }: Request) =>
    hits.some((hit) => hit.row === end!.received!.sentRow) &&
    applied.some(
      (write) =>
        write.ask.key === ask.key &&
        write.version > end!.received!.version &&
        !repeats.has(write) &&
        write.goneRow > end!.row &&
        Math.max(write.row, succeeded.get(idOf(write.ask))?.end?.row ?? Infinity) < start.row,
    )
  return {
    lostWrites: [...succeeded].filter(([id, request]) => request.ask.writes && !safe.has(id)).length,
    duplicateWrites: new Set([...repeats].map(({ ask }) => idOf(ask))).size,
    staleReads: hits.length === 0 ? null : [...succeeded.values()].filter(isStale).length,
  }
}

export function recountWriteBack(run: Recorded, requests: readonly Request[]) {
  const cache = run.steps.filter(({ node }) => node === 'cache')
  const crashes = cache.filter(({ isCrash }) => isCrash)
  const answers = cache.filter(({ sent }) => sent.some(({ type, why }) => type === 'Answer' && why === ''))
  const flushes = appliedWrites(run).filter(({ goneRow }) => goneRow === Infinity)
  const survives = (key: number, row: number) => {
    const crash = crashes.find((each) => each.row > row)
    return (
      crash === undefined ||
      flushes.some(({ ask }) => ask.key === key && ask.sentRow >= row && ask.sentRow < crash.row)
    )
  }
  const isLost = ({ ask, result }: Request) =>
    result === 'ok' &&
    !answers.some(({ received, row }) => received!.size === ask.size && survives(ask.key, row))
  return { lostWrites: requests.filter(isLost).length, duplicateWrites: 0, staleReads: null }
}

export function recountJobs(run: Recorded, requests: readonly Request[]) {
  const { disk, memory, process } = run.world.nodes.find(({ id }) => id === 'jobs')!
  const stored: Fields[] = disk.jobs.map((job: Fields, at: number) => ({ ...job, job: at + 1 }))
  const removed: number[] =
    process === 'queue'
      ? [...disk.done, ...disk.dead]
      : memory.parts.flatMap((places: number[], part: number) =>
          places.slice(0, disk.groups.worker?.next[part] ?? 0),
        )
  const atWorkers = run.world.nodes
    .filter((node) => node.process === 'worker')
    .flatMap(({ memory: worker }) => [
      ...worker.jobs.list.map((job: Fields | null) => job?.about),
      ...worker.queue.items.map((item: Fields | null) => item?.ask),
      ...worker.consumers.flatMap(({ lanes }: Fields) => lanes.flatMap(({ records }: Fields) => records)),
    ])
    .filter(Boolean)
  const keyOf = (job: Fields) => `${idOf(job)} ${job.job}`
  const finished = run.steps.filter((step) => step.node.startsWith('worker') && isSuccess(step))
  const done = new Set(
    finished.map(({ received }) => keyOf(run.steps[run.steps[received!.sentRow]!.cause]!.received!)),
  )
  const isOpen = (job: Fields) => !done.has(keyOf(job))
  const dead = stored.filter((_, at) => disk.dead?.includes(at)).filter(isOpen)
  const open = [...stored.filter((_, at) => !removed.includes(at)), ...atWorkers, ...dead].filter(isOpen)
  return {
    ...recountStore(run, requests, open),
    details: {
      backlog: new Set(open.map(keyOf)).size - dead.length,
      deadLetters: process === 'queue' ? countNotes(run.steps, 'setAside') : null,
    },
  }
}

export function recountTraffic({ world }: Recorded, requests: readonly Request[], timeoutUs: number) {
  const spans = requests.map(({ start, end, result }) => ({
    from: start.atUs,
    to: end?.atUs ?? world.nowUs,
    result,
  }))
  const ok = spans.filter(({ result }) => result === 'ok')
  const bad = spans.filter(({ from, to, result }) => result === 'failed' || to - from > timeoutUs)
  const edges = [0, ...ok.map(({ to }) => to).sort((a, b) => a - b), world.nowUs]
  const outagesUs = edges.slice(1).map((until, i) => {
    const inside = bad.filter(({ from, to }) => from < until && to > edges[i]!)
    return (
      Math.min(until, Math.max(...inside.map(({ to }) => to))) -
      Math.max(edges[i]!, Math.min(...inside.map(({ from }) => from)))
    )
  })
  const count = (result: string) => bad.filter((span) => span.result === result).length
  return {
    totals: {
      requests: spans.length,
      succeeded: ok.length,
      failed: count('failed'),
      longestOutageMs: Math.max(0, ...outagesUs) / 1000,
    },
    late: { slow: count('ok'), overdue: count('pending') },
    latenciesMs: ok.map(({ from, to }) => (to - from) / 1000).sort((a, b) => a - b),
  }
}
