// Small version 3 designs for tests.

import type { Design } from '../../src/design/design.ts'
import { parseDesign } from '../../src/design/legacy/grammar2/parse.ts'
import { need } from './designs.ts'

/** Exactly the boxes, arrows and options of the text, as if drawn by hand: nothing is completed or resolved. */
export function draw(text: string): Design {
  return { ...need(parseDesign(text)).design, version: 5 }
}

export const SHOP: Design = {
  ...draw('users -> api x2 -> cache; api -> db; api -> queue -> worker'),
  flows: [
    {
      name: 'Browse',
      from: 'users',
      options: {},
      hops: [
        { from: 'users', to: 'api' },
        { from: 'api', to: 'cache' },
        { from: 'api', to: 'db', operation: 'read' },
      ],
    },
    {
      name: 'Check out',
      from: 'users',
      options: { rate: 20 },
      hops: [
        { from: 'users', to: 'api' },
        { from: 'api', to: 'db', operation: 'write' },
        { from: 'api', to: 'queue', isParallel: true },
        { from: 'queue', to: 'worker' },
      ],
    },
  ],
}
