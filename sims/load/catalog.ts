// This system's entries in the gallery, the courses and the glossary.

import { type Catalog, part } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Load and resilience',
    question: 'Why do healthy systems overload?',
    order: 60,
    core: [
      'load/busy',
      'load/two-random',
      'load/stampede',
      'load/edge-of-window',
      'load/stays-down',
      'load/hanging-friend',
    ],
  },
  glossary,
  termStories: {
    'leader-election': ['load/leader-vs-balancer'],
    'tail-latency': ['load/monolith-vs-services'],
    availability: ['load/monolith-vs-services'],
  },
  courses: [
    {
      id: 'load',
      title: 'Load and resilience',
      order: 70,
      says: 'What breaks first under load, why it stays broken, and what keeps a failure small.',
      parts: [
        part('Queues and overload', 'load', 'busy longer-queue newest-first'),
        part('Load balancing', 'load', 'one-line two-random slow-one fast-failure checks-too-eager'),
        part('Retries', 'load', 'stays-down backoff-not-enough ten-seconds three-layers'),
        part('Deadlines, circuit breakers and bulkheads', 'load', 'gave-up breaker-too-wide hanging-friend'),
        part('Rate limiting', 'load', 'edge-of-window three-gates polite-limiter'),
        part('Caches', 'load', 'stampede cold-cache late-fill write-policies'),
        part('Jobs and autoscaling', 'load', 'seen-again poison celebrity-post scaled-too-late'),
        part('Architecture choices', 'load', 'leader-vs-balancer monolith-vs-services'),
        part('A system of your own', 'load', 'own'),
      ],
    },
  ],
}
