// Still figures for the stories about running Raft: snapshots, hand-over, follower reads, changing members.

import { candidate, client, crashed, follower, leader } from './consensus.ts'
import type { Still } from './specs.ts'

const log = (name: string, length: number, committed: number) => ({
  name,
  terms: Array<number>(length).fill(1),
  committed,
})
const below = (x: number, y: number, text: string) => ({ x, y: y + 34, text, anchor: 'middle' }) as const
/** Links from the first node. */
const star = (...others: number[]) => others.map((other) => [0, other] as const)

export const OPERATION_STILLS: Readonly<Record<string, Still>> = {
  'disk-full': {
    kind: 'logs',
    rows: [log('n3', 2, 2), log('n2', 4, 4), log('n1', 5, 4)],
    bracket: { rows: 2, text: 'full' },
  },
  'install-snapshot': {
    kind: 'cluster',
    nodes: [leader(40, 60, 2), follower(230, 60, 2)],
    links: star(1),
    messages: [{ from: 0, to: 1, share: 0.55, mark: 'request', hue: 2 }],
    notes: [
      below(40, 60, 'entry 503'),
      below(230, 60, 'entry 3'),
      { x: 135, y: 42, text: 'snapshot', hue: 2, anchor: 'middle' },
    ],
  },
  'hand-over': {
    kind: 'lanes',
    width: 270,
    rows: [
      {
        name: 'n1',
        lanes: [
          { from: 0, to: 120, style: 'leads', hue: 1 },
          { from: 120, to: 190, style: 'follows', hue: 2 },
          { from: 190, to: 270, style: 'down', hue: null },
        ],
      },
      {
        name: 'n2',
        lanes: [
          { from: 0, to: 130, style: 'follows', hue: 1 },
          { from: 130, to: 270, style: 'leads', hue: 2 },
        ],
      },
      {
        name: 'n3',
        lanes: [
          { from: 0, to: 120, style: 'follows', hue: 1 },
          { from: 120, to: 270, style: 'follows', hue: 2 },
        ],
      },
    ],
    messages: [{ from: 0, to: 1, at: 76, takes: 24, mark: 'request', hue: 1 }],
    marks: [],
    notes: [{ row: 0, at: 46, text: 'TimeoutNow', hue: 1 }],
  },
  'follower-reads': {
    kind: 'cluster',
    nodes: [follower(140, 60, 1), leader(20, 60, 1), client(250, 60)],
    links: star(1, 2),
    messages: [{ from: 1, to: 0, share: 0.6, mark: 'granted', hue: 1 }],
    notes: [below(80, 56, 'read index 3'), below(200, 56, 'x?')],
  },
  'three-become-five': {
    kind: 'cluster',
    nodes: [
      leader(80, 26, 2),
      follower(20, 100, 2),
      crashed(110, 104),
      follower(200, 30, 2),
      follower(250, 100, null),
    ],
    links: star(1, 2, 3),
    messages: [{ from: 0, to: 3, share: 0.6, mark: 'request', hue: 2 }],
    notes: [below(200, 30, 'learner')],
  },
  'wrong-address': {
    kind: 'cluster',
    nodes: [leader(40, 60, 1), follower(230, 60, null)],
    links: [],
    wall: 140,
    messages: [{ from: 0, to: 1, share: 0.45, mark: 'request', hue: 1, isLost: true }],
    notes: [below(40, 60, '1 of 2'), below(230, 60, 'new voter')],
  },
  'replace-server': {
    kind: 'cluster',
    nodes: [leader(135, 24, 1), crashed(135, 104), follower(30, 64, null), follower(240, 64, null)],
    links: star(1),
    messages: [{ from: 0, to: 3, share: 0.6, mark: 'request', hue: 1 }],
    notes: [below(30, 64, 'old'), below(240, 64, 'new')],
  },
  'removed-server': {
    kind: 'cluster',
    nodes: [leader(70, 26, 1), follower(20, 104, 1), follower(110, 104, 1), candidate(235, 56, 4)],
    links: star(1, 2),
    messages: [
      { from: 3, to: 0, share: 0.6, mark: 'vote', hue: 4 },
      { from: 3, to: 2, share: 0.6, mark: 'vote', hue: 4 },
    ],
    notes: [below(235, 56, 'removed')],
  },
  'new-disk': {
    kind: 'cluster',
    nodes: [candidate(245, 60, 2), follower(130, 60, null), crashed(24, 60)],
    links: star(1),
    messages: [{ from: 0, to: 1, share: 0.6, mark: 'vote', hue: 2 }],
    notes: [below(24, 60, 'x=1'), below(130, 60, 'empty disk')],
  },
  'published-bug': {
    kind: 'cluster',
    nodes: [
      leader(30, 30, 3),
      follower(20, 104, 3),
      follower(96, 96, 3),
      leader(190, 30, 2),
      follower(236, 100, 2),
    ],
    links: [...star(1, 2), [3, 4]],
    wall: 144,
    messages: [],
    notes: [
      { x: 56, y: 24, text: '3 of 5', hue: 3 },
      { x: 216, y: 24, text: '2 of 3', hue: 2 },
    ],
  },
}
