// Compares each account's balance across the writer and the read models, to show which nodes are behind and which have
// lost or repeated an event.

import { agreementOn, type Copy, type KeyPicture } from '../../../src/kit/index.ts'
import { logIn } from '../observer/modelChecks.ts'
import { type Balances, balanceIn } from '../protocol/log.ts'
import { countApplications, type EventRange } from '../protocol/readModel.ts'
import { servedModelOf } from '../protocol/state.ts'
import type { NodeView, PictureView } from '../system.ts'

interface ServedBalances {
  readonly id: string
  readonly balances: Balances
  readonly made: readonly EventRange[]
}

export function keysShown(view: PictureView): readonly KeyPicture[] {
  const log = logIn(view)
  const showing = view.nodes.flatMap((node) => servedBalancesOf(node))
  const keys = [...new Set(log.map(({ key }) => key))].sort()
  return keys.map((key) => {
    const own = log.filter((event) => event.key === key).map(({ n }) => n)
    const copies = showing.map(({ id, balances }): Copy => {
      const text = String(balanceIn(balances, key))
      return { node: id, name: text, text, tone: 1 + Math.abs(balanceIn(balances, key)) / 10 }
    })
    const of = (node: string) => showing.find(({ id }) => id === node)!
    // A read model counts as behind only if it lacks an event that the other one has. Applying an event twice does not
    // put a read model ahead.
    const lacks = (one: Copy, other: Copy) =>
      own.some((n) => countApplications(of(one.node), n) === 0 && countApplications(of(other.node), n) > 0)
    const shown = agreementOn(key, copies, lacks, [])
    const { shows } = shown
    return { ...shown, shows: shows.length > 1 ? shows : shows.map((each) => ({ ...each, hue: null })) }
  })
}

function servedBalancesOf({ id, process, disk, memory }: NodeView): readonly ServedBalances[] {
  if (memory === null || process === 'client') return []
  if (process === 'projector') {
    const { balances, made } = servedModelOf(disk)
    return [{ id, balances, made }]
  }
  const { model } = memory
  return [{ id, balances: model.balances, made: [[1, model.upTo]] }]
}
