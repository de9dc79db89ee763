// Puts text in the past tense. Commands and "Why not?" answers are worded for the present, and the account retells them.

const IRREGULAR: Readonly<Record<string, string>> = {
  become: 'became',
  begin: 'began',
  commit: 'committed',
  cost: 'cost',
  cut: 'cut',
  drop: 'dropped',
  get: 'got',
  give: 'gave',
  hear: 'heard',
  hold: 'held',
  keep: 'kept',
  know: 'knew',
  lead: 'led',
  leave: 'left',
  make: 'made',
  read: 'read',
  run: 'ran',
  say: 'said',
  send: 'sent',
  set: 'set',
  take: 'took',
  tell: 'told',
  transfer: 'transferred',
  win: 'won',
  withdraw: 'withdrew',
}

const AUXILIARIES: Readonly<Record<string, string>> = {
  is: 'was',
  are: 'were',
  has: 'had',
  have: 'had',
  can: 'could',
  cannot: 'could not',
  will: 'would',
  does: 'did',
  do: 'did',
  must: 'had to',
}

const BEFORE_INFINITIVE = ['not', 'cannot', 'to', 'may', 'must', 'can', 'will']

/** These are never nouns in an answer. */
const VERBS =
  `aborts accepts activates acts applies arrives asks becomes begins believes blocks continues costs crosses drops elects
  expires finishes follows gets gives hears holds keeps knows lacks leads learns leaves needs reaches receives redirects rejects
  removes renews replaces says sends shows starts stays takes uses waits wins`.split(/\s+/)

/** These are verbs only if their subject comes right before them. */
const VERBS_OR_NOUNS = ['answers', 'commits', 'lists', 'replies', 'retries', 'times', 'transfers', 'tries']
const PLURAL_VERBS = ['reach', 'wait', 'need']
const PLURAL_SUBJECT = /(s|s still|reply) $/

/** Resolves the `[present|past]` alternatives in the text of a condition. */
export function chooseTense(text: string, isPresent: boolean): string {
  return text.replace(/\[([a-z ]+)\|([a-z ]+)\]/g, isPresent ? '$1' : '$2')
}

export function pastOf(verb: string): string {
  return IRREGULAR[verb] ?? `${verb.replace(/e$/, '').replace(/([^aeiou])y$/, '$1i')}ed`
}

/** A verb that this does not know stays in the present tense. `names`, such as node ids and keys, are never changed. */
export function toPastTense(text: string, names: readonly string[]): string {
  // "Must not" is matched whole and kept, because it has no past tense with the same meaning.
  return text.replace(/must not\b|[\w’=-]+/g, (word, at: number) => {
    const before = text.slice(0, at)
    const previous = before.split(' ').at(-2) ?? ''
    if (names.includes(word) || BEFORE_INFINITIVE.includes(previous)) return word
    if (Object.hasOwn(AUXILIARIES, word)) return AUXILIARIES[word]!
    if (PLURAL_VERBS.includes(word) && PLURAL_SUBJECT.test(before)) return pastOf(word)
    const hasSubject = [...names, 'it', 'session'].includes(previous)
    return VERBS.includes(word) || (hasSubject && VERBS_OR_NOUNS.includes(word)) ? pastOf(stemOf(word)) : word
  })
}

function stemOf(verb: string): string {
  return verb.endsWith('ies') ? `${verb.slice(0, -3)}y` : verb.replace(/(ss|sh|ch)es$|s$/, '$1')
}
