// A transaction has the same hue wherever it is named.

import { type Hue, hueOf } from '../../../src/kit/index.ts'

/** "c2.7@2/1" is request 7 of c2. */
function parseName(name: string): { readonly client: string; readonly number: number } {
  const [client = '', number = '1'] = name.split(/[.@+/]/)
  return { client, number: Number(number) }
}

/** Each client alternates between two of the four hues, so the requests of c1 and c2 never share one. */
export function hueOfName(name: string): Hue {
  const { client, number } = parseName(name)
  return hueOf(Number(/\d{1,6}$/.exec(client)?.[0] ?? 1) + 2 * (number - 1))
}

/** A finished transaction loses its hue once a later request of its client has reused it. */
export function hueOfFinished(name: string, requests: readonly string[]): Hue {
  const own = parseName(name)
  const isReused = requests
    .map(parseName)
    .some(({ client, number }) => client === own.client && number >= own.number + 2)
  return isReused ? null : hueOfName(name)
}
