// The topology and step helpers that the Kafka lessons share.

import * as kit from '../../../src/kit/index.ts'
import { formatRecord } from '../protocol/log.ts'
import type { Partition, Scenario, Story } from '../system.ts'

export function topology(brokers: number, consumers: number, producers = 1): kit.ScenarioNode[] {
  return kit.labelNodes([
    ...kit.numberedNodes('b', brokers, 'broker'),
    ...kit.numberedNodes('k', 1, 'controller'),
    ...kit.numberedNodes('w', consumers, 'consumer'),
    ...kit.numberedNodes('c', producers, 'client'),
  ])
}

/** By now the leaders are known and the group has formed. */
const opensAt = (story: Story): kit.Row => story.at(280 * kit.MS)

export const LESSON = {
  sim: 'kafka',
  minutes: 3,
  seed: '1',
  rules: [],
  opensAt,
  press: { label: 'Next', does: 'next' },
  // Brokers exchange messages constantly.
  hidesOtherMessages: true,
} satisfies Partial<Scenario>

/** A constant latency makes the steps happen in the same order with every seed. */
export const TIMING = { latencyMinUs: 10 * kit.MS, latencyMaxUs: 10 * kit.MS }

export function formatLog(
  story: Story,
  broker: kit.NodeId,
  row: kit.Row,
  partition: Partition = 'P0',
): string {
  return story.node(broker, row, 'broker').disk[partition].map(formatRecord).join(' ')
}

export function onlyIf<Moment>(moment: Moment | null, holds: (moment: Moment) => unknown): Moment | null {
  return moment !== null && holds(moment) ? moment : null
}
