// Text for "What happened": role changes, what the program says, and a run that an error has stopped.

import { CODE_ERROR } from '../../src/kit/code/program.ts'
import { type AccountEvent, type AccountWords, pluralize, stuck } from '../../src/kit/index.ts'
import { findLeader, lookOfRole } from './view/roles.ts'

export const account: AccountWords = {
  events: {
    becomes: ({ role, term }, node) => describeRole(String(role), String(term), node),
    says: ({ text }, node) => describeReport(String(text), node),
  },
  conditions: ({ violations }) =>
    violations.some(({ invariant }) => invariant === CODE_ERROR)
      ? [stuck('halted', 'The run [is|was] stopped by an error in the code')]
      : [],
  role: (node, { nodes }) =>
    findLeader(nodes) === node ? `the ${nodes.find(({ id }) => id === node)!.memory.runtime.role}` : null,
}

function describeRole(role: string, term: string, node: string): AccountEvent {
  const [topic, text] = [`role ${role}`, `became ${role}${term && ` in term ${term}`}`]
  if (lookOfRole(role).glyph !== 'leader') return { topic, subject: node, text, isMinor: true }
  return {
    topic,
    text: `${node} ${text}`,
    repeats: (count) =>
      `${count > 1 ? `After ${pluralize(count - 1, 'more change')},` : 'Then'} ${node} ${text}`,
    isRepeatImportant: true,
  }
}

/** The text is quoted, because the program may be wrong. Texts that differ only in their numbers are one topic. */
function describeReport(text: string, node: string): AccountEvent | null {
  // console.log is for debugging, and appears only in the list of events.
  if (text.startsWith('logs:')) return null
  return { topic: `says ${text.replace(/\d[\d, ]*/g, '#')}`, subject: node, text: `reported “${text}”` }
}
