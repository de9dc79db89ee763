// A sentence must cite the faults that it describes, and no other fault of the same nodes.

import { expect, test } from 'vitest'
import type { Command } from '../../../../src/engine/intervention.ts'
import { between } from '../../../../src/kit/chaos/partitions.ts'
import { isCited } from '../../../../src/lab/explain/account/faultTerms.ts'

const NODES = ['n1', 'n2', 'n3', 'lock']

/** Every kind of fault on every node and link, by name. */
const FAULTS = NODES.flatMap((node, i) => [
  ...['crash', 'pause', 'slow', 'slowDisk'].map((kind) => ({ name: `${kind} ${node}`, kind, node })),
  ...NODES.slice(i + 1).flatMap((other) =>
    ['cut', 'latency'].map((kind) => ({
      name: `${kind} ${node}-${other}`,
      kind,
      links: between([node], [other]),
    })),
  ),
])

test.each([
  ['n1 waited for n2, and n1 had a slow disk', ['slowDisk n1']],
  ['n1 waited for n2, and n2 was slow to fsync', ['slowDisk n2']],
  ['no answer came from n1 (n2’s disk was slow)', ['slowDisk n2']],
  ['n3 waited, because the link from n1 to n2 was slow', ['latency n1-n2']],
  ['n3 needed a majority, but n1 and n2 were down and lock was slow', ['crash n1', 'crash n2', 'slow lock']],
  ['n1 was paused and could not be replaced while n2 was down', ['pause n1', 'crash n2']],
  ['n3 waited while n1 was cut off from n2', ['cut n1-n2']],
  ['the lock server had crashed', ['crash lock']],
  ['it waited for n2, which was paused', ['pause n2']],
  ['n1 stepped down', []],
])('“%s” cites only %j', (sentence, names) => {
  expect(FAULTS.filter((fault) => isCited(fault as Command, sentence)).map(({ name }) => name)).toEqual(names)
})
