// Locks, waits, saga steps and balances, of this run or of the two that are compared.

import { Transactions } from '../panels/Transactions.tsx'
import { SideBySide } from '../stage/SideBySide.tsx'
import './transactions.css'

export function TransactionsView() {
  return (
    <div className="transactions-place">
      <SideBySide>{({ transactions }) => transactions && <Transactions picture={transactions} />}</SideBySide>
    </div>
  )
}
