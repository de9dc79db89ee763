// The exercises' titles, which the catalog shows without loading their code.

export const EXERCISE_TITLES = {
  'code/echo': { title: 'Echo', blurb: 'Answer your first request.' },
  'code/unique-ids': { title: 'Unique IDs', blurb: 'Never repeat an ID, even after a crash.' },
  'code/broadcast': { title: 'Broadcast', blurb: 'Get every value to five nodes, despite partitions.' },
  'code/efficient-broadcast': { title: 'Efficient broadcast', blurb: 'Reach 16 nodes on a message budget.' },
  'code/counter': { title: 'Replicated counter', blurb: 'Count on both sides of a partition.' },
  'code/leader-election': {
    title: 'Leader election',
    blurb: 'Elect one leader, and replace it when it fails.',
  },
  'code/two-phase-commit': { title: 'Two-phase commit', blurb: 'Commit on both databases or on neither.' },
  'code/kv-store': { title: 'Key-value store', blurb: 'Build a linearizable store with Raft.' },
}

export type ExerciseId = keyof typeof EXERCISE_TITLES
