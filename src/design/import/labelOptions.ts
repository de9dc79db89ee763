// Reads the counts and options that a label states exactly, as in "API x3 (8 workers)". Everything else is a caption.

import type { Options } from '../design.ts'
import type { Kind } from '../kinds.ts'
import { connectionOptions, optionsOfKind } from '../options/catalog.ts'
import { type Match, matchOptions } from '../options/match.ts'
import { isDesignTextName, matchNamedOption } from '../options/named.ts'
import { tokenize } from '../options/quantity.ts'
import { checkValue, type OptionSpec } from '../options/spec.ts'
import { readConsistencyLevel, readReplicationFactor } from '../products/replicationTerms.ts'
import { type Description, omit } from '../products/resolve.ts'

/** Digits with separators or a scale, as in "1,500" and "10k". */
const NUMBER = String.raw`\d{1,3}(?:,\d{3})+|\d+(?:\.\d+)?[kKMB]|\d{1,7}`
const LARGE_NUMBER = String.raw`(?=\d{3}|[\d.]+[,kKMB])(?:${NUMBER})`
const MACHINES = 'servers|instances|nodes|pods|hosts|containers|vms|replicas'
const MULTIPLIER = new RegExp(
  String.raw`(?:[\s(]x(?!86\b|86_|64\b)|×|\s[*]) ?(${NUMBER})(?![\w.%])|(?:^|\()(${NUMBER}) ?[x×](?:\s|\))`,
)
const SERVERS = new RegExp(`^(${NUMBER}) (${MACHINES})$`, 'i')
const DAILY_USERS = new RegExp(`(${NUMBER})( million| billion)? (?:daily (?:active )?users|DAU)\\b`, 'i')
/** "Shard 2" is one of several, not two shards. */
const ORDINAL = /^(?:shard|replica|worker|node|partition|queue|thread|user)[ #-]*\d+$/i
/** A rate or a large amount at the end of a name. Other numbers can be part of it, as in "Tier 2 workers". */
const TRAILING_AMOUNT = new RegExp(
  String.raw`(?<=\s)(?:\d[\d,.]*[km]? ?(?:[rqt]ps|(?:req\w*)?/s(?:ec)?)|${LARGE_NUMBER} (?:${MACHINES}|shards|partitions|keys))$`,
  'i',
)
const MAX_PHRASE_LENGTH = 60
/** Without a number, most options are also ordinary words, such as "async" or "random". */
const UNMISTAKABLE =
  /^(?:round.robin|least.connections|circuit breaker|idempotency keys|write.(?:through|back)|(?:semi-|a)?sync replication|semi-sync|raft|quorum)$/i

function listPhrases(label: string): string[] {
  return label
    .replace(/(\d),(\d{1,2}%)/g, '$1.$2')
    .split(/[\n()[\];|·•]|,(?!\d)| - /)
    .map((phrase) => phrase.trim())
}

export function readCount(label: string, kind: Kind): number | undefined {
  const [, after, before] = MULTIPLIER.exec(label) ?? []
  const spelled = listPhrases(label)
    .map((phrase) => SERVERS.exec(TRAILING_AMOUNT.exec(phrase)?.[0] ?? phrase))
    .find((match) => match && !(kind === 'store' && /replicas/i.test(match[2]!)))
  return kind === 'users' ? undefined : readNumber(after ?? before ?? spelled?.[1] ?? '') || undefined
}

/** Returns 0 if the label states none. */
export function readDailyUsers(label: string): number {
  const [, digits = '', scale = ''] = DAILY_USERS.exec(label) ?? []
  return readNumber(digits + scale)
}

function readNumber(text: string): number {
  const [token] = tokenize(`${text} items`)
  return typeof token === 'object' ? Math.round(token.value) : 0
}

/** The valid options that the phrase states. */
function readPhrase(phrase: string, specs: readonly OptionSpec[]): Match[] {
  if (phrase.length > MAX_PHRASE_LENGTH || /^[\d\W]*$/.test(phrase)) return []
  const named = matchNamedOption(phrase, specs)
  const isWorded =
    (/\d/.test(phrase) || UNMISTAKABLE.test(phrase)) && !(named && isDesignTextName(phrase, named.spec))
  const worded = isWorded ? matchOptions(phrase.replace(/^primary ?\+/i, ''), specs) : null
  return (worded ?? (named ? [named] : [])).filter(({ spec, value }) => checkValue(spec, value) === null)
}

function readPhrases(phrases: readonly string[], specs: readonly OptionSpec[]): Options {
  const matches = phrases.flatMap((phrase) => readPhrase(phrase, specs))
  return Object.fromEntries(matches.map(({ spec, value }) => [spec.key, value]))
}

export interface LabelSettings extends Pick<Description, 'options' | 'replicationFactor' | 'levels'> {
  /** The phrases in parentheses or at the end of the name that look like settings, but set nothing. */
  readonly unread: readonly string[]
}

export function readComponentSettings(label: string, kind: Kind): LabelSettings {
  const [name = '', ...rest] = listPhrases(label)
  // A bare "30s" is more often a schedule or a timeout than a service time.
  const trailing = [...(TRAILING_AMOUNT.exec(name) ?? [])]
  const phrases = [...trailing, ...rest]
    .filter((phrase) => !ORDINAL.test(phrase))
    .filter((phrase) => !/^\W*[\d.]+ ?(?:s|sec\w*|m|min\w*|h|hours?|d|days?)$/i.test(phrase))
  const specs = optionsOfKind(kind)
  const factors = kind === 'store' || kind === 'log' ? phrases.filter(readReplicationFactor) : []
  const levels = kind === 'store' ? phrases.flatMap((phrase) => readConsistencyLevel(phrase) ?? []) : []
  const others = phrases.filter((phrase) => !factors.includes(phrase))
  const options = readPhrases(others, specs)
  const count = readCount(label, kind)
  const isRead = (phrase: string) =>
    factors.includes(phrase) ||
    (kind === 'users' && !('rate' in options) && DAILY_USERS.test(phrase)) ||
    levels.some((level) => level.phrase === phrase) ||
    (count !== undefined && readCount(`(${phrase})`, kind) === count) ||
    (others.includes(phrase) && readPhrase(phrase, specs).length > 0)
  const parenthesized = (label.match(/\([^()]*\)/g) ?? []).flatMap(listPhrases)
  return {
    options: kind === 'store' ? toDatabaseOptions(options, phrases, count) : options,
    replicationFactor: readReplicationFactor(factors.at(-1) ?? ''),
    levels,
    unread: [...trailing, ...parenthesized].filter(
      (phrase) => /(?<![\p{L}\d])\d|=/u.test(phrase) && !isRead(phrase),
    ),
  }
}

function toDatabaseOptions(options: Options, phrases: readonly string[], count: number | undefined): Options {
  if ('replicas' in options && phrases.includes('sync')) return { ...options, replication: 'sync' }
  // Unless the label lays out the groups, "9 nodes" counts the servers of all shards.
  const isTotal = options.nodes === count && !('shards' in options || 'replication' in options)
  return isTotal ? omit(options, ['nodes']) : options
}

export function readConnectionOptions(label: string, caller: Kind): Options {
  // A bare duration on an arrow is a latency, not a timeout.
  return readPhrases(
    listPhrases(label).filter((phrase) => !/^\W*[\d.]+ ?[µum]?s$/.test(phrase)),
    connectionOptions(caller),
  )
}
