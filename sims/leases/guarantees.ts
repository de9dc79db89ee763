// The guarantees of the distributed lock. They do not include "only one worker believes that it holds the lock",
// because no clock can enforce that. Instead, the metrics count how often there are two holders at once.

import { defineGuarantees } from '../../src/kit/index.ts'
import type { LeaseSettings } from './settings.ts'

const KLEPPMANN = 'Kleppmann 2016, How to do distributed locking'
const CHUBBY = 'Burrows 2006, §2.4'
const LEASES = 'Gray and Cheriton 1989, §2'

const comparesNothing = (settings: LeaseSettings) =>
  settings.storage === 'nothing' ? 'the storage checks nothing' : null
const comparesNoTokens = (settings: LeaseSettings) =>
  settings.storage === 'versions' ? 'the storage checks versions' : comparesNothing(settings)
const losesMessages = (settings: LeaseSettings) => (settings.lossProbability > 0 ? 'messages get lost' : null)

export const invariants = defineGuarantees([
  {
    id: 'noStaleWrite',
    title: 'No older holder writes after a newer one',
    formal: 'Fencing',
    statement: 'the tokens of accepted writes never decrease.',
    paper: KLEPPMANN,
    fields: ['worker', 'token', 'other', 'newest'],
    broken: '{worker} wrote with token {token}, after {other} had written with the newer token {newest}',
    unless: comparesNoTokens,
  },
  {
    id: 'noLostUpdate',
    title: 'No update is lost',
    formal: 'Every write is based on the value that it replaces.',
    paper: KLEPPMANN,
    fields: ['worker', 'value', 'lostValue', 'other'],
    broken:
      '{worker}’s write of {value} was not based on {other}’s earlier write of {lostValue}, so that update is lost',
    unless: comparesNothing,
  },
  {
    id: 'noLostWrite',
    title: 'No acknowledged write is lost',
    formal: 'Durability',
    statement: 'the file never returns to a version before an acknowledged one.',
    paper: 'Gray and Reuter, ch. 1',
    fields: ['storage', 'version', 'acknowledged'],
    broken: '{storage} is back at version {version}, although version {acknowledged} was acknowledged',
  },
  {
    id: 'tokenStays',
    title: 'The newest token is durable',
    formal: 'Fencing',
    statement: 'the token on the storage’s disk is at least as new as any token it has served.',
    paper: KLEPPMANN,
    fields: ['storage', 'token', 'answered'],
    broken:
      'The newest token that {storage} knows is {token}, although it has answered a request with token {answered}',
  },
  {
    id: 'tokensGrow',
    title: 'Every token is larger than the last',
    formal: 'Every grant has a larger token than all earlier grants, even after a crash.',
    paper: CHUBBY,
    fields: ['worker', 'token', 'newest'],
    broken: '{worker} got token {token}, although token {newest} had already been granted',
  },
  {
    id: 'oneLease',
    title: 'The server grants the lock to one worker',
    formal:
      'On the lock server’s clock, no two leases overlap. After a restart it waits a whole TTL for the old ones.',
    paper: LEASES,
    fields: ['worker', 'token', 'heldToken', 'holder'],
    broken:
      '{worker} got the lock with token {token}, although {holder}’s lease with token {heldToken} was still valid',
  },
  {
    id: 'countsShort',
    title: 'No holder overestimates its lease',
    formal: 'As long as all clocks are right, a lease ends for its holder no later than for the lock server.',
    paper: LEASES,
    fields: ['worker', 'token', 'excessUs'],
    broken: 'For {worker}, the lease with token {token} lasts {excessUs:ms} longer than for the lock server',
  },
  {
    id: 'freed',
    title: 'The lock of a crashed worker becomes free',
    formal: 'Some time after the last fault, no worker waits for a lock whose holder is gone.',
    paper: LEASES,
    fields: ['worker', 'waitedMs'],
    broken: '{worker} has asked for the lock for {waitedMs} ms, and no worker got it',
    unless: losesMessages,
  },
])
