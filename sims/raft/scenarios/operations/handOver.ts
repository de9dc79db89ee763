// Two leaders are shut down in one run: the first after a leadership transfer, the second without one. Each outage is
// measured until the next leader's first commit.

import {
  crash,
  guaranteesHold,
  MS,
  type NarratedMoment,
  restart,
  tell,
  withFields,
  write,
} from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { leads, n1Campaigns, onLeader, topology } from '../cluster.ts'
import { slowestWrite } from '../measures.ts'
import type { TimedMoment } from '../moments.ts'
import { findWriteAck, firstNoteAt, momentIf, n1LeadsAt } from '../moments.ts'

const OPENS_MS = 290
const CRASH_MS = 850

/**
 * Finds the first leader elected after `fromUs`, and returns its first commit and the time from `fromUs` to that
 * commit.
 */
function pauseFrom(story: Story, fromUs: number): TimedMoment | null {
  const elected = story.first('elected', undefined, fromUs)
  const commit =
    elected && story.first('committed', ({ fields }) => fields.term >= elected.fields.term, elected.atUs)
  return commit && withFields({ row: commit.row, node: commit.node }, { elapsedUs: commit.atUs - fromUs })
}

const transferStart = (story: Story) =>
  momentIf(firstNoteAt(story, 'n1', 'transferBegins'), () => story.follows('transfersEarly'))

function successorCampaigns(story: Story): StoryNote<'candidate'> | null {
  return story.first('candidate', ({ fields }) => fields.why === 'handedOver')
}

export function transferPause(story: Story): TimedMoment | null {
  const begun = transferStart(story)
  if (begun === null || successorCampaigns(story) === null) return null
  return momentIf(pauseFrom(story, begun.atUs), ({ node }) => node === begun.fields.target)
}

function crashPause(story: Story): TimedMoment | null {
  return onLeader(story, 'crash', 'n2') === null ? null : pauseFrom(story, CRASH_MS * MS)
}

function bothPauses(story: Story) {
  const [crashed, transferred] = [crashPause(story), transferPause(story)]
  return crashed && transferred && withFields(crashed, { transferUs: transferred.fields.elapsedUs })
}

export function isCrashTwiceAsLong(story: Story): boolean {
  const pauses = bothPauses(story)?.fields
  return pauses !== undefined && pauses.elapsedUs > 2 * pauses.transferUs
}

/**
 * The moment at which `server` is shut down, provided that another server is the leader by then. The moment's `node` is
 * set to that leader.
 */
export function stopsAsFollower(story: Story, intervention: string, server: string): NarratedMoment | null {
  const row = story.intervention(intervention)
  if (row === null || leads(story.node(server, row - 1))) return null
  const elected = story.last('elected', (note) => note.row < row)
  return elected !== null && leads(story.node(elected.node, row)) ? { row, node: elected.node } : null
}

export const handOver: Scenario = {
  id: 'raft/hand-over',
  sim: 'raft',
  title: 'Can you restart the leader without clients noticing?',
  blurb: 'One leader transfers leadership before shutting down. The next one just shuts down.',
  question: 'How much shorter is the pause with a leadership transfer?',
  learnt:
    'After a crash, most of the pause is the election timeout. A leadership transfer skips it, so hand over before a planned restart.',
  minutes: 4,
  after: 'raft/leader-dies-2',
  seed: '1',
  topology: topology(5, 1),
  settings: {},
  rules: [],
  interventions: [
    n1Campaigns,
    tell('transfer', 300, 'c1', { name: 'transfer', server: 'n2' }),
    write('x1', 340, 'c1', 'x', 1),
    crash('stop', 520, 'n1'),
    restart('back', 600, 'n1'),
    crash('crash', CRASH_MS, 'n2'),
    write('x2', 890, 'c1', 'x', 2, { to: 'n3' }),
  ],
  durationUs: 1_800 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Hand over to n2', does: 'next' },
  beats: [
    {
      at: (story) => n1LeadsAt(story, OPENS_MS),
      say: 'n1 leads five servers, and needs a restart.',
      about: 'n1: leader',
    },
    {
      at: transferStart,
      say: 'n1 begins a leadership transfer. It accepts no more writes, and sends TimeoutNow as soon as {target} has its whole log.',
      about: 'n1/status: hands over to {target}',
      why: 'Voters refuse a candidate whose log is behind. Pausing writes lets the successor catch up completely.',
    },
    {
      at: successorCampaigns,
      say: '{node} gets TimeoutNow. It becomes a candidate in term {term} without waiting for its election timeout.',
      about: ['n1>{node}: TimeoutNow', '{node}/term: {term}'],
    },
    {
      at: transferPause,
      say: 'The new leader {node} commits its first entry {elapsedUs:ms} after the transfer began.',
      about: ['{node}: leader', '{node}/log: no-op'],
    },
    {
      at: (story) => findWriteAck(story, 1),
      say: '{node} gets an OK for x=1 after {elapsedUs:ms}.',
      about: '{node}/status: x=1: OK',
    },
    {
      at: (story) => stopsAsFollower(story, 'stop', 'n1'),
      say: 'n1 shuts down for its restart. {node} leads, so no election is needed.',
      about: ['n1: crashed', '{node}: leader'],
    },
    {
      at: (story) => onLeader(story, 'crash', 'n2'),
      say: 'Now the leader n2 shuts down without a transfer. To its followers, that is a crash.',
      about: 'n2: crashed',
    },
    {
      at: bothPauses,
      say: 'The new leader {node} commits its first entry {elapsedUs:ms} after the crash. With the transfer, the pause was {transferUs:ms}.',
      about: ['{node}: leader', '{node}/log: no-op'],
      why: 'The election itself is as quick as before. The extra time is spent waiting for a follower’s timeout.',
    },
    {
      at: (story) => findWriteAck(story, 2),
      say: '{node} gets an OK for x=2 after {elapsedUs:ms}.',
      about: '{node}/status: x=2: OK',
    },
  ],
  predict: {
    at: (story) => onLeader(story, 'crash', 'n2'),
    question: 'n2 has stopped without handing over. How long is the pause this time?',
    options: [
      {
        text: 'About the same: it is one election again',
        feedback: 'The election is just as fast, but it only starts after an election timeout.',
      },
      {
        text: 'More than twice as long',
        feedback:
          'Followers only detect a crash through missing heartbeats, which takes an election timeout.',
      },
      {
        text: 'Until n2 is back',
        feedback: 'The other servers are a majority, and elect one of themselves.',
      },
    ],
    answer: (story) => (isCrashTwiceAsLong(story) ? 1 : null),
  },
  contrast: {
    say: 'Now n2 also transfers leadership before it shuts down',
    change: { add: [tell('transfer-again', 720, 'c1', { name: 'transfer', server: 'n3' })] },
    claims: [
      guaranteesHold,
      {
        text: 'n3 already leads when n2 shuts down',
        about: ['n3: leader', 'n2: crashed'],
        holds: (story) => stopsAsFollower(story, 'crash', 'n2')?.node === 'n3',
      },
      {
        text: 'That is less than an election timeout',
        about: 'c1/status: OK',
        holds: (story) => Number(findWriteAck(story, 2)?.fields.elapsedUs) < 100 * MS,
      },
    ],
    tradeoff: {
      title: 'Transfer leadership before a restart to skip the election timeout.',
      sides: [{ name: 'Just shut down' }, { name: 'Transfer leadership first' }],
      rows: [slowestWrite],
      pictureAt: (story) => story.intervention('crash'),
    },
  },
}
