// Replies from a coordinator to its client, including the quorum size and whether the quorum was sloppy.

import type { QuorumInfo } from './messages.ts'
import { type QuorumCtx, type QuorumSizes, type Request, summarizeVersions } from './state.ts'
import { NO_VERSIONS } from './versions.ts'

export function replyToGet(request: Request, needs: QuorumSizes, ctx: QuorumCtx): void {
  const { client, serial, key, isAsk, isSloppy, versions } = request
  const { shows } = summarizeVersions(versions)
  ctx.note(isSloppy ? 'answersSloppily' : 'answers', client, key, shows)
  ctx.send(client, {
    type: 'GetReply',
    serial,
    key,
    isAsk,
    ...okQuorumInfo(needs, needs.r, isSloppy),
    stores: !isAsk && ctx.settings.writeBack ? needs.w : 0,
    ...summarizeVersions(versions),
    versions,
  })
}

export function replyToPut(request: Request, needs: QuorumSizes, ctx: QuorumCtx): void {
  const { client, serial, key, isSloppy, versions } = request
  const { shows, stamp } = summarizeVersions(versions)
  ctx.note(isSloppy ? 'takesSloppily' : 'takes', client, key, shows, needs.w)
  ctx.send(client, { type: 'PutReply', serial, key, ...okQuorumInfo(needs, needs.w, isSloppy), stamp })
}

function okQuorumInfo({ copies }: QuorumSizes, need: number, isSloppy: boolean): QuorumInfo {
  return { status: 'OK', copies, need, isSloppy }
}

/** Rejects the request because too few home replicas replied. */
export function refuse(request: Request, needs: QuorumSizes, ctx: QuorumCtx): void {
  const { client, serial, key, isAsk, kind, heard, stored, stage } = request
  const isReading = stage === 'reading'
  const need = isReading ? needs.r : needs.w
  const refusal = { copies: needs.copies, need, isSloppy: false, status: 'REFUSED' } as const
  ctx.note('refuses', client, key, Object.keys(isReading ? heard : stored).length, need)
  if (kind === 'put') return ctx.send(client, { type: 'PutReply', serial, key, ...refusal, stamp: 0 })
  ctx.send(client, {
    type: 'GetReply',
    serial,
    key,
    isAsk,
    ...refusal,
    stores: 0,
    ...summarizeVersions(NO_VERSIONS),
    versions: NO_VERSIONS,
  })
}
