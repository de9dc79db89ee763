// Tokenizes text for search, ignoring case, accents, punctuation, word endings and filler words.

export function wordsOf(text: string): readonly string[] {
  return text
    .toLowerCase()
    .normalize('NFKD')
    .replaceAll(/[\u0300-\u036f’']/g, '')
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean)
}

/** Strips the plural ending from words such as "replicas", "queries" and "losses". */
export function stem(word: string): string {
  if (word.length < 4 || /(?:ss|us|is)$/.test(word)) return word
  return word
    .replace(/ies$/, 'y')
    .replace(/(ss|x|[^a]ch|sh)es$/, '$1')
    .replace(/s$/, '')
}

/** Strips the endings of a stemmed word too, so that "detect", "detection" and "detector" are one word. */
function stripEnding(word: string): string {
  const stripped = word.replace(/(?<=.{3})(?:ing|ed)$/, '').replace(/(?<=.{4})(?:ion|ure|or|er|ly|al)$/, '')
  return stripped.replace(/(?<=.{3})(?:e|y|i|cy|t(?<=ent))$/, '').replace(/(.)\1$/, '$1')
}

/** Words that people use for the same thing when they describe a problem. */
const SYNONYMS: ReadonlyMap<string, string> = new Map(
  [
    'fail crash die died dead down',
    'node server machine instance broker',
    'database db',
    'primary master',
    'replica slave secondary follower',
    'stale outdated',
    'lag behind',
    'duplicate twice double',
    'spike burst surge',
    'overload overwhelm hammer',
    'lose lost loss disappear vanish',
    'update edit',
    'charge bill',
    'read see',
    'timestamp time date',
    'choose pick',
  ].flatMap((line) => {
    const roots = line.split(' ').map(stripEnding)
    return roots.map((root) => [root, roots[0]!] as const)
  }),
)

/** Reduces a stemmed word to a root that it shares with its other forms and its synonyms. */
export function rootOf(word: string): string {
  const root = stripEnding(word)
  return SYNONYMS.get(root) ?? root
}

const FILLER_WORDS = new Set(
  [
    'a an the all some any too very so it its this that there i my we our you your their they',
    'is are was be been has have do does doesnt dont can cant should will not get gets go goes keeps make',
    'what whats how why when which who if happens to of in on at by for from with without about into across',
    'and or but vs versus explain design system work works difference between algorithm pattern protocol',
    'use using handle avoid prevent fix solve deal problem issue best way after before while still everything take takes',
  ].flatMap((line) => line.split(' ')),
)

/** Returns the stemmed words that carry a query's meaning: "what is a saga" becomes "saga". */
export function keywordsOf(query: string): readonly string[] {
  const words = wordsOf(query.replaceAll(/out of date/gi, 'stale'))
  const keywords = words.filter((word) => !FILLER_WORDS.has(word))
  return (keywords.length > 0 ? keywords : words).map(stem)
}
