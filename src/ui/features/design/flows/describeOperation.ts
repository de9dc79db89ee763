// Words for a step's data operation: a phrase for its sentence, and a label for its arrow.

import type { Flow } from '../../../../design/design.ts'
import type { StepModel } from '../../../../design/model.ts'
import { OPERATIONS } from '../../../../design/operations.ts'
import type { Link } from '../../../figures/board/items.ts'

/** A verb phrase, such as "reads the item’s stock from db". Null if the caller only makes a call. */
export function describeOperation({ operation, row, options }: StepModel, to: string): string | null {
  const { by, min, max, rangeSize, each } = Object.fromEntries(options.map(({ key, value }) => [key, value]))
  switch (operation) {
    case 'read':
      return `reads ${row} from ${to}`
    case 'write':
      return `writes ${row} to ${to}`
    case 'insert':
      return `inserts ${row} into ${to} if it is absent`
    case 'update':
      return `updates ${row} in ${to} if it is unchanged`
    case 'append':
      return `appends to ${row} in ${to}`
    case 'increment': {
      const change = Number(by) < 0 ? `subtracts ${-Number(by)} from` : `adds ${by} to`
      const bounds = [min !== null && `below ${min}`, max !== null && `above ${max}`]
        .filter(Boolean)
        .join(' or ')
      return `atomically ${change} ${row} in ${to}${bounds && `, unless the result is ${bounds}`}`
    }
    case 'publish': {
      if (each === 'followers') return `publishes one job per follower to ${to}`
      const key = options.find((field) => field.key === 'key')?.text.toLowerCase()
      return `publishes to ${to}${key ? `, keyed by ${key}` : ''}`
    }
    case 'id':
      return rangeSize
        ? `takes the next id from memory, and leases ${rangeSize} more from ${to} when it runs out`
        : null
    default:
      return null
  }
}

/** The same for a step to a payment provider, where every write is a charge. */
export function describeCharge({ operation }: StepModel, to: string, hasKeys: boolean): string | null {
  if (!operation) return null
  if (operation === 'read') return `asks ${to} whether the card was already charged`
  return `charges the card at ${to}, ${hasKeys || operation === 'insert' ? 'with' : 'without'} an idempotency key`
}

/** The clause for a step whose callee generates an id. */
export function describeGenerator(step: StepModel | undefined): string {
  const generator = step?.options.find(({ key }) => key === 'generator')?.value
  return generator ? `, which generates a ${generator === 'random' ? 'random' : 'Snowflake'} id` : ''
}

/** Puts the flow's operations at the top of an arrow's label, as in "read, then write". */
export function labelOperations(link: Link, { hops }: Flow, steps: readonly StepModel[]): Link {
  const lines = hops
    .flatMap(({ from, to, operation, isParallel }, i) => {
      const id = from === link.from && to === link.to && (steps[i]?.operation ?? operation)
      return id ? { name: OPERATIONS[id].title.toLowerCase(), isParallel } : []
    })
    .map(({ name, isParallel }, i) => (i === 0 ? name : `${isParallel ? 'and' : 'then'} ${name}`))
  return { ...link, policies: [...lines, ...link.policies] }
}
