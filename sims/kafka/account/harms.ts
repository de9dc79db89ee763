// Explains lost, duplicated and reordered records, and what became of a record whose producer gave up.

import * as kit from '../../../src/kit/index.ts'
import type { Loss, Takeover } from '../observer/truth.ts'
import { type Message, PARTITIONS, type System } from '../system.ts'

type View = kit.AccountView<System>

export function explainHarm(topic: string, row: number, view: View): string | null {
  const { wrong, mechanisms } = view.truth
  if (topic === 'lostWrites' || topic === 'noLostWrite') {
    const loss = wrong.find(({ incident }) => incident.row === row)
    const cause = loss && explainLoss(view, loss)
    if (!cause || loss.sentTo !== null) return cause ?? null
    const losses = wrong.filter(({ incident }) => incident.row === row)
    return `${cause} That lost ${nameRecords(losses, view)}.${describeCopies(losses, view)}`
  }
  return (
    mechanisms.find((each) => each.row === row && each.topics.includes(topic))?.text ??
    explainViolation(topic, view)
  )
}

function nameRecords(losses: readonly Loss[], { history }: View): string {
  return kit.listNodes(
    losses.map(({ operation }) => `${history[operation]!.key}=${history[operation]!.value}`),
  )
}

/** Tells apart the lost records that only the former leader ever had, and those that no election could have kept. */
function describeCopies(losses: readonly Loss[], view: View): string {
  const { takeover, operation } = losses[0]!
  if (!takeover?.isUnclean) return ''
  const then = kit.faultsDuring(view, view.history[operation]!.invokedUs, takeover.atUs)
  const brokers = kit.nodesRunning(view.nodes, 'broker').map(({ id }) => id)
  const erased = brokers.filter((id) => kit.hasDiskWipe(then, id) || kit.hasFault(then, 'lyingDisk', id))
  const isWiped = kit.hasDiskWipe(then, takeover.from)
  const alone = losses.filter(({ copies }) => copies <= Number(!isWiped))
  if (alone.length === 0 || erased.length > Number(isWiped)) return ''
  const records = alone.length < losses.length ? nameRecords(alone, view) : losses.length > 1 ? 'them' : 'it'
  const { acks, minInsyncReplicas } = view.settings
  const reason =
    acks === 'all' && minInsyncReplicas === 1
      ? ': with min.insync.replicas = 1, even acks=all lets a leader acknowledge alone'
      : ''
  const wipe = isWiped
    ? ' The wipe of its disk destroyed that only copy, which no election could have saved.'
    : ''
  return ` Only ${takeover.from} had stored ${records}${reason}.${wipe}`
}

function explainViolation(topic: string, { broken, truth }: View): string | null {
  if (topic === 'committedReads' && broken?.readsPastWatermark)
    return 'The old leader served the record without waiting for every in-sync replica to have it.'
  if (topic === 'logsAgree' && broken?.ignoresEpochs)
    return 'The follower compared only log lengths, so it kept an old record at an offset that the new leader had reused.'
  if (topic === 'logsAgree' && broken?.shrinksIsrAlone)
    return 'The former leader dropped its followers from the ISR without the controller’s approval, and committed alone.'
  if (topic === 'producerOrder' && broken?.acceptsGaps)
    return 'The later record arrived first, and the leader appended it despite the gap in sequence numbers.'
  if (topic !== 'offsetsAdvance') return null
  if (broken?.acceptsOldCommits)
    return 'A consumer committed its old position after a rebalance, and the controller did not check its generation.'
  return truth.wrong.length > 0
    ? 'The log had lost records, so the consumer moved back to its new end.'
    : null
}

function explainLoss(
  view: View,
  { operation, sentTo, isUnconfirmed, takeover, incident }: Loss,
): string | null {
  const { client, invokedUs, completedUs, result } = view.history[operation]!
  if (sentTo && isUnconfirmed) {
    const then = { ...kit.faultsDuring(view, completedUs!, incident.atUs), settings: view.settings }
    const sent = `${client} sent each record once, to ${sentTo}`
    const halt = kit.haltedStatusOf(then, sentTo)
    if (kit.isCut(then, client, sentTo)) return `${sent}, which was unreachable.`
    if (halt) return `${sent}, which was ${halt}.`
    if (takeover && sentTo !== takeover.to) return `${sent}, which no longer led ${result}.`
    return kit.isLossy(then, client, sentTo)
      ? `${sent}, over a lossy network.`
      : `${sent}, which had not appended it.`
  }
  if (takeover === null) return null
  return sentTo && sentTo !== takeover.to && (invokedUs > takeover.atUs || view.broken?.shrinksIsrAlone)
    ? `${client} kept writing to the former leader ${sentTo}, which acknowledged records that the new leader ${takeover.to} never got.`
    : explainTakeover(view, takeover, view.history[operation]!)
}

function explainTakeover(
  view: View,
  { from, to, atUs, isUnclean }: Takeover,
  { result, invokedUs: sinceUs }: kit.Operation,
): string {
  const partition = String(result)
  const faults = kit
    .faultsDuring(view, sinceUs, atUs)
    .faults.flatMap(({ command }) => ('node' in command && command.node === to ? command : []))
  const role = isUnclean
    ? 'was then elected from outside the ISR'
    : `was still in the ISR, so it led ${partition} without the records`
  if (faults.some((each) => each.kind === 'crash' && each.loseDisk))
    return `${to}’s disk was wiped. It ${role}.`
  if (['crash', 'lyingDisk'].every((kind) => faults.some((each) => each.kind === kind)))
    return `${to}’s disk had ignored fsync, so the crash erased the end of its log. It ${role}.`
  if (isUnclean)
    return `${to} was elected from outside the ISR (an unclean leader election), and lacked records that ${from} had accepted.`
  if (from === to) return `${to} crashed before it had stored the records.`
  if (view.settings.acks === 'all' && view.broken?.commitsOnMajority)
    return `${from} acknowledged once a majority had each record. ${to} was not in that majority, but was in the ISR and was elected.`
  if (view.settings.acks === 'all' && view.broken?.truncatesToWatermark)
    return `${to} had truncated its log to its own lagging high watermark, and was elected before it fetched the records again.`
  return `${to} took over ${partition} before it had fetched the latest records from ${from}.`
}

export function resolution({ id }: kit.Operation, view: View): string | null {
  for (const { ids, committed } of Object.values(view.truth.logs)) {
    const offset = ids.indexOf(id)
    if (offset >= 0)
      return offset < committed ? 'took effect: the leader had appended it, and committed it' : null
  }
  const isIt = (each: object) => 'id' in each && each.id === id
  const carriesIt = (message: Message) =>
    message.type === 'Records' ? message.entries.some(isIt) : isIt(message)
  const isStored = kit
    .nodesRunning(view.nodes, 'broker')
    .some(({ disk }) => PARTITIONS.some((partition) => disk[partition].findLast(isIt)))
  return isStored || kit.mayStillArrive(view, (message) => carriesIt(message as Message))
    ? null
    : `never took effect: ${describeDrop(id, view)}no broker has it`
}

function describeDrop(id: number, view: View): string {
  const takeover = Object.values(view.truth.logs).find(({ dropped }) => dropped.includes(id))?.takeover
  if (!takeover) return ''
  const { from, to, atUs } = takeover
  const isWiped = kit.hasDiskWipe(kit.faultsDuring(view, view.history[id]!.invokedUs, atUs), from)
  const loss = isWiped
    ? 'its disk was wiped'
    : from === to
      ? 'lost it in a crash'
      : `${to} took over without it`
  return `${from} had appended it, but ${loss}, and `
}
