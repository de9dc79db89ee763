// Finds what is neither a lesson nor a term: pairs, puzzles, exercises, incidents, mock interviews and pages.

import { CHALLENGE_TITLES } from '../../../catalog/challenges.ts'
import { EXERCISES } from '../../../catalog/exercises.ts'
import { PAIRS, SANDBOXES } from '../../../catalog/index.ts'
import { PUZZLES } from '../../../catalog/puzzles.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { GUIDED_CHALLENGES, interviewLink } from '../../state/interview/address.ts'
import { keywordsOf, stem, wordsOf } from '../glossary/tokenize.ts'
import { linkTo } from '../puzzle/campaign.ts'

export interface Place {
  readonly title: string
  readonly link: string
}

export interface FoundPlaces {
  /** The query asks for their kind, as "raft puzzle" does, so they come before the lessons. */
  readonly named: readonly Place[]
  readonly others: readonly Place[]
}

interface Entry extends Place {
  readonly kindWords: readonly string[]
  readonly words: readonly string[]
}

const toWords = (text: string): readonly string[] => wordsOf(text).map(stem)

function entry(kind: string, title: string, link: string, also = ''): Entry {
  return { title, link, kindWords: toWords(kind), words: toWords(`${kind} ${title} ${also}`) }
}

const INCIDENT = 'incident diagnose on-call troubleshoot'

const PRACTICE_PAGES: readonly Entry[] = [
  entry(
    'practice study plan interview',
    'Study plan',
    '#/practice',
    'prepare preparation schedule today review',
  ),
  entry(
    'practice question quiz flashcard',
    'Questions',
    '#/practice/questions',
    'interview test me myself yourself',
  ),
  entry('practice puzzle', 'All puzzles', '#/practice/puzzles'),
  entry('practice challenge mock interview', 'Design challenges and mock interviews', '#/practice/design'),
  entry('practice code coding exercise', 'Code exercises', '#/practice/code', 'write implement own'),
]

const ENTRIES: readonly Entry[] = [
  ...PRACTICE_PAGES,
  ...PAIRS.map(({ id, title }) => entry('pair side compare', `Side by side: ${title}`, stockLink(id))),
  ...PUZZLES.map((card) =>
    entry('puzzle', `Puzzle: ${card.title}`, linkTo(card), card.scenario.split('/')[0]),
  ),
  ...EXERCISES.map(({ id, title }) => entry('code exercise', `Code exercise: ${title}`, stockLink(id))),
  ...GUIDED_CHALLENGES.map((id) =>
    entry(
      'mock interview rehearse',
      `Mock interview: ${CHALLENGE_TITLES[id]}`,
      interviewLink(id),
      'timed practice',
    ),
  ),
  entry(INCIDENT, 'Diagnose an incident', '#/diagnose'),
  ...SANDBOXES.map(({ system, title }) =>
    entry(INCIDENT, `Diagnose an incident: ${title}`, `#/diagnose/${system}`),
  ),
  ...SANDBOXES.map(({ id, title }) => entry('sandbox', `Sandbox: ${title}`, stockLink(id))),
  entry('whiteboard canvas', 'Design a system', '#/design', 'draw architecture import diagram'),
  entry(
    'embed embedding iframe',
    'Embed a run in a slide or a page',
    `${stockLink('raft/intro')}&see=share:embed`,
    'blog website',
  ),
]

export function findPlaces(query: string): FoundPlaces {
  const words = keywordsOf(query)
  const has = (own: readonly string[], word: string) => own.some((each) => each.startsWith(word))
  const found = ENTRIES.filter((each) => words.length > 0 && words.every((word) => has(each.words, word)))
  // "CP vs AP" names a pair, while "saga" alone asks for the lesson first.
  const isComparison = /\b(vs|versus|or)\b/i.test(query)
  const isNamed = ({ kindWords }: Entry) =>
    words.some((word) => kindWords.includes(word)) || (isComparison && kindWords.includes('pair'))
  return { named: found.filter(isNamed), others: found.filter((each) => !isNamed(each)) }
}
