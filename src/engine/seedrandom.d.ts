// Types for seedrandom's Alea module alone. The package's main entry would also pull in five other generators and
// node:crypto.

declare module 'seedrandom/lib/alea.js' {
  import type { StreamState } from './seeding.ts'
  export default function alea(
    seed: string,
    options: { state: true | StreamState },
  ): { (): number; state(): StreamState }
}
