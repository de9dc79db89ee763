// A follower restarts after the 500 entries that it missed have been compacted. It catches up from a snapshot in one
// message.

import {
  crash,
  guaranteesHold,
  isSameJson,
  MS,
  nodeNamed,
  restart,
  tell,
  withFields,
} from '../../../../src/kit/index.ts'
import { lastLogIndex } from '../../protocol/log.ts'
import type { Claim, Scenario, Story, StoryNote } from '../../system.ts'
import { entry, n1Campaigns, topology } from '../cluster.ts'
import { snapshotsTaken, tally, timeUntil } from '../measures.ts'
import { firstNoteAt, momentIf, n1LeadsAt, valuesOf } from '../moments.ts'

const OPENS_MS = 190
const N3_LOG_LENGTH = 3
/** The last log index, including the new leader's no-op entry. */
const LAST_INDEX = N3_LOG_LENGTH + 500
const history = Array.from({ length: LAST_INDEX - 1 }, (_, i) => entry(1, 'xyz'[i % 3]!, i + 1, i + 1))
const diskOf = (id: string) => ({
  currentTerm: 1,
  votedFor: null,
  log: id === 'n3' ? history.slice(0, N3_LOG_LENGTH) : history,
})

const installed = (story: Story) =>
  momentIf(firstNoteAt(story, 'n3', 'snapshotInstalled'), ({ fields }) => fields.index >= LAST_INDEX)
const compacted = (story: Story) =>
  momentIf(firstNoteAt(story, 'n1', 'compacted'), ({ fields }) => fields.count > N3_LOG_LENGTH)

/** The moment at which n3 stores the last entry that it missed, if it catches up without a snapshot. */
function caughtUpByEntries(story: Story) {
  const last = story.first(
    'appended',
    ({ node, fields }) => node === 'n3' && fields.index + fields.count > LAST_INDEX,
  )
  if (last === null || installed(story) !== null) return null
  return withFields(
    { row: last.row, node: last.node, atUs: last.atUs },
    { messages: story.count('appended', ({ node, row }) => node === 'n3' && row <= last.row) },
  )
}

export function caughtUp(story: Story): Pick<StoryNote, 'row' | 'atUs'> | null {
  return installed(story) ?? caughtUpByEntries(story)
}

export const sameValues: Claim = {
  text: 'n3 ends with the same values as n1',
  about: ['n3/applied', 'n1/applied'],
  holds: (story) =>
    valuesOf(story, 'n3')?.x !== undefined && isSameJson(valuesOf(story, 'n3'), valuesOf(story, 'n1')),
}

export const installSnapshot: Scenario = {
  id: 'raft/install-snapshot',
  sim: 'raft',
  title: 'How does a follower catch up on 500 entries that no longer exist?',
  blurb: 'The leader compacts its log while a follower is down.',
  question: 'What does a leader send when the entries are gone?',
  learnt:
    'A follower that needs discarded entries gets the leader’s snapshot. Its cost depends on the size of the data, not of the history.',
  minutes: 3,
  after: 'raft/disk-full',
  seed: '1',
  topology: topology(3, 1).map((node) =>
    node.process === 'server' ? { ...node, disk: diskOf(node.id) } : node,
  ),
  unusedNodes: ['c1'],
  settings: {},
  rules: [],
  interventions: [
    crash('away', 1, 'n3'),
    n1Campaigns,
    tell('compact', 200, 'n1', { name: 'compact' }),
    restart('back', 300, 'n3'),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Take a snapshot', does: 'next', when: (story) => story.intervention('compact') !== null },
  beats: [
    {
      at: (story) =>
        momentIf(
          n1LeadsAt(story, OPENS_MS),
          (row) => lastLogIndex(story.node('n1', row, 'server').disk) === LAST_INDEX,
        ),
      say: 'n1 is the leader. n3 is down, and has missed 500 entries. They change only three keys.',
      about: 'n3/log: 500',
    },
    {
      at: compacted,
      say: 'n1 saves its current values as a snapshot, and discards {count:entries}: log compaction.',
      about: 'n1/log: snapshot',
      why: 'Applied entries are needed only to rebuild the state. Saving the state itself makes them redundant.',
      show: 'log',
    },
    {
      at: (story) =>
        momentIf(firstNoteAt(story, 'n3', 'restarted', 300), ({ fields }) => fields.count === N3_LOG_LENGTH),
      say: 'n3 restarts. Its log ends at entry 3.',
      about: 'n3/log: 3 t1',
    },
    {
      at: (story) =>
        momentIf(
          story.last('sendsSnapshot', ({ fields }) => fields.follower === 'n3'),
          ({ atUs, fields }) => atUs > 300 * MS && fields.index >= LAST_INDEX,
        ),
      say: '{node} no longer has the entries that n3 needs. It sends its snapshot instead: InstallSnapshot.',
      about: '{node}>n3: snapshot',
    },
    {
      at: installed,
      say: 'n3 installs the snapshot and jumps to entry {index}. Only three values were transferred.',
      about: ['n3/log: #{index}', 'n3/applied'],
      why: 'A snapshot holds only the latest value of each key. Its last index and term tell n3 where the log continues.',
      show: 'log',
    },
    {
      at: caughtUpByEntries,
      say: 'n3 has received all the missing entries, in {messages} messages.',
      about: ['n3/log', 'n1>n3'],
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => momentIf(story.intervention('back'), (row) => (compacted(story)?.row ?? row) < row),
    question: 'n3 needs entry 4, and n1 has discarded it. How does n3 catch up?',
    options: [
      {
        text: 'It fetches the entries from another follower',
        feedback: 'In Raft, entries go only from the leader to its followers.',
      },
      {
        text: 'It gets the current values, without the entries',
        feedback: 'A snapshot holds the result of all the entries that it replaces.',
      },
      {
        text: 'It cannot, and must be replaced',
        feedback: 'A new server would lack the same entries. Neither needs the history, only its result.',
      },
    ],
    answer: (story) => (installed(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now n1 keeps its whole log instead of taking a snapshot',
    change: { without: ['compact'] },
    claims: [
      guaranteesHold,
      {
        text: 'That is more than 30 round trips instead of one',
        about: 'n1>n3',
        holds: (story) => Number(caughtUpByEntries(story)?.fields.messages) > 30,
      },
      sameValues,
    ],
    tradeoff: {
      title: 'With little data and a long history, a snapshot beats replaying the log.',
      sides: [
        {
          name: 'Send a snapshot',
          chooseWhen: 'The follower is far behind and the state is smaller than the missing entries.',
        },
        {
          name: 'Replay the log',
          chooseWhen: 'The follower is only slightly behind, or the state is large.',
        },
      ],
      rows: [
        timeUntil('Time for n3 to catch up', 300 * MS, caughtUp),
        tally('Log entries on the leader', (story) => nodeNamed(story, 'n1', 'server').disk.log.length),
        snapshotsTaken,
      ],
    },
  },
}
