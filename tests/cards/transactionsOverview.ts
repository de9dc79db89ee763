// What a coordinator's list of other transactions or sagas must show. Which finished ones it lists is the view's choice.

import assert from 'node:assert/strict'
import { recover } from '../../sims/transactions/protocol/recovery.ts'
import type { Memory, RequestRecord, Saga, Transaction } from '../../sims/transactions/protocol/state.ts'
import type { Oracle } from './oracle.ts'

type Args = Parameters<Oracle>

function transactionText(
  { phase, outcome, parts, tell, council, ...got }: Transaction,
  isUp: boolean,
): string {
  if (!isUp) return outcome ? `${outcome} on disk` : 'undecided'
  const sites = parts.map(({ site }) => site)
  const missing = (among: readonly string[], replies: object, one: string, many: string) => {
    const ids = among.filter((id) => !(id in replies))
    return ids.length === 1 ? `${ids[0]}${one}` : `${ids.length} ${many}`
  }
  const voters = sites.filter((id) => got.votes[id] === 'yes')
  return {
    works: `awaits ${missing(sites, got.worked, ' reply', 'replies')}`,
    votes: council ? 'awaits acceptors' : `awaits ${missing(sites, got.votes, ' vote', 'votes')}`,
    precommits: `pre-commit to ${missing(voters, got.acks, '', 'sites')}`,
    decides: `logging ${outcome ?? 'commit'}`,
    tells: `${outcome}; ${missing(tell, got.acks, '', 'sites')} to ack`,
    asks: 'asks for the outcome',
    claims: 'awaits acceptors',
    proposes: 'awaits acceptors',
  }[phase]
}

function sagaText({ direction, step, parts, attempts }: Saga, isUp: boolean): string {
  const where = attempts > 1 ? `, ${parts[step]!.site}, try ${attempts}` : ` at ${parts[step]!.site}`
  return `${direction === 'forward' ? 'step' : 'undo'} ${step + 1}${isUp ? where : ' unconfirmed'}`
}

const CAUSES: Readonly<Record<string, RegExp>> = {
  tooSlow: /: (no \w+ reply|no reply from \d|timeout)$/,
  noVote: /: (no \w+ vote|no vote from \d|missing vote)$/,
  noStep: /: (no \w+ reply|step timed out)$/,
  lockTimeout: /: lock timeout$/,
  tooFew: /: (insufficient (funds|balance)|out of stock)$/,
}

function checkFinished({ outcome, why }: RequestRecord, text: string): void {
  assert.match(text, outcome === 'commit' ? /^(committed|completed)$/ : /^(abort|failed): /)
  if (outcome === 'abort' && why in CAUSES) assert.match(text, CAUSES[why]!)
}

export function overview(
  node: Args[0],
  { settings, subject }: Args[1] & { subject: string | undefined },
  card: Args[2],
): ReturnType<Oracle> {
  if (settings.workloadEveryUs === 0) return {}
  const { deals, sagas, requests }: Memory = node.memory ?? recover(node.disk, 0, false)
  const rows: Record<string, string> = {}
  for (const each of Object.values(deals)) rows[each.tx] = transactionText(each, node.up)
  for (const each of Object.values(sagas)) rows[each.tx] = sagaText(each, node.up)
  const part = card.parts!.at(-1)!
  for (const { key, text } of part.kind === 'table' ? part.rows : []) {
    if (key in rows) continue
    const known = Object.values(requests).find(({ tx }) => tx === key)
    if (known) checkFinished(known, text)
    else assert.ok(text === 'no record' && node.disk.log.every(({ tx }: { tx: string }) => tx !== key), key)
    rows[key] = text
  }
  delete rows[subject ?? '']
  return { [settings.protocol === 'orchestrated' ? 'other sagas' : 'other transactions']: { rows } }
}
