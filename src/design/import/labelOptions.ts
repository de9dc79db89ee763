// Reads the counts and options that a label states exactly, as in "API x3 (8 workers)". Everything else is a caption.

import type { Options } from '../design.ts'
import type { Kind } from '../kinds.ts'
import { connectionOptions, optionsOfKind } from '../options/catalog.ts'
import { matchOptions } from '../options/match.ts'
import { checkValue, type OptionSpec } from '../options/spec.ts'

const MULTIPLIER = /(?:[\s(]x(?!86|64)|×|\s[*]) ?(\d{1,4})(?![\w.%])|(?:^|\()(\d{1,4}) ?[x×](?:\s|\))/
const SERVERS = /^(\d{1,4}) (servers|instances|nodes|pods|hosts|containers|vms|replicas)$/i
/** "Shard 2" is one of several, not two shards. */
const ORDINAL = /^(?:shard|replica|worker|node|partition|queue|thread|user)[ #-]*\d+$/i
/** Other numbers in a name can be part of it, as in "Tier 2 workers". */
const TRAILING_RATE = /(?<=\s)\d[\d,.]*k? ?(?:[rqt]ps|(?:req\w*)?\/s(?:ec)?)$/i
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
    .map((phrase) => SERVERS.exec(phrase))
    .find((match) => match && !(kind === 'store' && /replicas/i.test(match[2]!)))
  return kind === 'users' ? undefined : Number(after ?? before ?? spelled?.[1]) || undefined
}

function readPhrases(phrases: readonly string[], specs: readonly OptionSpec[]): Options {
  const matches = phrases
    .filter(
      (phrase) =>
        phrase.length <= MAX_PHRASE_LENGTH &&
        !/^[\d\W]+$/.test(phrase) &&
        (/\d/.test(phrase) || UNMISTAKABLE.test(phrase)),
    )
    .flatMap((phrase) => matchOptions(phrase.replace(/^primary ?\+/i, ''), specs) ?? [])
    .filter(({ spec, value }) => checkValue(spec, value) === null)
  return Object.fromEntries(matches.map(({ spec, value }) => [spec.key, value]))
}

export function readComponentOptions(label: string, kind: Kind): Options {
  const [name = '', ...rest] = listPhrases(label)
  // A bare "30s" is more often a schedule or a timeout than a service time.
  const phrases = [...(TRAILING_RATE.exec(name) ?? []), ...rest]
    .filter((phrase) => !ORDINAL.test(phrase))
    .filter((phrase) => !/^\W*[\d.]+ ?(?:s|sec\w*|m|min\w*|h|hours?|d|days?)$/i.test(phrase))
  const options = readPhrases(phrases, optionsOfKind(kind))
  const mode =
    kind === 'store' && 'replicas' in options ? phrases.find((phrase) => phrase === 'sync') : undefined
  return mode === undefined ? options : { ...options, replication: mode }
}

export function readConnectionOptions(label: string, caller: Kind): Options {
  // A bare duration on an arrow is a latency, not a timeout.
  return readPhrases(
    listPhrases(label).filter((phrase) => !/^\W*[\d.]+ ?[µum]?s$/.test(phrase)),
    connectionOptions(caller),
  )
}
