// Rewrites the layouts that people use around their statements: titles, goals, and options listed under a name. Every
// character keeps its position, so that errors can point into the original text.

import { type Notice, note, warning } from '../../../kit/topology/grammar.ts'
import { quoted } from '../../../kit/util/result.ts'
import { kindOfName, parseKind } from '../../kinds.ts'
import { isDescription } from './brackets.ts'

/** "Design: Instagram", "SLO: p99 < 300ms" */
const REMARK =
  /^ *(?:design|title|problem|question|note|goals?|requirements?|sl[ao]s?|todo) *: (?!.*(?:[-=]>|→)).*/gim
/** "Write path:" above a line with an arrow, or a section's title. */
const HEADING =
  /^ *([\p{L} ]+): *(?=\n.*(?:[-=]>|→))|^ *(?:components|services|nodes|details|settings|assumptions): *$/gimu
/** "audio: listeners -> cdn" */
const LEAD_IN = /^ *([\p{L} ]+): +(?=([\p{L} _-]+?)(?:[^\p{L}\n]*?|\([^\n)]*\) *)(?:[-=]+>|→))/gmu
/** "api:" above indented lines of "key: value", as in YAML. */
const OPTION_BLOCK = /: *\n +(?:- )?[\w -]+[:=][^\n>→]+(?:\n +(?:- )?[\w -]+[:=][^\n>→]+)*(?=\n|$)/g
/** A cache reads its origin only on a miss anyway. */
const ON_MISS = /([\p{L}\p{N})])(,? +(?:on|if) (?:a )?(?:cache )?miss)(?= *(?:[-=]+>|→|$))/gimu
/** Indented lines that begin with an arrow. */
const ARROW_LIST = /(?:\n +(?:-+>|→)[^\n]+){2,}/g
/** "Speech to Text" */
const CONVERTER = /(\p{Lu}[\p{L}\d]*) to (?=\p{Lu})/gu
/** Its arrows carry only that operation. */
export const OPERATION_PATH = /^(read|write)(?:s| path| flow)?: /i
/** "lb = nginx" */
const DEFINITION = /^( *[\p{L}][\p{L}\p{N}_-]* +)=(?= [^>→\n]*$)/gmu
/** "spikes to 10k", "kill 2 api at 30s" */
const EVENT =
  /(?:, *)?\b(?:(?:spik|ramp|surg)\w* (?:up )?to \d|(?:kill|crash)(?:e?s)? (?:\S+ ){1,3}(?:at|after) \d)[^\n,;)\]>→-]*/gi
const DRAWN_ARROW = /[-=]>|→/
/** "lb -> 80% -> api" */
const WEIGHT_BOX = /([-=]+>|→) *([\d.]+%) *(?:[-=]+>|→)/g

export function flattenOutline(text: string, isRegion: (name: string) => boolean, notices: Notice[]): string {
  const body = removeRemarks(text, isRegion, notices)
    .replace(OPTION_BLOCK, (block) => block.replace('\n', ' ').replaceAll('\n', ',').replaceAll(' - ', '   '))
    .replace(DEFINITION, '$1:')
    .replace(ON_MISS, (_, last: string, words: string) => last + ' '.repeat(words.length))
    .replace(ARROW_LIST, (list) => markBranches(list, notices))
    .replace(
      WEIGHT_BOX,
      (all, arrow: string, share: string) => arrow + `${share} `.padStart(all.length - arrow.length),
    )
    .replace(/(\S) - >/g, '$1  ->')
  return body.replace(/.+/g, /[>→:]/.test(text) ? joinConverters : dashesToArrows)
}

function removeRemarks(text: string, isRegion: (name: string) => boolean, notices: Notice[]): string {
  const remove = (words: string, create: typeof note, reason: string) => {
    notices.push(create(`“${quoted(words.replace(/^,/, '').trim())}” ${reason}.`))
    return ' '.repeat(words.length)
  }
  const skip = (words: string) => remove(words, note, 'is read as a comment')
  const noEvents = 'is ignored: a design has no events. Use “Break it” to change traffic or crash a server'
  return text
    .replace(EVENT, (words) => remove(words, warning, noEvents))
    .replace(REMARK, skip)
    .replace(HEADING, (heading, name = '') => (isRegion(name.trim()) ? heading : skip(heading)))
    .replace(LEAD_IN, (leadIn, name: string, first: string) =>
      !isRegion(name) && isPathName(name, first) ? skip(leadIn) : leadIn,
    )
}

/** Beside drawn arrows, "to" between two unknown names is part of a name. */
function joinConverters(line: string): string {
  if (!DRAWN_ARROW.test(line)) return line
  return line.replace(CONVERTER, (all, word: string) => (kindOfName(word) ? all : `${word}-to-`))
}

/** "user - nginx - db". A single dash introduces options instead. */
function dashesToArrows(line: string): string {
  return line.split(' - ').length < 3 ? line : line.replaceAll(' - ', ' > ')
}

/** In "orders: service -> db" the word after the colon is a kind. */
function isPathName(name: string, next: string): boolean {
  const kind = parseKind(next.trim())
  if (OPERATION_PATH.test(`${name}: `)) return false
  if (/\b(?:path|flow)$/i.test(name)) return true
  return kind === null ? isDescription(next.trim()) : kind === 'users' && next.trim().toLowerCase() !== kind
}

/** Such lines continue a chain. But a database calls nothing, so with one in the middle they are branches of the line above. */
function markBranches(list: string, notices: Notice[]): string {
  const lastNameOf = (line: string) =>
    /\p{L}[\p{L}\d _-]*?(?= *(?:[(x×*]\s*\d|\(|$))/u.exec(line.split(/[>→]/).at(-1)!)?.[0] ?? ''
  const hasDatabase = list
    .split('\n')
    .slice(1, -1)
    .some((line) => kindOfName(lastNameOf(line)) === 'store')
  const isChain = !hasDatabase || /[>→] *(?:[\w ]*(?:replica|standby|slave)|cdc|debezium)/i.test(list)
  notices.push(
    note(
      isChain
        ? 'The indented arrows continue one chain. For branches, begin each with “|->”.'
        : 'The indented arrows are read as branches of the line above.',
    ),
  )
  if (isChain) return list
  return list.replace(
    /(\n *) (-+>|→)/g,
    (_, indent: string, arrow: string) => `${indent}${arrow === '→' ? '└' : '|'}${arrow}`,
  )
}
