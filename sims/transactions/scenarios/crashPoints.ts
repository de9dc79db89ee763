// A run for each crash point of two-phase commit. Those that no other lesson covers have a short story.

import { crash, MS, restart, retire } from '../../../src/kit/index.ts'
import { CRASH_POINT_SETTINGS, CRASH_POINTS, type CrashPoint } from '../protocol/commit/crashPoints.ts'
import type { Beat, Scenario, Story, StoryNote } from '../system.ts'
import { firstAfter, isOf, order, requestSentBy, SHOP, shop, topology } from './cluster.ts'

const ORDER_MS = 100
const DOWNTIME_MS = 900
const TX = 'c1.1'

/**
 * The texts of one lesson. `meanwhile` is shown while the crashed node is down, and `back` once that node has recovered
 * from its log.
 */
interface LessonTexts {
  readonly title: string
  readonly blurb: string
  readonly question: string
  readonly died: Omit<Beat, 'at'>
  readonly meanwhile: Omit<Beat, 'at'>
  readonly back: Omit<Beat, 'at'>
  readonly end: Omit<Beat, 'at'>
  readonly learnt: string
}

const LESSON_TEXTS: Readonly<Record<string, LessonTexts>> = {
  'after-decision': {
    title: 'If the coordinator crashes after its decision is on disk, who knows it?',
    blurb: 'Two-phase commit: the decision is durable, but no participant has received it.',
    question: 'k1 logs the commit and crashes. How do the participants learn the outcome?',
    died: {
      say: 'The coordinator crashes. The commit is on its disk, but no participant was notified.',
      about: ['k1: crashed', 'k1/decision log: commit'],
    },
    meanwhile: {
      say: '{node} asks for the outcome of {tx}, and gets no reply. It is decided, but {node} cannot know.',
      about: '{node}>k1: decided?',
      why: 'The only copy of the decision is on the crashed node. To a participant, this looks the same as a crash before the decision.',
    },
    back: {
      say: '{node} restarts, finds the commit in its log, and tells the participants.',
      about: 'k1/decision log: commit',
      why: 'The logged decision is final, and the client may already have its OK. Recovery only has to deliver it.',
    },
    end: {
      say: '{node} commits {tx}. The decision survived the crash.',
      about: '{node}/transactions: committed',
    },
    learnt:
      'A commit is decided when it is on the coordinator’s disk. Participants stay in doubt until someone tells them.',
  },
  'before-ack': {
    title: 'If a participant crashes before its ack, can the coordinator forget?',
    blurb: 'Two-phase commit: a participant crashes while writing its commit record.',
    question: 'The card database loses its commit record in a crash. Who still knows the outcome?',
    died: {
      say: 'The card database crashes. It was told to commit, but had not logged the commit yet.',
      about: ['card: crashed', 'card/transactions: voted yes'],
    },
    meanwhile: {
      say: '{node} has no acknowledgment of {tx} yet, so it keeps the outcome and sends it again.',
      about: 'k1>card: commit',
      why: 'If the coordinator forgot the transaction now, it would answer a later inquiry with the presumed outcome, abort. The others have already committed.',
    },
    back: {
      say: '{node} restarts. Its log has the vote, but not the outcome: it is in doubt again.',
      about: 'card/transactions: locked',
      why: 'The commit message was only in memory. The prepared record still holds the change, so nothing is lost.',
    },
    end: {
      say: '{node} gets the decision again and commits. This is why the coordinator keeps it until everyone acknowledges.',
      about: 'card/transactions: committed',
    },
    learnt: 'A coordinator must keep the outcome until every participant has acknowledged it.',
  },
}

const RETIRED_TEXTS: Readonly<Record<string, Pick<LessonTexts, 'title' | 'blurb'>>> = {
  'before-vote': {
    title: 'If a participant crashes before it votes, who has to wait?',
    blurb: 'Two-phase commit: a participant crashes while writing its vote to disk.',
  },
  'after-yes': {
    title: 'Does a yes vote survive a participant’s crash?',
    blurb: 'Two-phase commit: the vote is in flight, and so is the commit.',
  },
  'before-decision': {
    title: 'If the coordinator crashes before its decision is on disk, was it made?',
    blurb: 'Two-phase commit: all votes are in, and the commit record is being written to disk.',
  },
  'between-sends': {
    title: 'If the coordinator crashes between two messages, can the others find out?',
    blurb: 'Two-phase commit: one participant was told the outcome, the others were not.',
  },
}

const victimOf = ({ who }: CrashPoint) => (who === 'coordinator' ? 'k1' : SHOP[1])

/** When the site last committed or aborted the transaction, or -1 if it never did. */
function endedUs(story: Story, site: string): number {
  const isIt = (code: 'commits' | 'aborts') =>
    story.last(code, ({ node, fields }) => node === site && fields.tx === TX)?.atUs ?? -1
  return Math.max(isIt('commits'), isIt('aborts'))
}

function isHeldUp(story: Story, site: string): boolean {
  return endedUs(story, site) > (ORDER_MS + DOWNTIME_MS) * MS
}

function runAt(point: CrashPoint) {
  const victim = victimOf(point)
  return {
    id: `transactions/dies-${point.id}`,
    seed: '1',
    topology: topology(shop(5), 1),
    settings: { ...CRASH_POINT_SETTINGS, idleUs: 500 * MS, clientRetries: 2 },
    interventions: [
      order('order', ORDER_MS, 'c1'),
      crash('crash', ORDER_MS + point.afterUs / MS, victim),
      restart('back', ORDER_MS + DOWNTIME_MS + point.afterUs / MS, victim),
    ],
    durationUs: 1_700 * MS,
    opensAt: (story: Story) => story.intervention('order'),
  }
}

function scenarioAt(point: CrashPoint): Scenario {
  const retired = RETIRED_TEXTS[point.id]
  if (retired) return retire({ ...runAt(point), ...retired })
  const { title, blurb, question, died, meanwhile, back, end, learnt } = LESSON_TEXTS[point.id]!
  const beats: Beat[] = [
    {
      at: (story) => requestSentBy(story, 'order'),
      say: '{node} places an order: reserve an item, charge the card, and book a courier.',
      about: 'c1>k1',
    },
    {
      at: (story) => story.first('asksToPrepare', isOf(TX)),
      say: 'All participants have staged their changes, so {node} asks them to vote.',
      about: ['k1>stock: prepare', 'k1>card: prepare'],
    },
    { at: (story) => (isAtPoint(story, point) ? story.intervention('crash') : null), ...died },
    { at: (story) => (isAtPoint(story, point) ? meanwhileOf(story, point) : null), ...meanwhile },
    { at: (story) => (isAtPoint(story, point) ? story.first('recovers') : null), ...back, show: 'log' },
    { at: lastEnd(point), ...end },
  ]
  return {
    ...runAt(point),
    sim: 'transactions',
    title,
    blurb,
    minutes: 2,
    question,
    learnt,
    after: 'transactions/coordinator-dies',
    rules: [],
    press: { label: 'Place the order', does: 'next' },
    beats,
  }
}

/** Whether the site is expected to stay in doubt until the crashed node restarts. */
function isExpectedToBlock({ inDoubt }: CrashPoint, site: string): boolean {
  if (inDoubt === 'all') return true
  if (inDoubt === 'others') return site !== SHOP[0]
  return inDoubt === 'itself' && site === SHOP[1]
}

/**
 * The event to show while the crashed node is down: the first inquiry or, for crash points that cause no inquiry, the
 * first commit or resend.
 */
function meanwhileOf(
  story: Story,
  { id, inDoubt }: CrashPoint,
): StoryNote<'tellsAgain' | 'commits' | 'inquires'> | null {
  if (id === 'before-ack') return firstAfter(story, 'crash', 'tellsAgain')
  if (inDoubt === 'itself') return firstAfter(story, 'crash', 'commits')
  return firstAfter(story, 'crash', 'inquires')
}

/** Whether the run behaves as this crash point predicts: the same outcome, with the same sites blocked. */
function isAtPoint(story: Story, point: CrashPoint): boolean {
  const hasEnded = story.count(point.outcome === 'commit' ? 'commits' : 'aborts', isOf(TX)) >= 2
  return (
    story.settings.protocol === 'twoPhase' &&
    story.follows('letsGoAtVote') &&
    story.count(point.outcome === 'commit' ? 'aborts' : 'commits', isOf(TX)) === 0 &&
    hasEnded &&
    SHOP.every((site) => isHeldUp(story, site) === isExpectedToBlock(point, site))
  )
}

/** Finds the note in which the last participant learns the outcome. */
function lastEnd(point: CrashPoint) {
  return (story: Story) =>
    isAtPoint(story, point) ? story.last(point.outcome === 'commit' ? 'commits' : 'aborts', isOf(TX)) : null
}

export const crashPoints: readonly Scenario[] = CRASH_POINTS.map(scenarioAt)
