// Trace queries that lessons use to find leaders, configurations, commits and client results.

import type { Intervention, Json, NarratedMoment, Row } from '../../../src/kit/index.ts'
import { MS, nodeNamed, withFields } from '../../../src/kit/index.ts'
import type { NoteCode, Story, StoryNote } from '../system.ts'
import { leads, servers, timeout } from './cluster.ts'

/**
 * Makes n1 the leader with every seed. If membership can change, a server grants no vote during its first 150 ms, so
 * n1's election is triggered at 150 ms.
 */
export function n1LeadsInitialVoters(count: number): Intervention[] {
  const later = { kind: 'align', timer: 'election', nodes: servers(count), inUs: 300 * MS } as const
  return [{ id: 'others-wait', atUs: MS, do: later }, timeout('n1-stands', 150, 'n1')]
}

export function momentIf<T>(moment: T | null, isSo: (moment: T) => boolean): T | null {
  return moment !== null && isSo(moment) ? moment : null
}

export function firstNoteAt<Code extends NoteCode>(
  story: Story,
  node: string,
  code: Code,
  fromMs = 0,
): StoryNote<Code> | null {
  return story.first(code, (note) => note.node === node, fromMs * MS)
}

export function n1LeadsAt(story: Story, atMs: number): Row | null {
  return momentIf(story.at(atMs * MS), (row) => leads(story.node('n1', row)))
}

/** Whether none of the quorum bugs is enabled. Captions that mention a majority are accurate only in that case. */
export function followsQuorumRules(story: Story): boolean {
  return story.follows('quorumTooSmall') && story.follows('adoptsAtCommit')
}

/**
 * Finds the note that records a leader appending a configuration with these members. Member lists have the form "n1,
 * n2".
 */
export function findConfiguration(
  story: Story,
  voters: string,
  learners = '',
): StoryNote<'configurationAdopted'> | null {
  if (!followsQuorumRules(story)) return null
  return story.first(
    'configurationAdopted',
    ({ fields }) => fields.voters === voters && fields.learners === learners,
  )
}

/** The note at which a leader commits the first configuration whose voters satisfy `areWanted`. */
export function findConfigurationCommit(
  story: Story,
  areWanted: (voters: readonly string[]) => boolean,
): StoryNote<'committed'> | null {
  const adopted = story.first('configurationAdopted', ({ fields }) => areWanted(fields.voters.split(', ')))
  if (adopted === null) return null
  const isCovered = ({ node, fields }: StoryNote<'committed'>) =>
    node === adopted.node && fields.index >= adopted.fields.index
  return story.first('committed', isCovered, adopted.atUs)
}

/** The note at which a leader appends the write of this value to x. */
export function findProposal(story: Story, value: number): StoryNote<'proposed'> | null {
  return story.first('proposed', ({ fields }) => fields.key === 'x' && fields.value === value)
}

export type TimedMoment = NarratedMoment & { readonly fields: { readonly elapsedUs: number } }

/** The moment at which a client gets its OK for writing this value to x. */
export function findWriteAck(story: Story, value: number): TimedMoment | null {
  const write = story.history.find((one) => one.f === 'write' && one.key === 'x' && one.value === value)
  if (write?.outcome !== 'ok') return null
  return withFields(
    { row: write.completedRow!, node: write.client },
    { elapsedUs: write.completedUs! - write.invokedUs },
  )
}

export function findReadOf(story: Story, value: number): StoryNote<'completed'> | null {
  return story.first(
    'completed',
    ({ fields }) => fields.status === 'readDone' && fields.key === 'x' && fields.value === value,
  )
}

export function commitsNothing(story: Story, fromUs: number, toUs = story.endUs): boolean {
  return story.first('committed', ({ atUs }) => atUs <= toUs, fromUs) === null
}

/** A server's applied key-value pairs at the end of the run, or null if the server is down. */
export function valuesOf(story: Story, server: string): Readonly<Record<string, Json>> | null {
  return nodeNamed(story, server, 'server').memory?.machine.values ?? null
}
