// Kafka's generated questions, against textbook rules.

import { durability } from '../../sims/kafka/questions/durability.ts'
import { ordering } from '../../sims/kafka/questions/ordering.ts'
import { rebalance } from '../../sims/kafka/questions/rebalance.ts'
import { checkFamily } from './checks.ts'

checkFamily(durability, ({ acks, minIsr, isUnclean, down, isFetched }) => {
  const isr = 3 - down.length
  if (acks === 'all' && (isr < minIsr || (isr > 1 && !isFetched))) return 'Not acknowledged'
  if (isr === 1 && !isUnclean) return 'Acknowledged, but the partition goes offline'
  return isr > 1 && isFetched
    ? 'Acknowledged, and the new leader has it'
    : 'Acknowledged, but the new leader lacks it'
})

checkFamily(ordering, ({ partitions, isKeyed, isIdempotent, fault }) => {
  if (fault === 'ack') return isIdempotent ? 'x=1, x=2' : 'x=1, x=2, x=1'
  const sharesPartition = isKeyed || partitions === 1
  return sharesPartition && (fault === 'slow' || isIdempotent) ? 'x=1, x=2' : 'x=2, x=1'
})

checkFamily(rebalance, ({ partitions, consumers, isCooperative, crashed }) => {
  const fairShare = (nth: number, members: number) =>
    Math.floor(partitions / members) + (nth <= partitions % members ? 1 : 0)
  const moved = crashed === null ? fairShare(consumers + 1, consumers + 1) : fairShare(crashed, consumers)
  return ['None', 'One', 'Two', 'Three'][isCooperative ? moved : partitions]!
})
