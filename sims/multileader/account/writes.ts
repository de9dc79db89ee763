// Names writes, and the faults that kept a write from a region or distorted its timestamp.

import {
  type AccountView,
  faultsDuring,
  hasFault,
  hasLinkFault,
  isLossy,
  joinWithAnd,
  meanLatencyUs,
  milliseconds,
  type NodeId,
  type Operation,
  type Overwrite,
} from '../../../src/kit/index.ts'
import { formatTask } from '../protocol/text.ts'
import { hasSeen, regionOf, type Vector, type Write } from '../protocol/writes.ts'
import type { System } from '../system.ts'

type View = AccountView<System>

/** A write that a region lacks for no longer than this needs no fault to explain it. */
const NORMAL_LAG_US = 100_000
/** A delay can act on the write, on the digest and the repair that resend it, and on the reply to a read. */
const MAX_HOPS = 4

export function nameOf(write: Write): string {
  return write.op === 'write' ? formatTask(write) : `“${formatTask(write)}”`
}

export function nameWithRegion(write: Write): string {
  return `${nameOf(write)} from ${regionOf(write)}`
}

/** Also dates the write, if its region has accepted another of the same name. */
export function identifyWrite(write: Write, view: View): string {
  const name = nameWithRegion(write)
  const isShared = writesIn(view).some((each) => each.id !== write.id && nameWithRegion(each) === name)
  return isShared
    ? `${name} (accepted at ${milliseconds(view.truth.lineage[write.id]!.acceptedUs)} ms)`
    : name
}

/** Describes a cart in words. `value` is a formatted cart, such as "jam+tea". */
export function describeCart(value: string): string {
  return value === 'empty' ? 'an empty cart' : `a cart containing ${joinWithAnd(value.split('+'))}`
}

export function writesIn({ truth }: View): readonly Write[] {
  return truth.lineage.flatMap((each) => (each ? [each.write] : []))
}

/** The writes that a region with this version vector lacks, and that another region still has. */
export function listMissing(counts: Vector, view: View): readonly Write[] {
  const missing = writesIn(view).filter(
    (write) => !hasSeen(counts, write) && view.truth.regions.some((each) => hasSeen(each.counts, write)),
  )
  // A region that lost a write can give its number to a later one.
  return [...new Map(missing.map((write) => [`${write.actor} ${write.seq}`, write])).values()]
}

export function timeBetween(first: Write, second: Write, { truth }: View): number {
  return truth.lineage[second.id]!.acceptedUs - truth.lineage[first.id]!.acceptedUs
}

/** False if even a healthy network could not have delivered `first` before `second` was accepted. */
export function hadTimeToArrive(first: Write, second: Write, view: View): boolean {
  return timeBetween(first, second, view) > view.settings.latencyMinUs
}

/** Names the fault that most delayed a write which `region` still lacked at `untilUs`, as the start of a sentence. */
export function describeDelay(write: Write, region: NodeId, untilUs: number, view: View): string | null {
  const { acceptedUs } = view.truth.lineage[write.id]!
  const source = regionOf(write)
  const then = { ...faultsDuring(view, acceptedUs), settings: view.settings }
  // A region sends a write only after it has synced it, which is normally when it acknowledges it.
  const isUnsent =
    view.broken?.acksBeforeSync || untilUs < (view.history[write.id]!.completedUs ?? Number.POSITIVE_INFINITY)
  const [longest] = then.faults
    .flatMap((fault) => estimateDelay(fault, source, region, isUnsent) ?? [])
    .sort((a, b) => b.us - a.us)
  if (untilUs - acceptedUs < NORMAL_LAG_US && longest?.us !== Number.POSITIVE_INFINITY) return null
  const isEnough = longest !== undefined && MAX_HOPS * longest.us >= untilUs - acceptedUs
  return !isEnough && isLossy(then, source, region)
    ? 'The network was dropping messages'
    : (longest?.text ?? null)
}

/** How long a fault delays one message from `source` to `region`. Null if it does not act on that message. */
function estimateDelay(
  { command }: View['faults'][number],
  source: NodeId,
  region: NodeId,
  isUnsent: boolean,
): { readonly us: number; readonly text: string } | null {
  const alone = { faults: [{ command }] }
  const link = `link from ${source} to ${region}`
  if (hasLinkFault(alone, 'latency', source, region))
    return { us: meanLatencyUs(alone, source, region), text: `The ${link} was slow` }
  if (command.kind === 'hold' && command.links.some(([from, to]) => from === source && to === region))
    return { us: Number.POSITIVE_INFINITY, text: `Messages were held on the ${link}` }
  if (command.kind === 'reorder' && hasLinkFault(alone, 'reorder', source, region))
    return { us: command.probability * command.extraUs, text: 'Reordering was delaying messages' }
  if (command.kind === 'slow' && (command.node === region || (isUnsent && command.node === source)))
    return { us: command.serviceUs, text: `${command.node} was slow` }
  return command.kind === 'slowDisk' && isUnsent && command.node === source
    ? { us: command.syncUs, text: `${source}’s disk was slow` }
    : null
}

/** Returns sentences, with a leading space, about the faults that kept a write from the other regions. */
export function describeIsolation(write: Write, untilUs: number, view: View): string {
  const { unreachable } = view.truth.lineage[write.id]!
  const others = view.truth.regions.map(({ id }) => id).filter((id) => id !== regionOf(write))
  const reasons = others.flatMap((id) => {
    if (!(id in unreachable)) return describeDelay(write, id, untilUs, view) ?? []
    const alike = others.filter((other) => unreachable[other] === unreachable[id])
    return `${joinWithAnd(alike)} ${alike.length === 1 ? 'was' : 'were'} ${unreachable[id]}`
  })
  return [...new Set(reasons)].map((reason) => ` ${reason} when it was accepted.`).join('')
}

/** True if the region of `later` could get `earlier`, but then lost log entries in a crash. */
export function isErasedBefore(earlier: Write, later: Write, { truth }: View): boolean {
  const region = regionOf(later)
  const { unreachable, acceptedUs } = truth.lineage[earlier.id]!
  const { truncatedUs } = truth.regions.find(({ id }) => id === region)!
  return (
    !(region in unreachable) && acceptedUs < truncatedUs && truncatedUs < truth.lineage[later.id]!.acceptedUs
  )
}

/** Returns a sentence, with a leading space, about a fault that kept the earlier write from the other's region. */
export function describeMiss(a: Write, b: Write, view: View): string {
  const { truth } = view
  const [earlier, later] = timeBetween(a, b, view) >= 0 ? [a, b] : [b, a]
  if (!hadTimeToArrive(earlier, later, view)) return describeCausalGap(earlier, later, view)
  const region = regionOf(later)
  const { unreachable, acceptedUs } = truth.lineage[earlier.id]!
  const laterUs = truth.lineage[later.id]!.acceptedUs
  if (isErasedBefore(earlier, later, view))
    return ` Between the two, ${region} had crashed and lost log entries${view.settings.resolution === 'lamport' ? ', from which it rebuilds its Lamport clock' : ''}. So it had forgotten any copy of ${nameOf(earlier)}, which made the later write look concurrent with it.`
  const reason =
    region in unreachable
      ? `${region} was ${unreachable[region]}`
      : describeDelay(earlier, region, laterUs, view)
  return reason === null || region === regionOf(earlier)
    ? describeCausalGap(earlier, later, view)
    : ` ${reason} when ${regionOf(earlier)} accepted ${nameOf(earlier)} at ${milliseconds(acceptedUs)} ms, and ${region} accepted the later write at ${milliseconds(laterUs)} ms without it.`
}

/** Returns a sentence, with a leading space, if a healthy network explains why one write had not seen the other. */
export function describeOrdinaryLag(unseen: Write, write: Write, view: View): string {
  const gapUs = Math.abs(timeBetween(unseen, write, view))
  const remark =
    view.faults.length > 0 ? ' A fault can still matter, by changing which other requests succeed.' : ''
  return gapUs > view.settings.latencyMaxUs
    ? ''
    : ` The two were approved ${milliseconds(gapUs)} ms apart, which is within normal replication lag.${remark}`
}

/** Without anti-entropy, one missed write blocks every write that depends on it. */
function describeCausalGap(earlier: Write, later: Write, view: View): string {
  if (!view.broken?.noAntiEntropy || view.broken.ignoresCausalOrder) return ''
  // A write that may still have been in flight was not blocked yet.
  if (timeBetween(earlier, later, view) <= view.settings.latencyMaxUs) return ''
  const region = regionOf(later)
  const { truncatedUs } = view.truth.regions.find(({ id }) => id === region)!
  const describeGap = ({ id }: Write) => {
    const {
      unreachable: { [region]: state },
      acceptedUs,
    } = view.truth.lineage[id]!
    if (state !== undefined && state !== 'paused') return `it missed while it was ${state}`
    return truncatedUs > acceptedUs ? 'it lacked since its crash' : null
  }
  const missed = writesIn(view)
    .filter(
      (write) => write.id !== earlier.id && hasSeen(earlier.vector, write) && !hasSeen(later.vector, write),
    )
    .find((write) => describeGap(write) !== null)
  if (missed === undefined) return ''
  const identify = (write: Write): string =>
    `${regionOf(write)}’s ${nameOf(write)} (${milliseconds(view.truth.lineage[write.id]!.acceptedUs)} ms)`
  return ` ${region} could not apply ${identify(earlier)} before ${identify(missed)}, which ${describeGap(missed)} and which nothing resends.`
}

/** Returns a sentence, with a leading space, about a clock offset that decided the winner. Empty if there was none. */
export function describeSkew(lost: Write, winner: Write, view: View): string {
  if (view.settings.resolution !== 'wallClock') return ''
  // The earlier write loses with accurate clocks too.
  if (timeBetween(lost, winner, view) > 0) return ''
  const stamps = `${milliseconds(lost.wallUs)} ms against ${milliseconds(winner.wallUs)} ms`
  if (regionOf(lost) === regionOf(winner))
    return lost.wallUs < winner.wallUs
      ? ` ${regionOf(lost)}’s clock had been set back in between: ${stamps}.`
      : ''
  const skews = [lost, winner].flatMap((write) =>
    faultsDuring(view, view.truth.lineage[write.id]!.acceptedUs).faults.flatMap(({ command }) => {
      if (command.kind !== 'clock' || command.node !== regionOf(write) || command.driftPpm !== 0) return []
      const { offsetUs } = command
      if (write === lost ? offsetUs >= 0 : offsetUs <= 0) return []
      return command
    }),
  )
  if (skews.length === 0) return ''
  // If no single offset was needed, then each was enough.
  const needed = skews.filter(({ offsetUs }) => Math.abs(offsetUs) >= winner.wallUs - lost.wallUs)
  const clauses = (needed.length > 0 ? needed : skews).map(
    ({ node, offsetUs }) =>
      `${node}’s clock was ${milliseconds(Math.abs(offsetUs))} ms ${offsetUs < 0 ? 'behind' : 'ahead'}`,
  )
  const isCorrected = skews.some((skew) => view.faults.every(({ command }) => command !== skew))
  return ` ${joinWithAnd(clauses)}${isCorrected ? ' when it assigned its timestamp' : ''}, and ${nameOf(lost)} lost with a timestamp of ${stamps}.`
}

/** A write that a fault kept from some region invites the question of whether it won the conflict. */
export function findOverwrite({ id, f }: Operation, view: View): Overwrite | undefined {
  const { truth, history } = view
  if (Object.keys(truth.lineage[id]?.unreachable ?? {}).length === 0) return undefined
  if (f === 'add' || f === 'remove') return findReversal(truth.lineage[id]!.write, view)
  if (f !== 'write') return undefined
  const next = truth.lineage.find(
    (each) => each?.parents.includes(id) && history[each.write.id]!.outcome === 'ok',
  )
  // With a skewed clock, the newer write can lose at once.
  return next && next.write.wallUs > truth.lineage[id]!.write.wallUs
    ? { by: history[next.write.id]! }
    : undefined
}

/** Another client's opposite update to the cart must not be taken for the effect of a merge. */
function findReversal(own: Write, { truth, history }: View): Overwrite | undefined {
  // An update that never met this one in its own region has not undone it.
  const hasMet = (other: Write) =>
    truth.regions.some(({ id, counts }) => id === regionOf(own) && hasSeen(counts, other))
  const isOpposite = (other: Write) =>
    other.key === own.key &&
    hasMet(other) &&
    other.arg === own.arg &&
    other.op !== own.op &&
    !hasSeen(own.vector, other)
  const [by] = truth.lineage
    .flatMap((each) => (each && isOpposite(each.write) ? history[each.write.id]! : []))
    .filter(({ outcome }) => outcome === 'ok')
    .sort((a, b) => a.completedRow! - b.completedRow!)
  if (by === undefined) return undefined
  const { write } = truth.lineage[by.id]!
  const update = `${by.client} ${write.op === 'add' ? 'added' : 'removed'} ${write.arg}`
  return {
    by,
    text: hasSeen(write.vector, own)
      ? `Later, ${update} in ${regionOf(write)}`
      : `${update} concurrently: ${regionOf(write)} accepted that without having seen this update`,
  }
}

/** Says, with a leading space, how a crash made two writes concurrent although both regions were up. May be empty. */
export function describeRestart(lost: Write, rival: Write, view: View): string {
  const [earlier, later] = timeBetween(lost, rival, view) >= 0 ? [lost, rival] : [rival, lost]
  if (timeBetween(earlier, later, view) >= NORMAL_LAG_US) return describeCatchUp(later, view)
  const acceptedUs = ({ id }: Write) => view.truth.lineage[id]!.acceptedUs
  const delayed = [rival, lost].find((write) =>
    hasFault(
      faultsDuring(view, view.history[write.id]!.invokedUs, acceptedUs(write)),
      'crash',
      regionOf(write),
    ),
  )
  return delayed
    ? ` ${regionOf(delayed)}’s crash had delayed ${nameOf(delayed)} until ${milliseconds(acceptedUs(delayed))} ms, so the two writes were only ${milliseconds(timeBetween(earlier, later, view))} ms apart.`
    : ''
}

function describeCatchUp(write: Write, { truth }: View): string {
  const region = regionOf(write)
  const isBehind = truth.lineage.some(
    (each) =>
      each?.unreachable[region] === 'down' &&
      each.acceptedUs < truth.lineage[write.id]!.acceptedUs &&
      !hasSeen(write.vector, each.write),
  )
  return isBehind
    ? ` ${region} wrote from stale state: it had not caught up on the writes from while it was down.`
    : ''
}

/** Says, with a leading space, that an update replaces its whole value. Empty for a plain write. */
export function describeScope(lost: Write, rival: Write): string {
  if (lost.op === 'write') return ''
  const [winner, loser] = [rival, lost].map(({ value }) =>
    Array.isArray(value) ? `[${value.join(', ')}]` : null,
  )
  const carts =
    winner && loser ? `: ${regionOf(lost)} wrote ${loser}, and ${regionOf(rival)} wrote ${winner}` : ''
  const remark =
    winner && winner === loser ? ' The carts are equal, but a discarded write still counts as lost.' : ''
  return ` Each write replaces the whole ${lost.key}${carts}.${remark}`
}
