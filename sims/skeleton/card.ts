// SKELETON: the server's card on the stage. Show the state that determines what the server does next.

import { counterPart, type PictureView } from '../../src/kit/index.ts'
import type { System } from './system.ts'

type Register = PictureView<System>['nodes'][number] & { readonly process: 'register' }

export function drawRegister({ disk, unsyncedWrites }: Register) {
  const isVolatile = unsyncedWrites > 0
  return {
    letter: 'R',
    role: 'register',
    caption: `x=${disk.value}`,
    value: `x=${disk.value}`,
    headline: counterPart('version', disk.version),
    parts: [counterPart('x', disk.value, { isVolatile })],
    detail: isVolatile ? 'waiting for the disk sync' : null,
  }
}
