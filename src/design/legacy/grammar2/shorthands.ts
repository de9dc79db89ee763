// Phrases in a component's brackets that do not map to a single option: they set the server count, set several options,
// or are ignored.

import type { Kind } from '../../kinds.ts'
import { DATABASE_OPTIONS } from '../../options/data.ts'
import { SERVER_KINDS } from '../../options/servers.ts'
import { forKinds, type NumberType, numberOption, type OptionSpec, switchOption } from '../../options/spec.ts'

const NOT_USERS: readonly Kind[] = [...SERVER_KINDS, 'queue', 'log']

function shorthand(
  key: string,
  kinds: readonly Kind[],
  type: NumberType,
  spellings: string,
  min = 1,
): OptionSpec {
  return { ...numberOption(key, key, type, '', { min, spellings: [spellings] }), kinds }
}

const SERVERS =
  '#|x #|# x|× #|# ×|* #|count #|# servers|# instances|# nodes|# pods|# hosts|# machines|# containers|# tasks|# dynos|# vms|# boxes'

export const SHORTHANDS: readonly OptionSpec[] = [
  shorthand('count', NOT_USERS, 'count', SERVERS),
  shorthand('count', ['service', 'balancer', 'limiter'], 'count', '# replicas|# copies|# consumers'),
  shorthand('count', ['service'], 'count', 'max #|max # instances|max # servers|max # replicas|up to #'),
  shorthand('count', ['service', 'balancer', 'limiter', 'cache'], 'count', 'n #'),
  shorthand('count', ['cache'], 'count', '# shards'),
  shorthand('count', ['cdn'], 'count', '# edges|# pops'),
  shorthand(
    'copies',
    ['store'],
    'count',
    'rf #|replication factor #|# copies|replication #|replicated # x|# x replication|# way replication|# x replicated',
  ),
  shorthand(
    'dailyUsers',
    ['users'],
    'count',
    '# dau|# daily active users|# daily users|# users per day|# users / day',
  ),
  shorthand('population', ['users'], 'count', '# users|# clients'),
  shorthand('peakFactor', ['users'], 'count', 'peak # x|peak x #|peak factor #|peak # x average'),
  shorthand('intervalUs', ['users'], 'time', 'every #|once every #'),
  shorthand('readRate', ['users'], 'rate', '# reads', 0),
  shorthand('writeRate', ['users'], 'rate', '# writes', 0),
  { ...DATABASE_OPTIONS.find(({ key }) => key === 'idempotencyKeys')!, kinds: ['users'] },
  ...forKinds(
    ['store'],
    [
      switchOption('primary', '', '', {
        spellings: [
          'primary|leader|master|writer|single leader|one primary|1 primary|1 leader|1 master|1 writer',
        ],
      }),
    ],
  ),
]

interface Unmodeled {
  readonly pattern: RegExp
  readonly kinds: readonly Kind[]
  /** Why the phrase is ignored; null if it only describes the component's default behavior. */
  readonly reason: string | null
  readonly code?: 'ignoredReplication'
}

/**
 * Real-world properties that the simulator does not model. They are accepted with a warning, so that the rest of the
 * design still runs.
 */
export const UNMODELED: readonly Unmodeled[] = [
  { pattern: /^zipf(?:ian)?$/i, kinds: ['users'], reason: null },
  {
    pattern: /^(?:avg|average)\b/i,
    kinds: ['users'],
    reason: 'a run has one rate. Write it as in “500 req/s”',
  },
  {
    pattern: /^(?:sticky(?: sessions?)?|session affinity|ip[ _-]hash)$/i,
    kinds: ['balancer'],
    reason: 'sessions are not modeled. “hash by key” keeps a key on one server',
  },
  {
    pattern: /^(?:max|(?:max[ _])?(?:size|length|depth|capacity))[\s=:]*[\d,]+[km]?$/i,
    kinds: ['queue', 'log'],
    reason: 'queues are unbounded',
  },
  {
    pattern: /^(?:cpu|mem(?:ory)?)[\s=:]*[\d.]+ ?(?:m|[mg]i)$|^batch(?:es)?(?: size| of)?[\s=:]*\d/i,
    kinds: NOT_USERS,
    reason: 'capacity follows from workers and service time',
  },
  {
    pattern: /^(?:p\d\d+|sl[ao])\b|\bp\d\d+$/i,
    kinds: [...NOT_USERS, 'users'],
    reason: 'percentiles are measured, not set. Give the mean service time, as in “20ms”',
  },
  {
    pattern: /^(?:eviction[\s=:]*)?lru(?: eviction)?$|^in[- ]memory$|^cluster(?:ed)?$/i,
    kinds: ['cache', 'cdn'],
    reason: null,
  },
  {
    pattern: /^(?:stateless|internal)$|^l[47]$|^layer [47]$|^active[- /]active$/i,
    kinds: ['service', 'balancer', 'limiter'],
    reason: null,
  },
  {
    pattern: /^(?=.*\d).*\b(?:replicas?|masters?)\b/i,
    kinds: ['cache'],
    reason: 'a cache has no replicas. With several servers, as in “x3”, they split the keys',
  },
  {
    pattern: /^active[- /](?:passive|standby)$/i,
    kinds: ['balancer', 'limiter'],
    reason: 'all of its servers are active. With “x2”, one takes over from the other',
  },
  { pattern: /^(?:at[- ]least[- ]once|durable|async|asynchronous)$/i, kinds: ['queue', 'log'], reason: null },
  {
    pattern: /^(?:partitioned |keyed )?by [\w ]+$|^consistent hashing$/i,
    kinds: ['store', 'log'],
    reason: null,
  },
  {
    pattern: /^(?:latency[\s=:]*[\d.]+ ?[uµm]?s|[\d.]+ ?[uµm]?s latency)$/i,
    kinds: ['queue', 'log'],
    reason: 'a queue or log adds no latency of its own',
  },
  {
    pattern:
      /^(?=.*\d)(?:.*\b(?:rf|replication|brokers?|acks|retention)(?![a-z]).*|\d+ replicas?)$|^acks[\s=:]*all$/i,
    kinds: ['queue', 'log'],
    reason: 'a queue or log is one durable node without replication',
    code: 'ignoredReplication',
  },
  {
    pattern: /^[a-z\s=:]*[\d.]+ ?[kmgt]i?b\b[a-z ]*$/i,
    kinds: [...NOT_USERS, 'users'],
    reason: 'sizes in bytes are not modeled',
  },
  {
    pattern:
      /^(?:https?|grpc|rest|graphql|websockets?|tcp|tls|ssl|go|golang|java|python|node|node\.js|ruby|rust|php)$/i,
    kinds: [...NOT_USERS, 'users'],
    reason: 'protocols and languages are not modeled',
  },
]
