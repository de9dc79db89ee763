// Hosts programs in QuickJS. The only functions that lead out of it are the node's random stream and a hash.

import variant from '@jitl/quickjs-singlefile-browser-release-sync'
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
  type QuickJSWASMModule,
  Scope,
} from 'quickjs-emscripten-core'
import { codePulse } from '../../../src/kit/code/pulse.ts'
import { digestOf } from './digest.ts'
import { LIMITS } from './effects.ts'
import { FILE_NAME, MAX_MEMORY_MB } from './errors.ts'
import * as api from './guest/api.ts'
import * as disk from './guest/disk.ts'
import * as globals from './guest/globals.ts'
import * as runtime from './guest/runtime.ts'
import * as state from './guest/state.ts'

const PAGES_PER_MB = 16
const INITIAL_MEMORY_MB = 16
const MAX_STACK_BYTES = 128 * 1024
/** QuickJS asks whether to continue after every 10,000 calls and loop iterations. Counting them needs no clock. */
const MAX_POLLS = 200

const LIBRARY = Object.entries({ ...api, ...disk, ...globals, ...runtime, ...state }).map(
  ([name, code]) => `${name}: ${code}`,
)
/** Compilers that preserve function names wrap each function in a call to `__name`. */
const BOOTSTRAP = `'use strict'; (draw, digest, script) => {
  const __name = (value) => value, library = {${LIBRARY.join(',\n')}}
  return library.createRuntime(library, ${JSON.stringify(LIMITS)}, draw, digest, script)
}`

export function loadInterpreter(): Promise<Interpreter> {
  // QuickJS's own memory limit does not hold in WebAssembly, where it cannot measure allocations.
  const wasmMemory = new WebAssembly.Memory({
    initial: INITIAL_MEMORY_MB * PAGES_PER_MB,
    maximum: MAX_MEMORY_MB * PAGES_PER_MB,
  })
  return newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory })).then(
    (module) => new Interpreter(module),
  )
}

/** Holds one program at a time. Its methods throw what the program throws. */
export class Interpreter {
  private readonly module: QuickJSWASMModule
  private handles = new Scope()
  private context!: QuickJSContext
  private entries: Record<string, QuickJSHandle> = {}
  private polls = 0

  constructor(module: QuickJSWASMModule) {
    this.module = module
  }

  open(script: string, draw: () => number): void {
    codePulse.enter()
    this.handles.dispose()
    this.handles = new Scope()
    this.polls = 0
    const { manage } = this.handles
    const quickjs = manage(this.module.newRuntime())
    quickjs.setMaxStackSize(MAX_STACK_BYTES)
    quickjs.setInterruptHandler(() => ++this.polls > MAX_POLLS)
    const context = manage(quickjs.newContext())
    this.context = context
    const evaluate = (code: string, file: string) =>
      manage(this.unwrap(context.evalCode(code, file, { type: 'global' })))
    const random = manage(context.newFunction('draw', () => context.newNumber(draw())))
    const digest = manage(
      context.newFunction('digest', (value) => context.newNumber(digestOf(context, value))),
    )
    const guest = manage(
      this.unwrap(
        context.callFunction(
          evaluate(BOOTSTRAP, 'netsplit'),
          context.undefined,
          random,
          digest,
          evaluate(script, FILE_NAME),
        ),
      ),
    )
    for (const name of ['run', 'dump', 'load', 'drop'])
      this.entries[name] = manage(context.getProp(guest, name))
  }

  call(name: keyof runtime.Runtime, input: string): string {
    const { context } = this
    codePulse.enter()
    this.polls = 0
    const result = context
      .newString(input)
      .consume((text) => context.callFunction(this.entries[name]!, context.undefined, text))
    const output = this.unwrap(result).consume((text) => context.getString(text))
    codePulse.leave()
    return output
  }

  private unwrap(result: ReturnType<QuickJSContext['evalCode']>): QuickJSHandle {
    if (!result.error) return result.value
    this.polls = 0
    // Without memory, QuickJS cannot even create the error, and throws null.
    const thrown = result.error.consume((error) => this.context.dump(error)) || 'out of memory'
    codePulse.leave()
    throw Object.assign(new Error(String(thrown.message ?? thrown)), { stack: String(thrown.stack) })
  }
}
