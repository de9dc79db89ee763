// The icon of each kind of component.

import type { Kind } from '../../../design/kinds.ts'

const PATHS: Readonly<Record<Kind, string>> = {
  users: 'M12 4l9 16H3z',
  balancer: 'M2 12h6m0-9h4v18H8zm4 3h9m-9 6h9m-9 6h9',
  service: 'M3 6h18v12H3z',
  cache: 'M3 9V6h3m4 0h4m4 0h3v3m0 6v3h-3m-4 0h-4m-4 0H3v-3',
  store: 'M4 6c0-4 16-4 16 0s-16 4-16 0v12c0 4 16 4 16 0V6M4 12c0 4 16 4 16 0',
  queue: 'M2 8h20v8H2zm5 0v8m5-8v8m5-8v8',
  log: 'M3 6h14M3 12h18M3 18h10M17 4v4m4 2v4m-8 2v4',
  cdn: 'M12 3a9 9 0 1 0 .01 0c-5 5-5 13 0 18 5-5 5-13 0-18M3 12h18',
  limiter: 'M4 5h16l-3 15H7zm2 8h12',
}

export function KindIcon({ kind, size = 24 }: { readonly kind: Kind; readonly size?: number }) {
  return (
    <svg className="kind-icon" width={size} height={size} viewBox="0 0 24 24" aria-hidden="true">
      <path d={PATHS[kind]} />
    </svg>
  )
}
