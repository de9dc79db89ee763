// The steps of a saga that the account reports.

import {
  type AccountView,
  type AccountWords,
  faultsDuring,
  hasFault,
  milliseconds,
  type NodeId,
  pluralize,
} from '../../../src/kit/index.ts'
import type { TransactionsSystem } from '../system.ts'

export const sagaEvents: AccountWords<TransactionsSystem>['events'] = {
  asksStep({ tx, site, attempt }, node) {
    if (attempt === 1) return null
    const text = `${node} retried ${site}’s step of saga ${tx} (attempt ${attempt})`
    return { text, repeats: (count) => (count === 1 ? text : `${node} sent more retries`), isMinor: true }
  },
  rowIsHeld: ({ name, other }, node) => ({
    text: `${node} rejected ${name.endsWith('undo') ? 'a compensation' : 'a step'} of saga ${name.split('/')[0]} for now, because saga ${other} held a semantic lock on its row`,
    topic: `held ${name.endsWith('undo')}`,
    isMinor: !name.endsWith('undo'),
  }),
  asksUndo: ({ tx, site, attempt }, node) =>
    attempt === 2
      ? {
          text: `${node} retried the compensation of saga ${tx} at ${site}. The saga cannot end until that succeeds`,
        }
      : null,
  noAnswer: ({ tx, step }, node) => ({
    text: `${node} ran out of retries for step ${step} of saga ${tx} and gave up on it`,
    repeats: (count) =>
      `${node} also ran out of retries ${count === 1 ? 'for' : `${count} more times, most recently for`} saga ${tx}`,
  }),
  refusesStep: ({ name, why }, node) =>
    why === 'unwilling'
      ? {
          text: `${node}’s step of saga ${name.split('/')[0]} failed at random. Such requests count as declined, not failed`,
          repeats: (count) => `${pluralize(count, 'more step')} failed at random`,
        }
      : null,
  undoes({ name }, node, view) {
    const saga = name.split('/')[0]
    const text = `${node} compensated its step of saga ${saga}`
    return {
      text,
      mechanism: explainCompensation(name, node, view),
      repeats: (count) =>
        count === 1 ? text : `${count} more steps were compensated, the last in saga ${saga}`,
    }
  },
  tombstone({ name }, node) {
    const saga = name.split('/')[0]
    return {
      text: `${node} accepted the compensation of saga ${saga}, with nothing to undo`,
      mechanism: `${node} had not run that step, and left a tombstone so that it could not run later.`,
      repeats: (count) =>
        `${pluralize(count, 'more compensation')} found nothing to undo, the last in saga ${saga}`,
    }
  },
}

function explainCompensation(name: string, node: NodeId, view: AccountView<TransactionsSystem>): string {
  const runs = view.truth.ledger.changes.filter(
    ({ site, record }) =>
      site === node &&
      record?.role === 'step' &&
      record.name === name &&
      record.kind !== 'undone' &&
      record.effects.length > 0,
  )
  // Without step IDs, every retry runs the step again, but it has been in effect since its first run.
  const ranUs = (view.broken?.noStepKey ? runs[0] : runs.at(-1))?.atUs
  const period = ranUs === undefined ? 'until this moment' : `since ${milliseconds(ranUs)} ms`
  const wasQueued = ranUs !== undefined && hasFault(faultsDuring(view, ranUs - 1), 'pause', node)
  const late = wasQueued
    ? ` ${node} had run it only on resuming: a step that times out can still run later.`
    : ''
  return `A saga’s steps commit one by one, so that step had been in effect ${period}.${late}`
}
