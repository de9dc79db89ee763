// Draws each live replica's value of each key, showing which replicas agree, which lag, and which keys have diverged
// because both sides of a partition accepted writes.

import { agreementOn, type Copy, type Hue, hueOf, type KeyPicture } from '../../../src/kit/index.ts'
import { localValueOf } from '../protocol/apply.ts'
import { type Entry, idOf } from '../protocol/log.ts'
import { displayValue, isSiblings } from '../protocol/machine.ts'
import type { LiveReplica, Replica } from '../replicas.ts'
import type { PictureView } from '../system.ts'

export function keyPictures({ truth }: PictureView, replicas: readonly Replica[]): readonly KeyPicture[] {
  const live = replicas.filter((each): each is LiveReplica => each.memory !== null)
  // Hues already denote epochs, so values are colored only with hues that no current epoch uses.
  const epochs = [...new Set(live.map(({ disk }) => hueOf(disk.epoch)))]
  return Object.keys(truth.versions).map((key) => keyPicture(key, live, epochs))
}

function keyPicture(key: string, live: readonly LiveReplica[], epochs: readonly Hue[]): KeyPicture {
  const copies = live.map((each) => copyAt(each, key))
  const seen = new Map(live.map((each) => [each.id, writesSeen(each, key)]))
  const lacks = (one: Copy, other: Copy) =>
    [...seen.get(other.node)!].some((id) => !seen.get(one.node)!.has(id))
  const { shows, ...rest } = agreementOn(key, copies, lacks, epochs)
  // A key on which all replicas agree needs no hue.
  return { ...rest, shows: shows.length > 1 ? shows : shows.map((each) => ({ ...each, hue: null })) }
}

function copyAt(replica: LiveReplica, key: string): Copy {
  const { value, version } = localValueOf(replica, key)
  return {
    node: replica.id,
    name: version,
    text: valueText(value),
    tone: toneOf(version),
  }
}

export function valueText(value: Parameters<typeof displayValue>[0]): string {
  if (value === null) return '\u2013'
  return isSiblings(value)
    ? value.either.map((one) => String(displayValue(one))).join('|')
    : String(displayValue(value))
}

/** Derives a color index from a write id such as "c1#3" by summing the numbers in it. */
function toneOf(id: string): number {
  return (id.match(/\d+/g) ?? []).reduce((sum, digits) => sum + (Number(digits) % 1000), 0)
}

/** The ids of all writes that contributed to the key's value on this replica. */
function writesSeen({ disk, memory }: LiveReplica, key: string): ReadonlySet<string> {
  const followed = disk.log.slice(0, memory.machine.applied)
  const log = followed.filter((entry) => entry.key === key || ALL_KEYS_OPS.includes(entry.op))
  const alone = disk.alone.filter((write) => write.key === key)
  const ids = log.flatMap((entry) => [idOf(entry), ...(entry.takes ?? []), ...(entry.drops ?? [])])
  return new Set([...ids, ...alone.map(idOf)])
}

const ALL_KEYS_OPS: readonly Entry['op'][] = ['wipe', 'restore']
