// The multi-leader sandbox, with controls for the conflict resolution strategy, the kind of data, and which region
// approves a withdrawal.

import type { RequestTool, Sandbox, SettingControl } from '../../src/kit/index.ts'
import type { OutcomeFigure } from '../../src/kit/sandbox/sandbox.ts'
import { isLastWriteWins } from './protocol/resolution.ts'
import type { MultiLeaderSettings } from './settings.ts'
import type { System } from './system.ts'

const RESOLUTION: SettingControl = {
  title: 'Conflicts',
  keyFigures: ['lostWrites'],
  options: [
    {
      name: 'Last write wins',
      label: 'LWW',
      settings: { resolution: 'wallClock' },
      chooseWhen: 'Losing one of two close writes is harmless.',
    },
    {
      name: 'Lamport timestamps',
      label: 'Lamport',
      settings: { resolution: 'lamport' },
      chooseWhen: 'Reads need a single value, and clocks cannot be trusted.',
    },
    {
      name: 'Version vectors',
      label: 'Siblings',
      settings: { resolution: 'siblings' },
      chooseWhen: 'The application can merge conflicting versions.',
    },
    {
      name: 'CRDTs',
      label: 'CRDT',
      settings: { resolution: 'crdt' },
      chooseWhen: 'No update may be lost, and the data type can merge concurrent ones.',
    },
  ],
}

const DATA: SettingControl = {
  title: 'Traffic',
  isWorkload: true,
  options: [
    { name: 'Register', settings: { workload: 'register' } },
    { name: 'Cart', settings: { workload: 'cart' } },
    { name: 'Balance', settings: { workload: 'balance' } },
  ],
}

const WITHDRAWALS: SettingControl = {
  title: 'Withdrawals',
  keyFigures: ['overdrafts', 'errorRate'],
  options: [
    { name: 'Local approval', label: 'Local', settings: { withdrawals: 'local' } },
    { name: 'Home region', settings: { withdrawals: 'home' } },
  ],
}

const REQUESTS: Readonly<Record<string, readonly RequestTool[]>> = {
  register: [{ action: 'write', title: 'Write', icon: 'write' }],
  cart: [
    { action: 'add-tea', title: 'Add tea', icon: 'more' },
    { action: 'remove-tea', title: 'Remove', icon: 'less' },
  ],
  balance: [
    { action: 'deposit', title: 'Deposit', icon: 'more' },
    { action: 'withdraw', title: 'Withdraw', icon: 'less' },
  ],
}

const HARMS: Readonly<Record<string, OutcomeFigure>> = {
  register: { id: 'conflictingReads', title: 'Conflicts read' },
  cart: { id: 'resurrectedItems', title: 'Resurrected items' },
  balance: { id: 'overdrafts', title: 'Overdrafts' },
}

function guarantee(settings: MultiLeaderSettings): string {
  const { resolution, workload, withdrawals } = settings
  if (isLastWriteWins(resolution)) return 'Regions converge, but one of two concurrent writes is lost.'
  if (workload === 'register') return 'Regions converge, and concurrent writes are kept as siblings.'
  if (workload === 'cart')
    return resolution === 'crdt'
      ? 'Regions converge, and no cart update is lost. A concurrent add beats a remove.'
      : 'Regions converge and no added item is lost, but removed items can return.'
  if (resolution === 'siblings') return 'Regions converge, but concurrent balance updates can be lost.'
  return withdrawals === 'home'
    ? 'No update is lost and the account is never overdrawn. Withdrawals need the home region.'
    : 'No update is lost, but concurrent withdrawals can overdraw the account.'
}

export const sandbox: Sandbox<System> = {
  guarantee,
  controls: ({ workload }) => (workload === 'balance' ? [RESOLUTION, DATA, WITHDRAWALS] : [RESOLUTION, DATA]),
  requests: ({ workload }) => [
    ...REQUESTS[String(workload)]!,
    { action: 'read', title: 'Read', icon: 'read' },
  ],
  figures: ({ workload }) => [{ id: 'lostWrites', title: 'Lost writes' }, HARMS[String(workload)]!],
}
