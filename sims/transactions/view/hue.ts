// Assigns each transaction a hue, which is the same wherever the transaction appears.

import { type Hue, hueOf } from '../../../src/kit/index.ts'

/**
 * Extracts the client and request number from a transaction or step name. For example, "c2.7@2/1" is request 7 of c2.
 */
function parseName(name: string): { readonly client: string; readonly number: number } {
  const [client = '', number = '1'] = name.split(/[.@+/]/)
  return { client, number: Number(number) }
}

/**
 * Returns the transaction's hue. Each client alternates between two of the four hues, so requests of c1 and c2 never
 * share a hue.
 */
export function hueOfName(name: string): Hue {
  const { client, number } = parseName(name)
  return hueOf(Number(/\d{1,6}$/.exec(client)?.[0] ?? 1) + 2 * (number - 1))
}

/**
 * Returns the hue of a finished transaction, or null once a later request from the transaction's client has reused that
 * hue.
 */
export function hueOfFinished(name: string, requests: readonly string[]): Hue {
  const own = parseName(name)
  const isReused = requests
    .map(parseName)
    .some(({ client, number }) => client === own.client && number >= own.number + 2)
  return isReused ? null : hueOfName(name)
}
