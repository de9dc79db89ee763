// The distributed lock sandbox, with controls for fencing and for pausing the holder at the worst moment.

import { duration, isAimedAt, type Sandbox, type SettingControl } from '../../src/kit/index.ts'
import type { LeasesSystem } from './system.ts'

const STORAGE: SettingControl = {
  title: 'Fencing',
  keyFigures: ['lostWrites'],
  // Fencing protects against a holder that keeps running after its lease expires. A crashed worker stops running, so
  // fencing makes no difference.
  relevance: (action) => (isAimedAt(action, 'worker') ? (action.kind === 'crash' ? 0 : 3) : 1),
  options: [
    {
      name: 'Fencing tokens',
      label: 'On',
      settings: { storage: 'tokens' },
      chooseWhen: 'The storage can track the newest token.',
    },
    {
      name: 'No fencing',
      label: 'Off',
      settings: { storage: 'nothing' },
      chooseWhen: 'The lock only avoids duplicate work, and two holders do no damage.',
    },
  ],
}

const LEASE: SettingControl = {
  title: 'Lease',
  keyFigures: ['doubleHoldersMs', 'nextGrantMs', 'outageMs'],
  relevance: () => 2,
  options: [
    { ms: 500, chooseWhen: 'A crashed holder must be replaced at once, and pauses and delays are short.' },
    {
      ms: 1_500,
      chooseWhen: 'You can wait a second or two for a crashed holder, and pauses stay below that.',
    },
    { ms: 5_000, chooseWhen: 'Holders can pause for seconds, and must not lose the lock when they do.' },
  ].map(({ ms, chooseWhen }) => ({
    name: `${ms / 1000} s lease`,
    label: `${ms / 1000} s`,
    settings: { ttlUs: ms * 1000 },
    chooseWhen,
  })),
}

export const sandbox: Sandbox<LeasesSystem> = {
  guarantee: ({ storage }) =>
    storage === 'nothing'
      ? 'The server grants one lease at a time, but a stale holder can still overwrite an update.'
      : 'No update is lost, even if two workers believe that they hold the lock.',
  controls: () => [STORAGE, LEASE],
  figures: [
    { id: 'lostWrites', title: 'Jobs with lost updates' },
    { id: 'doubleHoldersMs', title: 'Time with two holders' },
  ],
  comparison: {
    measure({ nowUs }, { truth }) {
      const grant = truth.grants.find(({ atUs }) => atUs > nowUs)
      const metric = duration('time until the next grant', grant ? grant.atUs - nowUs : null)
      return { nextGrantMs: { ...metric, none: 'no grant' } }
    },
  },
  triggers: [
    {
      id: 'beforeWrite',
      title: () => 'Pause the lock holder just before its write',
      fire: ({ code, node }) => (code === 'looks' ? { kind: 'pause', node } : null),
      // A worker that does not check its lease finishes its work without a note.
      fireOnTimer: (timer, node) => (timer === 'work' ? { kind: 'pause', node } : null),
    },
  ],
}
