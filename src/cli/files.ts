// Reads a file or standard input as text, with a size limit.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { fileText } from '../document/links/fileText.ts'
import { BadInput } from './badInput.ts'

const MEGABYTE = 1_000_000
const MAX_MEGABYTES = 200

/**
 * Reads a file, or standard input for `-`. `checkSize` may reject the input by its size before the bytes are decoded.
 * Throws `BadInput`.
 */
export function textFrom(file: string, checkSize?: (bytes: number) => void): string {
  const bytes = bytesFrom(file)
  checkSize?.(bytes.length)
  const { text, guessed } = fileText(bytes)
  if (guessed !== null) process.stderr.write(`${file}: it is not in UTF-8, and was read as ${guessed}\n`)
  return text
}

function bytesFrom(file: string): Buffer {
  let descriptor = 0
  try {
    if (file !== '-') descriptor = openSync(file, 'r')
    return contentOf(descriptor, file)
  } catch (error) {
    if (error instanceof BadInput) throw error
    const reason = error instanceof Error ? error.message : String(error)
    throw new BadInput(`${file}: it cannot be read: ${reason}`)
  } finally {
    if (descriptor !== 0) closeSync(descriptor)
  }
}

/** Reads in chunks and checks the size limit after each chunk, because the size of a pipe is not known in advance. */
function contentOf(descriptor: number, file: string): Buffer {
  const chunks: Buffer[] = []
  const size = fstatSync(descriptor).size
  for (let read = 0; ;) {
    if (Math.max(size, read) > MAX_MEGABYTES * MEGABYTE)
      throw new BadInput(`${file}: it is larger than ${MAX_MEGABYTES} MB, which is the limit`)
    const chunk = Buffer.allocUnsafe(MEGABYTE)
    const length = readSync(descriptor, chunk)
    if (length === 0) return Buffer.concat(chunks)
    chunks.push(chunk.subarray(0, length))
    read += length
  }
}
