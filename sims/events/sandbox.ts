// The event sourcing sandbox, with controls for where reads go and when a consumer commits its offset.

import { crashIf, isAimedAt, type Sandbox, type SettingControl } from '../../src/kit/index.ts'
import { whyMayDouble, whyMayLose } from './guaranteeLimits.ts'
import type { EventsSettings, Level } from './settings.ts'
import type { EventsSystem } from './system.ts'

const READS: SettingControl = {
  title: 'Read from',
  keyFigures: ['staleReads'],
  options: [
    {
      name: 'Read model',
      settings: { reads: 'model' },
      chooseWhen: 'Reads far outnumber writes, and may be slightly stale.',
    },
    {
      name: 'Reads from the writer',
      label: 'Writer',
      settings: { reads: 'writer' },
      chooseWhen: 'Reads must be current, and the writer has spare capacity.',
    },
  ],
}

const DELIVERY: SettingControl = {
  title: 'Commit offset',
  keyFigures: ['eventsSkipped', 'eventsAppliedTwice'],
  // The order in which the offset and the read model are written matters only if the projector crashes between the two
  // writes. A crash by hand almost never hits that moment.
  relevance: (action) =>
    action.isTriggered ? 2 : Number(action.kind === 'crash' && isAimedAt(action, 'projector')),
  options: [
    { name: 'Atomic commit', label: 'Atomically', settings: { commit: 'together' } },
    { name: 'At-most-once', label: 'Before', settings: { commit: 'before' } },
    { name: 'At-least-once', label: 'After', settings: { commit: 'after', looksAtNumber: false } },
  ],
}

function describeDelivery(settings: EventsSettings): string {
  if (whyMayLose(settings)) return 'A read model applies each event at most once: a crash can skip one.'
  if (whyMayDouble(settings)) return 'A read model applies each event at least once: a crash can repeat one.'
  return 'A read model applies each event exactly once.'
}

const FRESHNESS: Readonly<Record<Level, string>> = {
  model: 'Reads can be stale.',
  own: 'Reads wait for the client’s own writes.',
  writer: 'Reads are never stale.',
}

export const sandbox: Sandbox<EventsSystem> = {
  guarantee: (settings) => `${describeDelivery(settings)} ${FRESHNESS[settings.reads]}`,
  controls: () => [READS, DELIVERY],
  requests: [
    { action: 'deposit', title: 'Deposit', icon: 'write' },
    { action: 'read', title: 'Read', icon: 'read' },
  ],
  figures: [
    { id: 'staleReads', title: 'Stale reads' },
    { id: 'lagMs', title: 'Read model lag' },
  ],
  triggers: [
    {
      id: 'midBatch',
      title: () => 'Crash a read model in the middle of an event',
      // Crash between the two disk writes: the write of the model and the write of the offset.
      fire: (note) =>
        crashIf(
          (note.code === 'applies' && note.fields.why !== 'offsetAfter') ||
            (note.code === 'commits' && note.fields.commit === 'after'),
          note.node,
        ),
    },
  ],
  comparison: { levels: ['lagEvents'] },
}
