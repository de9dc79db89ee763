// What scenarios of the lock have in common: who takes part, the usual interventions, and how a story is asked.

import {
  type Intervention,
  isOk,
  MS,
  nodeNamed,
  numberedNodes,
  type Row,
  type ScenarioNode,
  type ToldMoment,
  tell,
  withFields,
} from '../../../src/kit/index.ts'
import type { LockDisk } from '../protocol/lockServer.ts'
import { fileIn } from '../protocol/storage.ts'
import type { Beat, LeasesSystem, NoteCode, Story, StoryNote } from '../system.ts'

export { breaks, isOk, MS, nodeNamed, operation, promisesHold, STEADY } from '../../../src/kit/index.ts'

/** The lock has been given before: the next tokens are 33 and 34, as in the drawing that made them known. */
const BEFORE: LockDisk = { token: 32, ttlUs: 0 }

/** One lock server, workers and as many clients, and the file. */
export function topology(workers: number): ScenarioNode[] {
  return [
    { id: 'lock', process: 'lock', disk: { ...BEFORE } },
    ...numberedNodes('w', workers, 'worker'),
    { id: 'file', process: 'storage' },
    ...numberedNodes('c', workers, 'client'),
  ]
}

export function add(id: string, atMs: number, node: string, count = 1): Intervention {
  return tell(id, atMs, node, { name: 'add', count })
}

export function on(
  id: string,
  atMs: number,
  kind: 'pause' | 'resume' | 'crash' | 'restart',
  node: string,
): Intervention {
  return { id, atUs: atMs * MS, do: { kind, node } }
}

/** A rule that the scenario leaves out is in force after all. */
export function inForce(rule: LeasesSystem['rule']): Intervention {
  return { id: 'rule', atUs: 0, do: { kind: 'rule', rule, broken: false } }
}

// Asking a story.

export function fileAt(story: Story): number {
  return fileIn(nodeNamed(story, 'file', 'storage').disk)
}

/** Does this worker believe just after the event that it holds the lock? */
export function believes(story: Story, worker: string, row: Row): boolean {
  return story.node(worker, row, 'worker').memory?.held != null
}

/** A fault on a worker, told if the worker believes then that it holds the lock: with its token. */
export function onHolder(story: Story, intervention: string, worker: string): ToldMoment | null {
  const row = story.intervention(intervention)
  const held = row === null ? null : story.node(worker, row - 1, 'worker').memory?.held
  return row === null || held == null ? null : withFields({ row, node: worker }, { token: held.token })
}

/** The write of a worker under which an update of another is lost. */
export function lostUpdate(story: Story, worker: string): StoryNote<'stores'> | null {
  const rows = story.violations.filter(({ invariant }) => invariant === 'noLostUpdate').map(({ row }) => row)
  return story.first('stores', ({ row, fields }) => fields.worker === worker && rows.includes(row))
}

/** Every story begins with a client that wants the number in the file to grow. */
export const isAsked: Beat = {
  at: (story) => of(story, 'wants', 'c1'),
  say: '{node} asks worker {worker} to add {count} to a counter in a shared file. {worker} needs the lock first.',
}

/** The first note of a code about that worker, said by it or of it. */
export function of<Code extends NoteCode>(
  story: Story,
  code: Code,
  who: string,
  fromUs = 0,
): StoryNote<Code> | null {
  const isAbout = ({ node, fields }: { node: string; fields: object }) =>
    node === who || ('worker' in fields && fields.worker === who)
  return story.first(code, isAbout, fromUs)
}

/** From asking for the lock to having it; null if it never had it. */
export function waitUs(story: Story, worker: string): number | null {
  const asked = of(story, 'asks', worker)
  const had = of(story, 'holds', worker)
  return asked === null || had === null ? null : had.atUs - asked.atUs
}

export const bothCounted = {
  text: 'Both requests succeed, and no increment is lost',
  holds: (story: Story) => isOk(story, 'c1') && isOk(story, 'c2') && fileAt(story) === 2,
}
