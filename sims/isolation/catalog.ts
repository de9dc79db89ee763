// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'

export const catalog: Catalog = {
  chapter: 'Transactions',
  topic: {
    title: 'Isolation levels',
    sandboxId: 'isolation/sandbox-2',
    order: 45,
  },
  families: [
    { id: 'isolation/increments', title: 'Lost updates', lessons: ['isolation/lost-update'] },
    { id: 'isolation/write-skew', title: 'Write skew', lessons: ['isolation/write-skew'] },
    { id: 'isolation/durability', title: 'Commit durability', lessons: ['isolation/crash-recovery'] },
  ],
  termStories: {
    isolation: ['isolation/read-skew', 'isolation/write-skew'],
    overselling: ['isolation/write-skew'],
  },
  glossary: [
    {
      title: 'Isolation levels',
      order: 45,
      terms: [
        {
          names: 'MVCC',
          says: 'Multi-version concurrency control: readers see a snapshot of older row versions, so they do not block writers.',
          also: 'multi-version concurrency control, row version, xmin, xmax, vacuum, PostgreSQL, Postgres',
          stories: 'isolation: read-skew, lost-update',
        },
        {
          names: 'read committed',
          says: 'Each statement sees the data that was committed when it started. Lost updates and read skew are possible.',
          also: 'isolation level, SELECT FOR UPDATE, row lock',
          stories: 'isolation: lost-update, read-skew',
        },
        {
          names: 'snapshot isolation',
          says: 'A transaction reads from one snapshot, and aborts if it writes a row that has changed since then.',
          also: 'repeatable read, first updater wins, first committer wins',
          stories: 'isolation: read-skew, lost-update, write-skew',
        },
        {
          names: 'non-repeatable read',
          says: 'A transaction reads a row twice and gets different results, because another one changed it in between.',
          also: 'fuzzy read',
          stories: 'isolation: read-skew',
        },
        {
          names: 'read skew',
          says: 'A transaction sees some rows from before another one’s commit, and some from after it.',
          also: 'inconsistent read, G-single',
          stories: 'isolation: read-skew',
        },
        {
          names: 'write skew',
          says: 'Two transactions read the same data and write different rows, together breaking a rule that each one checked.',
          also: 'G2',
          stories: 'isolation: write-skew',
        },
        {
          names: 'phantom',
          says: 'A row that another transaction inserts into a range that has already been read. Row locks cannot prevent it.',
          also: 'phantom read, predicate lock, range lock',
          stories: 'isolation: write-skew',
        },
        {
          names: 'serializable snapshot isolation, SSI',
          says: 'Snapshot isolation that also tracks reads, and aborts a transaction if the result might match no serial order.',
          also: 'serializable, serialization failure',
          stories: 'isolation: write-skew',
        },
      ],
    },
  ],
}
