// Compact message storage for the trace. A message's type and keys (its shape) are stored once, and each message stores
// only its values. The list of shapes is append-only, so runs with a common prefix can share it.

import { UNHASHED_FIELD } from './fingerprint.ts'
import type { FieldWriter, Layout, Message } from './process.ts'
import type { Scalars } from './scalars.ts'

interface Shape {
  readonly type: string
  readonly keys: readonly string[]
}

/** A node in the tree of shapes. The path to it is a message's type and then its keys, in order. */
interface Branch {
  readonly name: string
  readonly children: Branch[]
  /** The index of the shape that ends here, or -1. */
  shape: number
}

export class Shapes {
  private readonly shapes: Shape[] = []
  private readonly root: Branch = { name: '', children: [], shape: -1 }
  /** For each layout, the index of the shape of each of its variants. */
  private readonly declared = new Map<Layout<Message>, number[]>()

  /** Appends the message's values to `values` and returns the index of its shape. */
  pack(message: Message, values: Scalars, layout?: Layout<Message>): number {
    if (layout === undefined) return this.enumerate(message, values)
    const variant = layout(message, new Appender(values))
    const shapes = this.declared.get(layout) ?? this.addLayout(layout)
    shapes[variant] ??= this.enumerate(message, null)
    return shapes[variant]
  }

  private addLayout(layout: Layout<Message>): number[] {
    const shapes: number[] = []
    this.declared.set(layout, shapes)
    return shapes
  }

  private enumerate(message: Message, values: Scalars | null): number {
    const fields = message as unknown as Readonly<Record<string, unknown>>
    const { type } = message
    let branch = childOf(this.root, type)
    for (const key in fields) {
      if (!isStored(key)) continue
      branch = childOf(branch, key)
      values?.push(fields[key])
    }
    if (branch.shape < 0)
      branch.shape = this.shapes.push({ type, keys: Object.keys(fields).filter(isStored) }) - 1
    return branch.shape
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

class Appender implements FieldWriter {
  private readonly values: Scalars

  constructor(values: Scalars) {
    this.values = values
  }

  number(field: number): void {
    this.values.pushNumber(field)
  }

  value(field: unknown): void {
    this.values.push(field)
  }
}

function isStored(key: string): boolean {
  return key !== 'type' && key !== UNHASHED_FIELD
}

function childOf({ children }: Branch, name: string): Branch {
  for (let i = 0; i < children.length; i++) if (children[i]!.name === name) return children[i]!
  const child = { name, children: [], shape: -1 }
  children.push(child)
  return child
}
