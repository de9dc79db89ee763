// Interview prompts whose flows have actions. Each starts from the obvious design, which breaks the invariant. Its flows
// are also the traffic of its challenge, and its sample is that of the challenge: a few dozen requests per second, which
// is what the populations of the actions are sized for.

import type { Prompt } from './prompt.ts'

export const SMALL_SERVERS = { service: 'workers=8, service-time=10ms', store: 'workers=4, service-time=5ms' }
export const PUSH = 'push: service [workers=1000, service-time=15ms, managed, notifies-users]'
export const PROVIDER = 'provider: database [workers=10000, service-time=30ms, managed, charges-cards]'

const SMALL_API_AND_DATABASE = `
  users: users
  api: service [${SMALL_SERVERS.service}]
  db: database [${SMALL_SERVERS.store}]`

/** Enough servers for the average load, but not for the drills. */
const startWith = (apiServers: number, sample: number): string => `
  sample 1:${sample}
  users: users
  api: service * ${apiServers}
  db: database`

export const FLASH_SALE: Prompt = {
  id: 'flash-sale',
  title: 'Design a flash sale',
  blurb: 'More buyers than units, all at once. Never oversell.',
  design: `
    ${startWith(2, 75)}
    ${PUSH}
    flow Buy from users [rate=3000/s, action=buy] { users -> api -> db.read; api -> db.write }`,
  formerDesign: `
    ${SMALL_API_AND_DATABASE}
    ${PUSH}
    flow Buy from users [rate=40/s, action=buy] { users -> api -> db.read; api -> db.write }`,
}

export const DISPATCH: Prompt = {
  id: 'dispatch',
  title: 'Design ride dispatch',
  blurb: 'Several riders see the same free driver. Only one may get the ride.',
  design: `
    ${startWith(2, 50)}
    ${PUSH}
    flow Request from users [rate=2000/s, action=request-ride] { users -> api -> db.read; api -> db.write }`,
  formerDesign: `
    ${SMALL_API_AND_DATABASE}
    ${PUSH}
    flow Request from users [rate=40/s, action=request-ride] { users -> api -> db.read; api -> db.write }`,
}

export const SHORT_CODES: Prompt = {
  id: 'short-codes',
  title: 'Design a URL shortener',
  blurb: 'Random codes, ranges or Snowflake ids: every code must lead to its own URL.',
  design: `
    ${startWith(8, 100)}
    flow Shorten from users [rate=3000/s, action=shorten] { users -> api.id -> db.write }
    flow Resolve from users [rate=9000/s, action=resolve] { users -> api -> db.read }`,
  formerDesign: `
    ${SMALL_API_AND_DATABASE}
    flow Shorten from users [rate=40/s, action=shorten] { users -> api.id -> db.write }
    flow Resolve from users [rate=60/s, action=resolve] { users -> api -> db.read }`,
}

export const MESSAGING: Prompt = {
  id: 'messaging',
  title: 'Design a chat system',
  blurb: 'Show every conversation in order, and who is really online.',
  design: `
    ${SMALL_API_AND_DATABASE}
    queue: queue [visibility-timeout=2s]
    deliver: service [${SMALL_SERVERS.service}]
    ${PUSH}
    flow Send from users [rate=40/s, keys=10, action=send-message] {
      users -> api -> db.write
      api -> queue.publish -> deliver -> push
    }
    flow Heartbeat from users [rate=20/s, action=heartbeat] { users -> api -> db.write }
    flow Presence from users [rate=10/s, action=check-presence] { users -> api -> db.read }`,
}

export const CHARGES: Prompt = {
  id: 'charges',
  title: 'Design a payment system',
  blurb: 'Charge each card exactly once, through a provider whose responses get lost.',
  design: `
    ${startWith(2, 100)}
    ${PROVIDER}
    flow Pay from users [rate=3000/s, action=pay] { users -> api -> provider.write; api -> db.write }`,
  formerDesign: `
    ${SMALL_API_AND_DATABASE}
    provider: database [workers=1000, service-time=30ms, managed, charges-cards]
    flow Pay from users [rate=30/s, action=pay] { users -> api -> provider.write; api -> db.write }`,
}

export const TIMELINES: Prompt = {
  id: 'timelines',
  title: 'Design a news feed',
  blurb: 'Serve fresh feeds, even when a celebrity posts.',
  design: `
    ${startWith(4, 100)}
    flow Post from users [rate=200/s, action=post] { users -> api -> db.append }
    flow "Celebrity post" from users [rate=100/s, action=celebrity-post] { users -> api -> db.append }
    flow "Read feed" from users [rate=5000/s, action=read-feed] { users -> api -> db.read }`,
  formerDesign: `
    ${SMALL_API_AND_DATABASE}
    flow Post from users [rate=2/s, action=post] { users -> api -> db.append }
    flow "Celebrity post" from users [rate=1/s, action=celebrity-post] { users -> api -> db.append }
    flow "Read feed" from users [rate=50/s, action=read-feed] { users -> api -> db.read }`,
}

export const ACTION_PROMPTS = [FLASH_SALE, SHORT_CODES, MESSAGING, TIMELINES, DISPATCH, CHARGES]
