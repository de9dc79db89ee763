// The graded challenges by scenario id. Each challenge is loaded on demand, and so is the grader.

import type { Grader } from '../../../../src/design/index.ts'
import type { Scenario } from '../../../../src/kit/index.ts'

export const CHALLENGES = {
  'load/url-shortener': () => import('./urlShortener.ts'),
  'load/rate-limiter': () => import('./rateLimiter.ts'),
  'load/notifications': () => import('./notifications.ts'),
  'load/photos': () => import('./photos.ts'),
  'load/api-gateway': () => import('./apiGateway.ts'),
  'load/job-queue': () => import('./jobQueue.ts'),
  'load/autocomplete': () => import('./autocomplete.ts'),
  'load/metrics': () => import('./metrics.ts'),
  'load/video': () => import('./video.ts'),
  'load/home-page': () => import('./homePage.ts'),
  'load/singleton-job': () => import('./singletonJob.ts'),
  'load/flash-sale': () => import('./flashSale.ts'),
  'load/short-codes': () => import('./shortCodes.ts'),
  'load/messaging': () => import('./messaging.ts'),
  'load/timelines': () => import('./timelines.ts'),
  'load/dispatch': () => import('./dispatch.ts'),
  'load/charges': () => import('./charges.ts'),
}

/** `prompts` are the scenarios that the challenges start from. */
export function createGraderLoaders(prompts: readonly Scenario[]): Record<string, () => Promise<Grader>> {
  return Object.fromEntries(
    Object.entries(CHALLENGES).map(([id, load]) => {
      const scenario = prompts.find((each) => each.id === id)!
      const loadGrader = () =>
        load().then(({ challenge }) =>
          import('./guides/index.ts').then(({ createGuidedGrader }) =>
            createGuidedGrader(challenge, scenario),
          ),
        )
      return [id, loadGrader]
    }),
  )
}
