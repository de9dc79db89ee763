// Determines from the acceptors' disks which value each Paxos Commit instance has chosen. A vote is chosen once a
// majority has accepted it in the same ballot. An acceptor may have logged the vote either with the full set of votes
// or with a promise. Checks that each instance chooses at most one value, and that a leader commits only on the basis
// of chosen votes.

import { majorityOf } from '../protocol/paxosCommit/acceptorGroup.ts'
import type { AcceptorRecord, Transaction } from '../protocol/state.ts'
import { isSite } from '../protocol/state.ts'
import type { Report, SiteView, WorldView } from '../system.ts'
import type { Fate, Instances, NodeMemo, Truth } from './truth.ts'
import { fateOf } from './truth.ts'

/**
 * Tracks an acceptor's log record until it is durable. The acceptor's state says which fsync covers the transaction's
 * latest record. Earlier records written in the same event are covered by the next fsync.
 */
export function onAcceptorRecord(memo: NodeMemo, node: SiteView, at: number, record: AcceptorRecord): void {
  const { memory } = node
  const later = node.disk.log.slice(at + 1)
  const isLast = !later.some(({ role, tx }) => role === 'acceptor' && tx === record.tx)
  const syncs = memory?.syncs ?? 0
  const after = isLast ? (memory?.acceptances[record.tx]?.after ?? 0) : syncs + 1
  memo.accepting.push({ at, after, record })
}

/** Counts the acceptor records that have become durable. After a crash, counts the records that survived. */
export function watchAcceptor(
  truth: Truth,
  node: SiteView,
  memo: NodeMemo,
  nowUs: number,
  report: Report,
): void {
  if (memo.accepting.length === 0) return
  const { memory } = node
  const isOnDisk = ({ at, after }: NodeMemo['accepting'][number]) =>
    memory === null ? at < node.disk.log.length : after <= memory.syncs
  for (const { record } of memo.accepting.filter(isOnDisk)) count(truth, node.id, record, nowUs, report)
  memo.accepting = memory === null ? [] : memo.accepting.filter((one) => !isOnDisk(one))
}

function count(truth: Truth, acceptor: string, record: AcceptorRecord, nowUs: number, report: Report): void {
  const fate = fateOf(truth, record.tx, nowUs)
  const { acceptors, chosen } = instancesOf(fate)
  for (const { site, vote, ballot } of record.kept) {
    const name = `${site} ${ballot} ${vote}`
    const known = acceptors[name] ?? []
    if (known.includes(acceptor)) continue
    acceptors[name] = [...known, acceptor]
    if (acceptors[name].length !== majorityOf(record.council)) continue
    const before = chosen[site]
    chosen[site] ??= vote
    if (before !== undefined && before !== vote) report.violate('oneValue', fate.tx, site, before, vote)
  }
}

function instancesOf(fate: Fate): Instances {
  fate.instances ??= { acceptors: {}, chosen: {}, promised: {} }
  return fate.instances
}

/** Records the promises that a leader has received, and checks that each acceptor still remembers its promise. */
export function watchPromises(
  truth: Truth,
  world: WorldView,
  { tx, lead }: Transaction,
  report: Report,
): void {
  if (lead === undefined || lead.ballot === 0) return
  const { promised } = instancesOf(fateOf(truth, tx, world.nowUs))
  for (const id of Object.keys(lead.promised)) {
    if ((promised[id] ?? 0) >= lead.ballot) continue
    promised[id] = lead.ballot
    const acceptor = world.nodes.filter(isSite).find((node) => node.id === id)
    if (acceptor !== undefined) checkPromise(tx, acceptor, lead.ballot, report)
  }
}

/** Checks that a restarted acceptor remembers all its promises. */
export function checkPromises({ fates }: Truth, acceptor: SiteView, report: Report): void {
  for (const { tx, instances } of Object.values(fates))
    checkPromise(tx, acceptor, instances?.promised[acceptor.id] ?? 0, report)
}

function checkPromise(tx: string, { id, memory }: SiteView, ballot: number, report: Report): void {
  if (memory === null || ballot === 0) return
  const kept = memory.acceptances[tx]?.promised ?? 0
  if (kept < ballot) report.violate('promiseKept', id, tx, ballot, kept)
}

/**
 * Called when a leader decides to commit. Checks that every participant's Paxos instance has chosen a yes or read-only
 * vote.
 */
export function checkChosen(
  { tx, instances }: Fate,
  members: readonly string[],
  node: string,
  report: Report,
): void {
  const isYes = (site: string) => (instances?.chosen[site] ?? 'no') !== 'no'
  const missing = members.find((site) => !isYes(site))
  if (missing !== undefined) report.violate('onlyChosen', tx, node, missing)
}
