// Compact message storage for the trace. A message's type and keys (its shape) are stored once, and each message stores
// only its values. The list of shapes is append-only, so runs with a common prefix can share it.

import { UNHASHED_FIELD } from './fingerprint.ts'
import type { Message } from './process.ts'
import type { Scalars } from './scalars.ts'

interface Shape {
  readonly type: string
  readonly keys: readonly string[]
}

export class Shapes {
  private readonly shapes: Shape[] = []

  /** Appends the message's values to `values` and returns the index of its shape. */
  pack(message: Message, values: Scalars): number {
    const { shapes } = this
    const { type } = message
    // Append the values only once, while comparing against the first candidate shape. They are the same whichever shape
    // matches.
    let target: Scalars | null = values
    for (let i = 0; i < shapes.length; i++) {
      if (shapes[i]!.type !== type) continue
      if (write(message, shapes[i]!.keys, target)) return i
      target = null
    }
    const keys = Object.keys(message).filter((key) => key !== 'type' && key !== UNHASHED_FIELD)
    write(message, keys, target)
    return shapes.push({ type, keys }) - 1
  }

  of(shape: number): Shape {
    return this.shapes[shape]!
  }

  /** Reads a message of the given shape, starting at the cursor of `values`. */
  unpack(shape: number, values: Scalars): Message {
    const { type, keys } = this.of(shape)
    const message: Record<string, unknown> = { type }
    for (const key of keys) message[key] = values.read()
    return message as unknown as Message
  }
}

/**
 * Appends the message's values to `values`, if given. Returns true if the message has exactly these keys, in this
 * order.
 */
function write(message: Message, keys: readonly string[], values: Scalars | null): boolean {
  const fields = message as unknown as Readonly<Record<string, unknown>>
  let at = 0
  let isSame = true
  for (const key in fields) {
    if (key === 'type' || key === UNHASHED_FIELD) continue
    isSame &&= at < keys.length && keys[at++] === key
    values?.push(fields[key])
  }
  return isSame && at === keys.length
}
