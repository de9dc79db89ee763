// Builds of zlib compress the same data to different bytes, so tests compare links with their payloads inflated.

import { inflateRawSync } from 'node:zlib'

/** Rewrites every link in a JSON value. Each payload keeps its exact uncompressed text. */
export function inflateLinks<T>(value: T): T {
  const inflate = (payload: string) => inflateRawSync(Buffer.from(payload, 'base64url')).toString()
  return JSON.parse(JSON.stringify(value), (_, each) =>
    typeof each === 'string' ? each.replace(/(?<=[?&]x=z)[\w-]+/g, inflate) : each,
  )
}
