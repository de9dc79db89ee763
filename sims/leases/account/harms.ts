// Explains lost updates and violated guarantees, and what became of a job whose client gave up.

import {
  type AccountEvent,
  type AccountView,
  faultsDuring,
  hasDiskWipe,
  mayStillArrive,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import type { Version } from '../observer/ledger.ts'
import { lineageOf } from '../outcome.ts'
import type { LeasesSystem } from '../system.ts'

type View = AccountView<LeasesSystem>

export function explainHarm(topic: string, row: number, view: View): string | null {
  switch (topic) {
    case 'lostWrites':
    case 'noLostWrite': {
      const lossRow = findEarlierLoss(view, row) ?? row
      return explainDiskLoss(view, lossRow) ?? explainOverwrite(view, lossRow)
    }
    case 'duplicateWrites':
      return view.broken?.noDedup
        ? 'The storage ignores idempotency keys, so it applied a write again when the worker repeated it.'
        : null
    case 'noLostUpdate':
    case 'noStaleWrite':
      return explainOverwrite(view, row)
    case 'tokenStays':
      return view.broken?.readsUnfenced && nodesRunning(view.nodes, 'storage')[0]!.memory !== null
        ? 'The storage did not record the token of that read, or of any later read by a newer holder. So it cannot reject an older holder until the new one writes. An update is lost only if the older holder writes in that gap.'
        : 'The storage forgot its newest token in a crash, so it can no longer reject an older holder.'
    case 'tokensGrow':
      return `The lock server ${view.broken?.tokenNotForced ? 'granted tokens without waiting for fsync. It ' : ''}lost its latest token number ${wasLockWiped(view) ? 'when its disk was wiped' : 'in a crash'}, so it issued an old number again.`
    case 'oneLease':
      return explainSecondLease(view)
    case 'countsShort':
      return view.broken?.countsFromAnswer
        ? 'The worker counted its lease from the arrival of the reply, but the lock server had started counting before it replied.'
        : null
    case 'freed':
      return view.broken?.noTtl
        ? 'The holder never released the lock, and without a TTL nothing else frees it.'
        : null
    default:
      return null
  }
}

/** If a job was acknowledged at `row`, returns the crash or overwrite that had already discarded one of its writes. */
function findEarlierLoss({ history, truth: { ledger } }: View, row: number): number | undefined {
  const job = history.findLast(({ completedRow }) => completedRow === row)
  if (job === undefined) return undefined
  const lineage = lineageOf(ledger)
  const lost = ledger.versions
    .filter(({ entry }) => entry.client === job.client && entry.n === ledger.jobNumbers[job.id])
    .find((version) => !lineage.includes(version))
  if (lost === undefined) return undefined
  const crash = ledger.truncations.find((each) => each.row > lost.row && each.length < lost.position)
  return (crash ?? lineage.find((each) => each.row > lost.row))?.row
}

function wasLockWiped(view: View): boolean {
  const { id } = nodesRunning(view.nodes, 'lock')[0]!
  return hasDiskWipe(faultsDuring(view, 0, view.nowUs), id)
}

function explainSecondLease({ truth, broken, nodes }: View): string | null {
  const isRenewal = nodesRunning(nodes, 'lock')[0]!.memory?.said.at(-1)?.what === 'renewed'
  if (broken?.renewsAnothers && isRenewal)
    return 'The lock server confirmed the renewal of an old token, because it did not compare it with the current one.'
  if (Object.keys(truth.forgotten).length > 0)
    return 'The lock server forgot the lease in a crash and granted the lock without waiting for it to expire.'
  if (broken?.releasesAnothers)
    return 'A late release with an old token freed the current holder’s lock, so the lock server granted it again.'
  return broken?.forgetsLeases
    ? 'The lock server restarted and granted the lock without waiting for the earlier lease to expire.'
    : null
}

function explainDiskLoss(view: View, row: number): string | null {
  const { truth, nodes } = view
  const { truncations, versions } = truth.ledger
  const truncation = truncations.find((each) => each.row === row)
  if (truncation === undefined) return null
  const earlier = versions.filter((each) => each.row < row)
  const kept = earlier.findLast(({ position }) => position === truncation.length)
  const rollback = `The file went back from ${earlier.at(-1)!.entry.value} to ${kept?.entry.value ?? 0}.`
  const { id } = nodesRunning(nodes, 'storage')[0]!
  const commands = faultsDuring(view, truncation.atUs).faults.map(({ command }) => command)
  if (commands.some((each) => each.kind === 'crash' && each.node === id && each.loseDisk))
    return `The storage held the only copy of these writes, and its disk was wiped. ${rollback}`
  if (commands.some((each) => each.kind === 'lyingDisk' && each.node === id))
    return `The storage’s disk had ignored fsync, so the crash erased writes that were already acknowledged. ${rollback}`
  return view.broken?.answersBeforeSync
    ? `The storage acknowledged writes without waiting for fsync, and crashed before they were durable. ${rollback}`
    : `The storage held the only copy of these writes, and they did not survive the crash. ${rollback}`
}

function explainOverwrite({ truth }: View, row: number): string | null {
  const { versions } = truth.ledger
  const at = versions.findIndex((each) => each.row === row)
  const [previous, write] = [versions[at - 1]?.entry, versions[at]?.entry]
  if (previous === undefined || write === undefined || versions[at]!.parent === at - 1) return null
  if (versions[at]!.position !== versions[at - 1]!.position + 1) return null
  const { worker, token, value } = write
  if (previous.worker === worker && previous.token === token)
    return `The storage applied a duplicate of ${worker}’s write, which was based on an outdated value.`
  if (previous.token < token)
    return `${worker} had last seen ${value - 1}. The storage then accepted ${previous.worker}’s write of ${previous.value} with the older token ${previous.token}, and ${worker} overwrote it with ${value}, so only one of the two increments counted.`
  const lease = token < previous.token ? `, although its token ${token} was stale` : ''
  const loss =
    previous.value === value - 1
      ? `${previous.worker} had since written ${previous.value} too, and that update was discarded.`
      : `That discarded the writes that had since taken the file to ${previous.value}.`
  return `${worker} had last seen ${value - 1} and wrote ${value}${lease}. ${loss}`
}

/** Reports a stale write, and one that undoes it. They may lose no acknowledged job, and then no harm tells of them. */
export function describeStaleWrite(view: View): AccountEvent | null {
  const { versions } = view.truth.ledger
  const [previous, latest] = versions.slice(-2)
  if (latest?.row !== view.row || latest.parent === versions.length - 2) return null
  if (explainOverwrite(view, view.row) === null) return null
  const [{ worker, value, token }, before] = [latest.entry, previous!.entry]
  const isRollback = before.value < (versions.at(-3)?.entry?.value ?? 0)
  if (previous!.parent !== versions.length - 3 && latest.parent === versions.length - 3)
    return {
      text: `${worker} overwrote ${before.worker}’s write with ${value}, which ${isRollback ? 'undid the rollback but ' : ''}erased ${before.worker}’s own update`,
      mechanism: 'The file now lacks that update. It counts as a lost write only if its job is acknowledged.',
    }
  if (token >= before.token) return null
  return {
    topic: 'staleWrite',
    text: `The storage did not fence off ${worker}’s stale token ${token}, and let it overwrite ${before.worker}’s value ${before.value} with ${value}`,
  }
}

/** Fencing rejects an older holder only once the storage has seen the newer token. */
export function describeUnfencedWrite(view: View): AccountEvent | null {
  const { truth, row } = view
  const latest = truth.ledger.versions.at(-1)
  if (latest?.row !== row || !isFencingIntact(view)) return null
  const { worker, token } = latest.entry
  const newer = truth.grants.at(-1)!
  if (newer.token <= token || newer.worker === worker) return null
  return {
    topic: 'unfenced',
    text: `The storage accepted ${worker}’s write with the older token ${token}, because token ${newer.token} had not reached it yet`,
    mechanism: `That loses no update: ${newer.worker} reads the file before it writes, and from then on the storage rejects token ${token}.`,
  }
}

function isFencingIntact({ settings, broken, violations }: View): boolean {
  const hasBug = broken?.readsUnfenced || broken?.noFencing || broken?.forgetsToken
  return (
    settings.storage === 'tokens' && !hasBug && violations.every((each) => each.invariant !== 'tokenStays')
  )
}

/** True if no worker has the job, and neither the job nor one of its writes can still arrive. */
function isForgotten(client: string, n: number, view: View): boolean {
  const isIts = (item: object | null) =>
    item !== null && 'client' in item && 'n' in item && item.client === client && item.n === n
  const jobs = nodesRunning(view.nodes, 'worker').flatMap(({ memory }) =>
    memory ? [memory.job, ...memory.queue] : [],
  )
  return !jobs.some(isIts) && !mayStillArrive(view, isIts)
}

function listWrites(
  { id, client }: Operation,
  { truth }: View,
  versions: readonly Version[] = truth.ledger.versions,
): readonly Version['entry'][] {
  const job = truth.ledger.jobNumbers[id]
  return versions.map(({ entry }) => entry).filter((entry) => entry.client === client && entry.n === job)
}

/** A job that may still continue has no resolution yet, but other jobs already build on its writes. */
export function describeProgress(operation: Operation, view: View): string {
  const count = new Set(listWrites(operation, view).map(({ k }) => k)).size
  const isOpen = count > 0 && resolveJob(operation, view) === null
  return isOpen ? `. By then, ${count} of its ${operation.value} writes had been applied` : ''
}

export function resolveJob(operation: Operation, view: View): string | null {
  const { id, client, value } = operation
  const { truth, nodes } = view
  const { disk } = nodesRunning(nodes, 'storage')[0]!
  const job = truth.ledger.jobNumbers[id]!
  const writes = listWrites(operation, view)
  const count = new Set(writes.map(({ k }) => k)).size
  if (count >= Number(value)) {
    const isKept = listWrites(operation, view, lineageOf(truth.ledger)).length >= count
    return `took effect: the storage applied the last of its writes, from ${writes.at(-1)!.worker}${isKept ? '' : ', but at least one of them had been overwritten or erased'}`
  }
  // The storage ignores a job's writes once it has seen a later job from the same client.
  const isOver = (disk.last[client]?.n ?? 0) > job || isForgotten(client, job, view)
  if (!isOver || (count > 0 && truth.ledger.truncations.length > 0)) return null
  return count === 0
    ? 'never took effect: none of its writes was stored'
    : `took effect only in part: the storage has ${count} of its ${value} writes`
}
