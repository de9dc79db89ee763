// The settings, and their candidate values for randomized runs.

import { commonSetting, defineSettings, MS, type SettingsFrom, type Swarm } from '../../src/kit/index.ts'
import type { NumberSpec } from '../../src/kit/system/settings.ts'

function time<Key extends string>(
  key: Key,
  title: string,
  defaultMs: number,
  minMs: number,
  help: string,
): NumberSpec<Key> {
  return { key, title, help, type: 'time', default: defaultMs * MS, min: minMs * MS, max: 60_000 * MS }
}

export const settings = defineSettings([
  {
    key: 'probing',
    title: 'Probe targets',
    help: 'Whom a member pings in each protocol period. Round robin bounds the detection time; all-to-all does not scale.',
    type: 'choice',
    default: 'roundRobin',
    choices: [
      { value: 'roundRobin', title: 'One member, in shuffled round robin' },
      { value: 'random', title: 'One random member' },
      { value: 'all', title: 'Every member (all-to-all)' },
    ],
  },
  time(
    'periodUs',
    'Protocol period',
    200,
    10,
    'Each member starts one probe per period. A probe without an ack by the end of it fails.',
  ),
  time(
    'ackTimeoutUs',
    'Ack timeout',
    50,
    1,
    'Indirect probes start after this long. They need two more round trips before the period ends.',
  ),
  {
    key: 'indirectProbes',
    title: 'Indirect probes',
    help: 'How many other members are asked to ping a target that has not replied.',
    type: 'count',
    default: 3,
    min: 0,
    max: 10,
  },
  time(
    'suspicionUs',
    'Suspicion timeout',
    1_000,
    0,
    'How long a suspect has to refute before it is declared dead. 0: a failed probe declares it dead.',
  ),
  {
    key: 'retransmitFactor',
    title: 'Retransmit multiplier',
    help: 'A member piggybacks each update on this many messages, times log₂ of the cluster size. 0: no gossip.',
    type: 'count',
    default: 3,
    min: 0,
    max: 10,
  },
  time(
    'syncEveryUs',
    'Full sync interval',
    2_000,
    10,
    'How often a member exchanges its whole list with a peer, even one believed dead. This heals partitions.',
  ),
  time(
    'cacheTtlUs',
    'Client cache TTL',
    1_000,
    0,
    'How long a client reuses its list of instances. 0: it looks them up before every request.',
  ),
  commonSetting('latencyMinUs'),
  commonSetting('latencyMaxUs'),
  commonSetting('lossProbability'),
  commonSetting('duplicateProbability'),
  commonSetting('clientTimeoutUs', {
    default: 150 * MS,
    help: 'Without a reply for this long, a client retries at the next instance.',
  }),
  commonSetting('clientRetries', { default: 2 }),
  commonSetting('workloadEveryUs'),
])

export type GossipSettings = SettingsFrom<typeof settings>

export const swarm = {
  probing: ['roundRobin', 'roundRobin', 'random', 'all'],
  periodUs: [100 * MS, 200 * MS],
  ackTimeoutUs: [20 * MS, 50 * MS],
  indirectProbes: [0, 1, 3],
  suspicionUs: [0, 300 * MS, 1_000 * MS],
  retransmitFactor: [1, 3],
  syncEveryUs: [250 * MS, 500 * MS],
  cacheTtlUs: [0, 1_000 * MS],
  latencyMaxUs: [5 * MS, 15 * MS, 40 * MS],
} satisfies Swarm<GossipSettings>
