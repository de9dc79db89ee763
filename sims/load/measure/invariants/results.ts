// The invariant of requests whose result is pushed: once such a request is accepted, its user learns the result.

import { S } from '../../../../src/kit/util/time.ts'
import { GRACE_US } from '../../model/actions/population.ts'
import { numberOf } from '../../model/actions/request.ts'
import { explainWith, type Invariant } from './invariant.ts'

export const missingResults: Invariant = {
  action: ['buy', 'request-ride'],
  noun: 'missing result',
  check: ({ requestsOf, deadlineFor }) =>
    requestsOf('buy', 'request-ride').flatMap((request) => {
      const { answered, told, id } = request
      const at = answered && deadlineFor(answered)
      if (at === undefined || (told && told.row <= at.row)) return []
      const summary = `Request ${numberOf(id)} was accepted, but ${GRACE_US / S} s later its user had not been told the result.`
      return { at, explain: () => explainWith(summary, { text: '' }, [request]) }
    }),
}
