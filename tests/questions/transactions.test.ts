// The generated questions on distributed transactions, against textbook rules.

import { blocking } from '../../sims/transactions/questions/blocking.ts'
import { outbox } from '../../sims/transactions/questions/outbox.ts'
import { payment } from '../../sims/transactions/questions/payment.ts'
import { checkFamily } from './checks.ts'

checkFamily(blocking, ({ fault, stockVote, isCooperative }) => {
  if (fault === 'beforePrepare' || fault === 'beforeVote') return 'It aborts'
  const isCoordinatorUp = fault === 'afterVote'
  const doesPeerKnow = stockVote === 'no' || fault === 'betweenSends'
  if (!isCoordinatorUp && !(isCooperative && doesPeerKnow)) return 'It stays blocked, holding its lock'
  return stockVote === 'yes' ? 'It commits' : 'It aborts'
})

checkFamily(payment, ({ retries, isKeyReused, losses }) => {
  const keys = new Set<number>()
  for (let attempt = 0; attempt <= retries; attempt++) {
    if (losses[attempt] !== 'request') keys.add(isKeyReused ? 0 : attempt)
    if (losses[attempt] === undefined) break
  }
  return ['Never', 'Once', 'Twice', 'Three times'][keys.size]!
})

checkFamily(outbox, ({ hasOutbox, isDeduplicated, loss, crashPoint }) => {
  if (crashPoint === 'beforeCommit') return 'It never reaches Payment'
  const beforeCrash = Number(loss === 'ack') + Number(crashPoint !== 'beforeDelivery')
  const afterRestart = Number(hasOutbox && crashPoint !== 'never')
  const twice = `It arrives twice, and Alice pays ${isDeduplicated ? 'once' : 'twice'}`
  return ['It never reaches Payment', 'It arrives once', twice][beforeCrash + afterRestart]!
})
