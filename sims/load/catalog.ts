// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  chapter: 'Load and overload',
  otherChapters: {
    'Caching and sharding': ['load/cold-cache', 'load/celebrity-post'],
    'Consensus and coordination': ['load/leader-vs-balancer'],
    'Events and messaging': ['load/seen-again', 'load/poison'],
  },
  topic: {
    title: 'Load and resilience',
    order: 60,
  },
  successors: { 'load/fast-failure': 'load/slow-one' },
  glossary,
  families: [
    { id: 'load/goodput', title: 'Capacity and bottlenecks', lessons: ['load/busy'] },
    { id: 'load/balancing', title: 'Load balancing', lessons: ['load/slow-one'] },
    { id: 'load/queue-wait', title: 'Queueing delay', lessons: ['load/longer-queue'] },
    { id: 'load/rate-limit', title: 'Rate limiting', lessons: ['load/edge-of-window'] },
    {
      id: 'load/retries',
      title: 'Retry amplification',
      lessons: ['load/stays-down', 'load/outage-dynamodb-2015'],
    },
    { id: 'load/threads', title: 'Thread exhaustion', lessons: ['load/hanging-friend'] },
    { id: 'load/stampede', title: 'Cache stampedes', lessons: ['load/stampede'] },
    { id: 'load/cache-loss', title: 'Cache outages', lessons: ['load/stampede', 'load/outage-slack-2022'] },
    { id: 'load/late-fill', title: 'Cache invalidation', lessons: ['load/late-fill'] },
    { id: 'load/write-policy', title: 'Cache write policies', lessons: ['load/write-policies'] },
    { id: 'load/backups', title: 'Backups and RPO', lessons: ['load/backups', 'load/outage-gitlab-2017'] },
  ],
  keywords: {
    'load/flash-sale': 'Ticketmaster, ticket booking, inventory, e-commerce, orders, checkout',
    'load/short-codes': 'TinyURL, Bitly, unique id generator',
    'load/charges': 'Stripe, PayPal, ledger',
    'load/messaging': 'WhatsApp, Messenger, Slack, chat app',
    'load/photos': 'Instagram',
    'load/timelines': 'Twitter, Facebook, newsfeed',
    'load/autocomplete': 'typeahead',
    'load/dispatch': 'Uber, Lyft, ride matching',
    'load/video': 'YouTube, Netflix',
    'load/metrics': 'monitoring',
    'load/notifications': 'push',
    'load/outage-dynamodb-2015': 'Amazon, AWS, DynamoDB, 2015, outage, postmortem, incident, retry storm',
    'load/outage-slack-2022': 'Slack, 2022, outage, postmortem, incident, Memcached, Consul, Vitess',
    'load/outage-gitlab-2017': 'GitLab, 2017, outage, postmortem, incident, PostgreSQL, data loss',
  },
  termStories: {
    backup: ['load/backups', 'load/outage-gitlab-2017'],
    'retry-storm': ['load/outage-dynamodb-2015'],
    'metastable-failure': ['load/outage-slack-2022'],
    'leader-election': ['load/leader-vs-balancer'],
    'tail-latency': ['load/monolith-vs-services'],
    availability: ['load/monolith-vs-services'],
  },
}
