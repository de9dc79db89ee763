// How long a request waits in a full queue, and whether its client is still there when it is served.

import type { Family } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { plan, requestStatsOf, serverStatsOf } from '../measure.ts'
import { ASK_S, CONSTANT_WORK, drawUntil, EVEN_ARRIVALS, isClearOf, sandboxWith } from './setup.ts'

export interface Variables {
  readonly capacityPerS: number
  readonly ratePerS: number
  readonly queueSize: number
  readonly timeoutS: number
}

const LATENCIES_S = [0.5, 1, 2]
const TIMES_OUT = 'It times out'
const WINDOW_S = 1

const succeedsAfter = (latencyS: number): string => `It succeeds after about ${latencyS} s`

function hasClearAnswer({ capacityPerS, queueSize, timeoutS }: Variables): boolean {
  const waitS = queueSize / capacityPerS
  return isClearOf(waitS, timeoutS) && (waitS > timeoutS || LATENCIES_S.includes(waitS))
}

function explain({ capacityPerS, queueSize, timeoutS }: Variables): string {
  const waitS = queueSize / capacityPerS
  const wait = `The wait is queue size / capacity: ${queueSize} / ${capacityPerS} = ${waitS} s`
  return waitS > timeoutS
    ? `${wait}, longer than the ${timeoutS} s timeout. api works only for clients that have given up, so goodput is zero. A shorter queue would fix that.`
    : `${wait}, within the ${timeoutS} s timeout. Under sustained overload, a longer queue adds latency and no throughput.`
}

/** The requests that ended in the last second. `answer` is null if they match no option. */
function readLastSecond(story: Story) {
  const endS = story.endUs / S
  const { inTime, meanUs, share } = requestStatsOf(story, endS - WINDOW_S, endS)!
  const { served, refused } = serverStatsOf(story, 'api', endS - WINDOW_S, endS)!
  const timedOut = story.count('timedOut', ({ atUs }) => atUs > story.endUs - WINDOW_S * S)
  // Rejections take almost no time, so the successes account for the whole mean.
  const latencyS = meanUs / share / S
  const nearS = LATENCIES_S.find((each) => timedOut === 0 && Math.abs(latencyS / each - 1) < 0.15)
  const answer = inTime === 0 && timedOut > 0 ? TIMES_OUT : nearS ? succeedsAfter(nearS) : null
  return { answer, latencyS, served, refused }
}

export const queueWait: Family<Variables, LoadSystem> = {
  id: 'load/queue-wait',
  version: 1,
  draw: drawUntil(hasClearAnswer, (random) => {
    const capacityPerS = random.pick([20, 30, 40, 50])
    return {
      capacityPerS,
      ratePerS: capacityPerS * random.integer(2, 3),
      queueSize: capacityPerS * random.pick([...LATENCIES_S, 2, 3]),
      timeoutS: random.pick([1, 2, 3, 5]),
    }
  }),
  build(variables) {
    const { capacityPerS, ratePerS, queueSize, timeoutS } = variables
    const fillS = queueSize / (ratePerS - capacityPerS)
    return {
      ...sandboxWith(`
        users: users [rate=10/s, ${EVEN_ARRIVALS}]
        api: service [workers=1, capacity=${capacityPerS}/s, ${CONSTANT_WORK}, queue-size=${queueSize}]
        users -> api [timeout=${timeoutS}s, deadline-propagation=off]`),
      change: { add: [plan('surge', ASK_S, `users to ${ratePerS}/s`, ['users'], { rate: ratePerS })] },
      askMs: ASK_S * 1000,
      // The queue fills, and then the requests that found it full reach its head.
      endMs: Math.ceil(ASK_S + fillS + queueSize / capacityPerS + WINDOW_S) * 1000,
      given:
        `api serves ${capacityPerS} req/s from a FIFO queue of size ${queueSize}. ` +
        `Clients time out after ${timeoutS} s and do not retry. api cannot tell that a client has given up.`,
      question: `Traffic rises to ${ratePerS} req/s, and the queue fills. What happens to a request that api then accepts?`,
      options: [...LATENCIES_S.map(succeedsAfter), TIMES_OUT],
      reason: explain(variables),
    }
  },
  premise(story) {
    const { answer, refused } = readLastSecond(story)
    return answer !== null && refused > 0
  },
  measure(story) {
    const { answer, latencyS, served, refused } = readLastSecond(story)
    const counts = `In the last second, api rejected ${refused} requests and served ${served}`
    return {
      answer: answer!,
      says:
        answer === TIMES_OUT
          ? `${counts}. Every request that it served had already timed out.`
          : `${counts}, with a mean latency of ${latencyS.toFixed(1)} s.`,
    }
  },
}
