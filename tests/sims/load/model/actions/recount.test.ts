// The ledger's invariants agree with a brute-force recount from the messages of random runs.

import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { CHALLENGES } from '../../../../../sims/load/grade/challenges/index.ts'
import { parseBoard } from '../../../../../src/design/text/parse.ts'
import { need } from '../../../../design/designs.ts'
import { IS_NIGHTLY } from '../../../../effort.ts'
import { runTapped } from './wiretap.ts'

const S = 1_000_000
const GRACE_US = 5 * S
const END_US = 7.5 * S
const RUNS = IS_NIGHTLY ? 200 : 6

const count = (items, matches) => items.filter(matches).length
const isLate = (start, effect) => start !== undefined && (effect?.us ?? END_US) > start.us + GRACE_US

function recountClaims(requests, supply, isPushed) {
  const resultOf = (each) => (isPushed ? each.push : each.reply)
  const isDeclined = (each) => resultOf(each)?.verdict === 'declined'
  const winners = requests.filter((each) => resultOf(each) && !isDeclined(each))
  return [
    count(winners, (a) => count(winners, (b) => b.subject === a.subject && b.n < a.n) >= supply),
    count(
      requests,
      (a) =>
        isDeclined(a) &&
        count(requests, (b) => b.subject === a.subject && !isDeclined(b) && b.sent.row < resultOf(a).row) <
          supply,
    ),
  ]
}

function isPresenceWrong({ subject, sent, reply }, heartbeats) {
  const own = heartbeats.filter((each) => each.subject === subject && each.sent.row < reply.row)
  if (reply.value !== undefined) return own.every((each) => sent.us - each.sent.us > GRACE_US)
  return (
    own.some((each) => sent.us - each.sent.us > GRACE_US) &&
    own.some((each) => each.reply?.row < sent.row && reply.us - each.sent.us < 1.5 * S)
  )
}

const RECOUNTS = {
  'load/flash-sale': (of) => {
    const [oversold, falseSellOuts] = recountClaims(of('buy'), 20, false)
    return { oversold, falseSellOuts }
  },
  'load/dispatch': (of, text) => {
    const [doubleAssignments, falseDeclines] = recountClaims(of('request-ride'), 1, text.includes('-> push'))
    const missingResults = count(
      of('request-ride'),
      ({ reply, push }) => text.includes('-> push') && isLate(reply, push),
    )
    return { doubleAssignments, falseDeclines, missingResults }
  },
  'load/short-codes': (of) => {
    const given = of('shorten').filter(({ reply }) => reply)
    const isBroken = (url) => {
      const twins = given.filter(({ reply }) => reply.id === url.reply.id)
      return twins.length > 1
        ? twins[0] !== url
        : of('resolve').some(
            ({ subject, reply }) => subject === url.reply.id && reply && reply.value !== url.n,
          )
    }
    return { brokenCodes: count(given, isBroken) }
  },
  'load/messaging': (of) => {
    const shown = of('send-message').filter(({ push }) => push)
    const isAbove = ({ push: a }, { push: b }) => (a.id === b.id ? a.row < b.row : a.id < b.id)
    return {
      misorderedMessages: count(shown, (a) =>
        shown.some((b) => b.subject === a.subject && b.reply?.row < a.sent.row && isAbove(a, b)),
      ),
      undeliveredMessages: count(of('send-message'), ({ reply, push }) => isLate(reply, push)),
      wrongPresence: count(
        of('check-presence'),
        (check) => check.reply && isPresenceWrong(check, of('heartbeat')),
      ),
    }
  },
  'load/charges': (of) => ({
    doubleCharges: count(of('pay'), ({ charges }) => charges.length > 1),
    missingCharges: count(of('pay'), ({ reply, charges }) => isLate(reply, charges[0])),
    unrecordedCharges: count(of('pay'), ({ charges, record }) => isLate(charges[0], record)),
    stuckPayments: count(of('pay'), ({ reply, charges, result }) => reply && isLate(charges[0], result)),
  }),
  'load/timelines': (of) => {
    const isStale = ({ subject, sent, reply }) => {
      const followees = Array.from({ length: 50 }, (_, i) => ((subject + i) % 1000) + 1)
      const posts = [
        ...of('celebrity-post'),
        ...of('post').filter((post) => followees.includes(post.subject)),
      ]
      return posts.some((post) => post.reply?.us < sent.us - GRACE_US && !reply.value?.includes(post.n))
    }
    return { staleFeeds: count(of('read-feed'), (read) => read.reply && isStale(read)) }
  },
}

function drawFaults(design, random) {
  const pick = (items) => items[Math.floor(random() * items.length)]
  const ids = need(compileDesign(design).nodes).map(({ id }) => id)
  return [0, 1, 2].flatMap((i) => {
    const node = pick(ids.filter((id, at) => id !== 'users' && at % 3 === i))
    const links = ids.filter((id) => id !== node).map((id) => [node, id])
    const command = pick([
      // A provider that crashes before its sync has sent no reply, which the wiretap cannot tell.
      node === 'provider' ? { kind: 'pause', node } : { kind: 'crash', node },
      { kind: 'degrade', name: 'faulty', node, plan: { errors: 0.8 } },
      { kind: 'loss', links, probability: 0.1 },
      { kind: 'cut', name: 'cut', links },
      { kind: 'clock', node, offsetUs: -S / 2, driftPpm: 0 },
    ])
    const atUs = Math.floor((0.3 + 2 * random()) * S)
    return [
      { id: `f${i}`, atUs, do: command },
      { id: `h${i}`, atUs: atUs + Math.floor(6 * S * random()) + 1, do: { kind: 'heal', fault: `f${i}` } },
    ]
  })
}

test.each(Object.entries(RECOUNTS))('%s', { timeout: 900_000 }, async (id, recount) => {
  const { answers, mistakes } = (await CHALLENGES[id]()).challenge
  const texts = [...answers, ...mistakes].map(({ line }) => line.replace('rate=5000/s', 'rate=1000/s'))
  const violated = new Set()
  let expected = {}
  for (let seed = 0; seed < RUNS; seed++) {
    const text = texts[seed % texts.length]
    const { design } = need(parseBoard(text))
    const faults = drawFaults(design, seedrandom(`${id} ${seed}`)).sort((a, b) => a.atUs - b.atUs)
    const { requests, outcome } = runTapped(design, seed, faults, END_US)
    expected = recount((action) => requests.filter((each) => each.action === action), text)
    expect(outcome.details, `seed ${seed}`).toMatchObject(expected)
    for (const { kind, explanation, steps } of outcome.harms.filter(({ kind }) => kind in expected)) {
      violated.add(kind)
      expect(JSON.stringify([explanation, steps])).not.toMatch(/undefined|NaN|null|\d{12}/)
    }
  }
  // None of the dispatch designs declines wrongly. operations.test.ts has one that does.
  if (IS_NIGHTLY)
    expect([...violated].sort()).toEqual(
      Object.keys(expected)
        .filter((kind) => kind !== 'falseDeclines')
        .sort(),
    )
})
