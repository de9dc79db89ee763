// Turns search results into palette entries, and places the matching commands around them.

import { isSimulated, type Term } from '../../../catalog/term.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import type { GallerySection, ScenarioCard } from '../../../lab/session/state.ts'
import { type Action, action } from '../../actions/action.ts'
import { glossaryLink } from '../../base/glossaryLink.ts'
import { goTo } from '../../state/history/goTo.ts'
import { lookUp, type TermLookup } from '../glossary/lookUp.ts'
import { wordsOf } from '../glossary/tokenize.ts'
import { findCommands } from './commands.ts'
import { findPlaces, type Place } from './places.ts'
import { type ResultGroup, search } from './search.ts'

/** Users may type an entry as it is displayed, including its verb. */
const VERB = /^\s*(open|look up)(:|\s|$)/i

interface Sources {
  readonly catalogue: readonly GallerySection[]
  readonly commands: readonly Action[]
  readonly isInRun: boolean
}

/** Commands of these groups leave the run as it is, so running one by mistake costs nothing. */
const HARMLESS_GROUPS: readonly Action['group'][] = ['Playback', 'Select', 'Page']

/** In a run, this many topics come before the commands that only mention the query, so that those stay in sight. */
const LEADING_TOPICS = 3

/** In a run, commands that the query asks for come first, so that "crash" crashes a node. Otherwise topics do. */
export function findPaletteResults(
  { catalogue, commands, isInRun }: Sources,
  query: string,
): readonly Action[] {
  const matches = findCommands(commands, query)
  const { by } = lookUp(query)
  const places = findPlaces(query)
  const topics = [
    ...places.named.map(placeAction),
    ...search(catalogue, query.replace(VERB, '')).flatMap(toActions),
    ...places.others.map(placeAction),
  ]
  const mentioning = isInRun ? matches.filter((command) => by === 'guess' || beginsWords(command, query)) : []
  return [
    ...new Set([
      ...mentioning.filter((command) => isAskedFor(command, query, by)),
      ...topics.slice(0, LEADING_TOPICS),
      ...mentioning,
      ...topics,
      ...matches,
    ]),
  ]
}

function beginsWords({ full }: Action, query: string): boolean {
  const own = wordsOf(full)
  return wordsOf(query).every((word) => own.some((each) => each.startsWith(word)))
}

/** Whether the query is an order to run this command, rather than a topic that shares its words. */
function isAskedFor(command: Action, query: string, by: TermLookup['by']): boolean {
  const [typed, title] = [wordsOf(query), wordsOf(command.full)]
  if (typed.length === 0 || typed.join() === title.join()) return true
  // "Duplicate messages" starts with a verb, but is also the name of a topic.
  if (by === 'name' && typed.length > 1) return false
  if (typed[0] === title[0]) return beginsWords(command, query)
  if (by !== 'guess') return false
  const namesNode = typed.some((word) => /^[a-z]+\d+$/.test(word) && title.includes(word))
  const isLikely = title[0]!.startsWith(typed[0]!) || HARMLESS_GROUPS.includes(command.group)
  return namesNode || (isLikely && beginsWords(command, query))
}

function placeAction({ title, link }: Place): Action {
  return action({ id: link, title, group: 'Page', run: () => goTo(link) })
}

/** Enter opens a term's main lesson, unless the term is only related to the query. */
function toActions({ term, cards, isRelated }: ResultGroup): readonly Action[] {
  const actions = cards.map(openAction)
  if (term !== undefined) actions.splice(isRelated ? 0 : 1, 0, lookUpAction(term))
  return actions
}

function openAction({ id, title, blurb }: ScenarioCard): Action {
  return action({
    id: `open.${id}`,
    title: `Open: ${title}`,
    group: 'Page',
    scope: blurb,
    run: () => goTo(stockLink(id)),
  })
}

function lookUpAction(term: Term): Action {
  return action({
    id: `term.${term.id}`,
    title: `Look up: ${term.title}`,
    group: 'Page',
    scope: isSimulated(term) ? term.says : `Not simulated. ${term.says}`,
    run: () => goTo(glossaryLink(term.id)),
  })
}
