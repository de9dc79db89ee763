// A payment provider's card, its row in the table of logs, and its line in the ledger.

import {
  type CellPicture,
  type DrawnNode,
  PLAIN_NODE,
  type RowPicture,
  type TableRowPicture,
  tablePart,
} from '../../../src/kit/index.ts'
import type { LedgerPicture } from '../../../src/kit/pictures/transactionsPicture.ts'
import { heldOn, type ProviderMemory, type ProviderRecord, takenFrom } from '../protocol/payment/provider.ts'
import type { ChargeStatus } from '../protocol/payment/providerMessages.ts'
import type { PictureView } from '../system.ts'
import { hueOfName } from './hue.ts'

type Node = PictureView['nodes'][number] & { readonly process: 'provider' }

const CHARGE_LINES = 2
const RECENT_RECORDS = 20

const STANDINGS: Readonly<Record<ChargeStatus, Pick<RowPicture, 'text' | 'state'>>> = {
  onHold: { text: 'authorized', state: 'pending' },
  captured: { text: 'charged', state: 'committed' },
  refunded: { text: 'refunded', state: 'stale' },
  voided: { text: 'released', state: 'stale' },
  declined: { text: 'declined', state: 'stale' },
  cancelled: { text: 'cancelled', state: 'stale' },
}

/** Draws the provider's card. Its ledger is on disk, so a crash removes only the unsynced entries from the card. */
export function providerCard({ disk: { log }, memory, syncedLengths }: Node): DrawnNode {
  const rows: RowPicture[] = []
  for (
    let i = log.length - 1;
    i >= Math.max(0, log.length - RECENT_RECORDS) && rows.length < CHARGE_LINES;
    i--
  ) {
    const { key, amount, standing } = log[i]!
    if (rows.some((row) => row.key === key)) continue
    const { text, state } = STANDINGS[standing]
    const isVolatile = i >= (syncedLengths.log ?? 0)
    rows.push({
      key,
      text: amount > 0 ? `$${amount} ${text}` : text,
      state: state!,
      hue: hueOfName(key),
      isVolatile,
    })
  }
  const total = new Set(log.map(({ key }) => key)).size
  const card = log.slice(-RECENT_RECORDS).findLast((record) => record.card !== '')?.card
  const paid = memory === null || card === undefined ? null : takenFrom(memory, card)
  return {
    ...PLAIN_NODE,
    glyph: 'provider',
    letter: 'B',
    role: 'payment provider',
    caption: memory === null ? 'crashed' : 'payment provider',
    value: `$${paid ?? 0}`,
    parts: [{ ...tablePart('charges by idempotency key', CHARGE_LINES, rows), total }],
    detail: paid === null ? null : `${card} has paid $${paid} in total`,
  }
}

/** The totals of all payment cards, such as "c1 paid 40, reserved on c2: 40". */
function cardTotalsText(memory: ProviderMemory): string {
  const cards = Object.keys(memory.cards)
  const texts = cards.flatMap((card) => [
    ...amountText(takenFrom(memory, card), `${card} paid`),
    ...amountText(heldOn(memory, card), `reserved on ${card}:`),
  ])
  return texts.length === 0 ? 'no charges yet' : texts.join(', ')
}

function amountText(amount: number, what: string): readonly string[] {
  return amount > 0 ? [`${what} ${amount}`] : []
}

export function providerRow(
  { id, up, disk, syncedLengths }: Node,
  hidden: number,
  longest: number,
): TableRowPicture {
  const { log } = disk
  const cells = Array.from({ length: longest - hidden }, (_, i) => {
    const record = log[hidden + i]
    return record === undefined ? null : cellOf(record, hidden + i < (syncedLengths.log ?? 0))
  })
  return { node: id, isUp: up, cells, barAfter: 0, end: up ? '' : 'down' }
}

function cellOf({ key, standing }: ProviderRecord, isOnDisk: boolean): CellPicture {
  const common = { state: 'committed', isApplied: false, isMatched: false } as const
  return {
    ...common,
    tag: key,
    text: standing === 'onHold' ? 'held' : standing,
    hue: hueOfName(key),
    isOnDisk,
  }
}

export function providerLedgerRow({ id, memory }: Node): LedgerPicture['rows'][number] {
  return { node: id, cells: [memory === null ? 'down' : cardTotalsText(memory), 'nobody'], isHalf: false }
}
