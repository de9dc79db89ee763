// This system's entries in the appendix and the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'
import { glossary } from './catalog/glossary.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Load and resilience',
    question: 'Why do healthy systems overload?',
    order: 60,
  },
  glossary,
  keywords: {
    'load/url-shortener': 'TinyURL, Bitly',
    'load/chat': 'WhatsApp, Messenger, Slack',
    'load/photos': 'Instagram',
    'load/news-feed': 'Twitter, Facebook, newsfeed',
    'load/autocomplete': 'typeahead',
    'load/ride-matching': 'Uber, Lyft',
    'load/video': 'YouTube, Netflix',
    'load/metrics': 'monitoring',
    'load/orders': 'e-commerce',
    'load/notifications': 'push',
  },
  termStories: {
    backup: ['load/backups'],
    'leader-election': ['load/leader-vs-balancer'],
    'tail-latency': ['load/monolith-vs-services'],
    availability: ['load/monolith-vs-services'],
  },
}
