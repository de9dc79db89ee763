// The invariant of a news feed: it holds the recent posts of everyone whom the reader follows.

import { firstWhere } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { follows, GRACE_US, isCelebrity } from '../../model/actions/population.ts'
import { numberOf } from '../../model/actions/request.ts'
import { listIn, nameKey, rowKey } from '../../model/actions/rows.ts'
import { explainCacheMiss, explainMissingWrite } from './claims.ts'
import { type Recorded, type Request, readsOf, writesOf } from './history.ts'
import { byDesign, type Explanation, explainWith, type Invariant, type Reason } from './invariant.ts'

/** Lists are bounded, so older posts may drop out. */
export const MAX_POST_AGE_US = 15 * S

export const staleFeeds: Invariant = {
  action: 'read-feed',
  noun: 'stale feed',
  check({ requestsOf }) {
    const posts = requestsOf('post', 'celebrity-post')
      .filter(({ answered }) => answered && answered.data.verdict !== 'declined')
      .sort((a, b) => a.answered!.row - b.answered!.row)
    const countBefore = (atUs: number) => firstWhere(posts.length, (i) => posts[i]!.answered!.atUs >= atUs)
    return requestsOf('read-feed').flatMap((read) => {
      const { answered, sent, subject } = read
      if (answered === undefined) return []
      const missing = posts
        .slice(countBefore(sent.atUs - MAX_POST_AGE_US), countBefore(sent.atUs - GRACE_US))
        .find((post) => follows(subject, post.subject) && !listIn(answered.data.value).includes(post.id))
      return missing ? { at: answered, explain: () => explainMissingPost(missing, read) } : []
    })
  },
}

function explainMissingPost(post: Request, read: Request): Explanation {
  const keys = [rowKey('feed', read.subject), rowKey('posts', post.subject)]
  const ageS = ((read.sent.atUs - post.answered!.atUs) / S).toFixed(1)
  const author = isCelebrity(post.subject) ? 'a celebrity' : `user ${post.subject}`
  return {
    ...explainWith(
      `The feed of user ${read.subject} lacked post ${numberOf(post.id)} by ${author}, ${ageS} s after it was posted.`,
      findCause(post, read),
      [post, read],
    ),
    shows: (event: Recorded) =>
      'key' in event && event.key !== null
        ? keys.includes(event.key)
        : (event.data.follower ?? read.subject) === read.subject,
  }
}

function findCause(post: Request, request: Request): Reason {
  const writes = writesOf(post).filter(({ row }) => row < request.answered!.row)
  for (const read of readsOf(request)) {
    const write = writes.find(({ key, row }) => key === read.key && row < read.row)
    if (write === undefined) continue
    const isOverwritten =
      write.access.operation === 'write' && (read.result?.revision ?? 0) > write.result!.revision
    return isOverwritten
      ? byDesign(`A later write replaced the whole list ${nameKey(read.key)}.`)
      : explainMissingWrite(write, read)
  }
  const miss = explainCacheMiss(writes, request)
  if (miss !== null) return miss
  return readsOf(request).length === 0 && request.events.every(({ kind }) => kind !== 'missed')
    ? {
        text: 'The request reached no list: its flow reads none, or a cache or CDN answered with an older feed.',
      }
    : {
        text: `${writes[0] ? `It was in ${nameKey(writes[0].key)} at ${writes[0].box}, but not` : 'It was not'} in any list that the request read.`,
      }
}
