// Whether the first server to time out wins the election, given who is up and who has the last entry.

import {
  between,
  crash,
  cut,
  type Family,
  heal,
  joinWithAnd,
  MS,
  nodeNamed,
  pickSome,
  pluralize,
  STEADY_LATENCY,
  write,
} from '../../../src/kit/index.ts'
import { n1Campaigns, servers, stores, timesOut } from '../scenarios/cluster.ts'
import type { RaftSystem, Story } from '../system.ts'

export interface Variables {
  readonly size: number
  /** The followers that miss the last write. */
  readonly behind: readonly string[]
  /** The leader, n1, and any followers that crash with it. */
  readonly down: readonly string[]
  readonly candidate: string
}

const ASK_MS = 300
const ANSWERS = { wins: 'Yes', tooFew: 'No, too few servers are up', behind: 'No, its log is behind' }

export const election: Family<Variables, RaftSystem> = {
  id: 'raft/election',
  version: 1,
  draw(random) {
    const size = random.pick([3, 4, 5, 5, 5])
    const followers = servers(size).slice(1)
    const down = ['n1', ...pickSome(random, followers, random.pick(size === 5 ? [0, 0, 1, 1, 2] : [0, 0, 1]))]
    const candidate = random.pick(followers.filter((id) => !down.includes(id)))
    return { size, behind: pickSome(random, followers, random.integer(1, size - 2)), down, candidate }
  },
  build: ({ size, behind, down, candidate }) => ({
    scenario: 'raft/own',
    topology: `n*${size} + Alice:client`,
    change: {
      settings: { ...STEADY_LATENCY, workloadEveryUs: 0, clientRetries: 0 },
      add: [
        n1Campaigns,
        write('first', 100, 'Alice', 'x', 1),
        cut('cut', 200, { name: 'links down', links: between(['n1'], behind) }),
        write('last', 210, 'Alice', 'x', 2),
        ...down.map((node) => crash(`crash-${node}`, 280, node)),
        heal('heal', 295, 'cut'),
        timesOut(candidate, ASK_MS, 10),
      ],
    },
    unusedParts: ['applied', 'voted for', 'election'],
    askMs: ASK_MS,
    endMs: ASK_MS + 45,
    given: `The cluster has ${size} servers. ${joinWithAnd(behind)} missed the last log entry, x=2. Then the leader, n1, crashed${down.length > 1 ? `, along with ${joinWithAnd(down.slice(1))}` : ''}.`,
    question: `${candidate} times out first and asks for votes. Does it win this election?`,
    options: Object.values(ANSWERS),
    reason: explain({ size, behind, down, candidate }),
  }),
  premise(story, { size, behind, down, candidate }) {
    const beforeElection = story.at(ASK_MS * MS)
    const hasEntry = (id: string) => stores(story.node(id, beforeElection, 'server'), 'x', 2)
    // A candidate that is behind and also lacks a running majority would make two options true.
    const hasOneCause = !behind.includes(candidate) || size - down.length >= majorityOf(size)
    return (
      servers(size).every((id) => hasEntry(id) !== behind.includes(id)) &&
      story.count('candidate') === 2 &&
      story.last('candidate')!.node === candidate &&
      hasOneCause
    )
  },
  measure(story) {
    const { candidate, granted, refused } = tallyVotes(story)
    const hasWon = nodeNamed(story, candidate, 'server').memory?.role === 'leader'
    const votes = granted.length === 1 ? 'only its own vote' : `${granted.length} votes, including its own`
    const refusals = refused.length > 0 ? ` ${joinWithAnd(refused)} refused to vote for it.` : ''
    return {
      answer: hasWon ? ANSWERS.wins : refused.length > 0 ? ANSWERS.behind : ANSWERS.tooFew,
      says: `${candidate} ${hasWon ? 'won' : 'lost'} the election with ${votes}.${refusals}`,
    }
  },
}

function majorityOf(size: number): number {
  return Math.floor(size / 2) + 1
}

function tallyVotes(story: Story): { candidate: string; granted: string[]; refused: string[] } {
  const { node: candidate, row } = story.last('candidate')!
  const voters = (code: string) =>
    story.notes.filter((note) => note.row > row && note.code === code).map(({ node }) => node)
  return { candidate, granted: [candidate, ...voters('voteGranted')], refused: voters('voteRefused').sort() }
}

function explain({ size, behind, down, candidate }: Variables): string {
  const up = servers(size).filter((id) => !down.includes(id))
  const ahead = behind.includes(candidate) ? up.filter((id) => !behind.includes(id)) : []
  const rule = `Winning takes a majority of all ${size} servers: ${majorityOf(size)} votes. Servers refuse a candidate whose log is behind theirs.`
  if (up.length < majorityOf(size))
    return `${rule} Here, only ${up.length} ${up.length === 1 ? 'is' : 'are'} up.`
  if (ahead.length === 0) return `${rule} Here, ${up.length} are up, and none is ahead of ${candidate}.`
  const votes = up.length - ahead.length
  const tally = `Of the ${up.length} that are up, ${joinWithAnd(ahead)} ${ahead.length === 1 ? 'is' : 'are'} ahead, which leaves ${pluralize(votes, 'vote')}.`
  return `${rule} ${tally}${votes >= majorityOf(size) ? ' Losing x=2 is safe: it was never committed.' : ''}`
}
