// Lesson: two sagas read the same account before either writes it. Without a semantic lock, one update is lost.

import { MS, STEADY_LATENCY, tell } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { accountsTopology, beatsOnlyIf, isOf, requestSentBy, valueAt } from './cluster.ts'
import { finalValue, latencyOf } from './tradeoffs.ts'

const goesAsScripted = (story: Story) =>
  story.settings.protocol === 'orchestrated' &&
  story.follows('noSemanticLock') &&
  valueAt(story, 'stock', 'a1') === 115 &&
  story.first('rowIsHeld') !== null &&
  story.first('does')?.node === 'stock' &&
  story.first('endsSaga')?.fields.tx === 'c1.1'

export const twoSagas: Scenario = {
  id: 'transactions/two-sagas',
  sim: 'transactions',
  title: 'Lost update: if two sagas change the same account, what protects it?',
  blurb: 'Both read the balance, add an amount to it, and write it back.',
  question: 'Alice has $100. Two concurrent sagas add 10 and 5. What is the final balance?',
  learnt:
    'Two sagas that change the same record need a semantic lock. Without it, one can overwrite the other: a lost update.',
  minutes: 4,
  after: 'transactions/2pc-vs-saga-2',
  seed: '1',
  topology: accountsTopology('Bank', 2, 2),
  settings: { ...STEADY_LATENCY, protocol: 'orchestrated' },
  rules: [],
  interventions: [
    tell('ten', 50, 'c1', { name: 'deposit', from: 'a2', to: 'a1', amount: 10 }),
    tell('five', 55, 'c2', { name: 'deposit', from: 'a3', to: 'a1', amount: 5 }),
    tell('audit', 6_000, 'c2', { name: 'audit' }),
  ],
  durationUs: 6_300 * MS,
  opensAt: (story) => story.intervention('ten'),
  press: { label: 'Start both', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.protocol === 'orchestrated' ? requestSentBy(story, 'ten') : null),
      say: '{node} moves $10 to Alice. The saga reads her balance, takes $10 from another account, and writes the new balance.',
      about: 'c1>k1: $10',
    },
    ...beatsOnlyIf(goesAsScripted, [
      {
        at: (story) => story.first('does'),
        say: 'Step 1: {node} reads Alice’s $100 and flags the row as pending. That flag is a semantic lock.',
        about: 'stock/accounts ($): 100, held',
        why: 'The database lock ends when this step commits. A flag in the row lasts until the saga clears it.',
      },
      {
        at: (story) => story.first('rowIsHeld'),
        say: 'c2’s saga wants to read her balance too. {node} finds the semantic lock, so that saga has to wait.',
        about: 'stock>k2: reserved',
      },
      {
        at: (story) => story.first('endsSaga'),
        say: 'The first saga is done: Alice has $110.',
        about: 'stock/accounts ($): 110',
      },
      {
        at: (story) => story.first('endsSaga', isOf('c2.1')),
        say: 'The second saga has read 110 and written 115. No update is lost.',
        about: 'stock/accounts ($): 115',
      },
    ]),
  ],
  predict: {
    at: (story) => (goesAsScripted(story) ? story.first('does') : null),
    question:
      'The first saga has read 100. What would happen without the semantic lock, if the second reads her balance now?',
    options: [
      {
        text: 'Both deposits would count',
        feedback:
          'Each saga writes the balance that it read plus its own amount. It does not know of the other.',
      },
      {
        text: 'One deposit would be lost',
        feedback: 'Both would read 100, and the last one to write would overwrite the other: a lost update.',
      },
    ],
    answer: () => 1,
  },
  contrast: {
    say: 'Now the same two sagas without semantic locks',
    change: { rules: ['noSemanticLock'] },
    claims: [
      {
        text: 'Both sagas have read 100, so the second write will overwrite the first',
        about: ['k2>stock: step 3', 'stock/accounts ($): 110'],
        why: 'Each saga computes the new balance from its own earlier read. Nothing tells the second that the row has changed.',
        holds: (story) => [105, 110].includes(valueAt(story, 'stock', 'a1') ?? 0),
      },
      {
        text: 'One deposit is lost, and the accounts no longer add up',
        about: 'stock/accounts ($): 105',
        holds: (story) => story.violations.some(({ invariant }) => invariant === 'totalAtEnd'),
      },
    ],
    tradeoff: {
      title: 'Without a semantic lock, one saga overwrites the other.',
      sides: [{ name: 'Semantic lock' }, { name: 'No semantic lock' }],
      rows: [finalValue('Alice’s balance ($)', 'stock', 'a1'), latencyOf('c2')],
    },
  },
}
