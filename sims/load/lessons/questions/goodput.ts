// Which tier is overloaded when traffic rises. A tier receives only what the tier before it lets through.

import { crash, type Family } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { plan, requestStatsOf } from '../measure.ts'
import { CONSTANT_WORK, drawUntil, EVEN_ARRIVALS, isClearOf, sandboxWith } from './setup.ts'

export interface Variables {
  readonly ratePerS: number
  readonly servers: number
  readonly hasCrash: boolean
  readonly serverCapacityPerS: number
  readonly queriesPerRequest: number
  readonly dbCapacityPerS: number
}

const ANSWERS = { neither: 'Neither', api: 'Only api', db: 'Only db', both: 'Both' }
/** By then, lb has taken a crashed server out of rotation, and the requests that it lost have timed out. */
const ASK_S = 3
const END_S = ASK_S + 2

function computeLoads({ ratePerS, servers, hasCrash, serverCapacityPerS, queriesPerRequest }: Variables) {
  const up = servers - Number(hasCrash)
  const apiCapacityPerS = up * serverCapacityPerS
  const passedPerS = Math.min(ratePerS, apiCapacityPerS)
  return { up, apiCapacityPerS, passedPerS, queriesPerS: passedPerS * queriesPerRequest }
}

function hasMargins(variables: Variables): boolean {
  const { apiCapacityPerS, queriesPerS } = computeLoads(variables)
  return isClearOf(variables.ratePerS, apiCapacityPerS) && isClearOf(queriesPerS, variables.dbCapacityPerS)
}

function explain(variables: Variables): string {
  const { serverCapacityPerS, dbCapacityPerS, ratePerS } = variables
  const { up, apiCapacityPerS, passedPerS, queriesPerS } = computeLoads(variables)
  const passed = passedPerS < ratePerS ? `only ${passedPerS} of the ${ratePerS}` : `all ${ratePerS}`
  return (
    `api can handle ${up} × ${serverCapacityPerS} = ${apiCapacityPerS} req/s, so it passes on ${passed}. ` +
    `They need ${queriesPerS} queries/s, against db’s capacity of ${dbCapacityPerS}. ` +
    'The tightest bottleneck limits goodput, the rate of successful requests.'
  )
}

function countRejections(story: Story, tier: string): number {
  return story.count('refused', ({ node, fields }) => node.startsWith(tier) && fields.why === 'full')
}

export const goodput: Family<Variables, LoadSystem> = {
  id: 'load/goodput',
  version: 1,
  draw: drawUntil(hasMargins, (random) => ({
    ratePerS: random.pick([60, 80, 90, 100, 120]),
    servers: random.integer(3, 4),
    hasCrash: random.pick([true, false]),
    serverCapacityPerS: random.pick([20, 30, 40, 50, 60]),
    queriesPerRequest: random.integer(1, 2),
    dbCapacityPerS: random.pick([40, 50, 60, 80, 100, 150]),
  })),
  build(variables) {
    const { ratePerS, servers, hasCrash, serverCapacityPerS, queriesPerRequest, dbCapacityPerS } = variables
    const queries = queriesPerRequest === 1 ? '1 query' : `${queriesPerRequest} queries`
    return {
      ...sandboxWith(`
        users: users [${EVEN_ARRIVALS}]
        lb: balancer [health-check=400ms, unhealthy-threshold=1]
        api: service * ${servers} [workers=1, capacity=${serverCapacityPerS}/s, ${CONSTANT_WORK}, queue-size=5]
        db: database [workers=1, capacity=${dbCapacityPerS}/s, ${CONSTANT_WORK}, queue-size=10]
        flow requests from users [rate=10/s] {
          users -> lb -> api -> db
          ${queriesPerRequest === 2 ? 'api -> db [again]' : ''}
        }`),
      change: {
        add: [
          ...(hasCrash ? [crash('crash', 10, `api${servers}`)] : []),
          plan('surge', ASK_S, `users to ${ratePerS}/s`, ['users'], { rate: ratePerS }),
        ],
      },
      askMs: ASK_S * 1000,
      endMs: END_S * 1000,
      given:
        `api has ${servers} servers${hasCrash ? ', but one is down' : ''}. Each can handle ${serverCapacityPerS} req/s. ` +
        `A request makes ${queries} to db, which can handle ${dbCapacityPerS} queries/s. Excess load is rejected, without retries.`,
      question: `Traffic rises to ${ratePerS} req/s. Which tier is overloaded?`,
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise: (story) =>
    story.count('gaveUp', ({ atUs, fields }) => atUs > ASK_S * S && fields.why !== 'full') === 0,
  measure(story) {
    const [api, db] = [countRejections(story, 'api'), countRejections(story, 'db')]
    const { inTime } = requestStatsOf(story, END_S - 1, END_S)!
    return {
      answer: api > 0 ? (db > 0 ? ANSWERS.both : ANSWERS.api) : db > 0 ? ANSWERS.db : ANSWERS.neither,
      says: `In ${END_S - ASK_S} s, api rejected ${api || 'no'} requests, and db rejected ${db || 'no'} queries. Goodput was ${inTime} req/s.`,
    }
  },
}
