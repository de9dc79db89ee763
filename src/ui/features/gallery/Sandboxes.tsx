// The gallery's links to a sandbox of each system.

import { Plus } from 'lucide-react'
import { SANDBOXES } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'

export function Sandboxes() {
  return (
    <section className="group" aria-labelledby="group-own">
      <header>
        <h2 id="group-own" tabIndex={-1}>
          Sandboxes
        </h2>
        <p className="soft">Break a running system, change its cluster, or ask your own question.</p>
      </header>
      <nav className="sandbox-list" aria-label="Sandboxes">
        {SANDBOXES.map(({ id, title }) => (
          <a key={id} className="btn framed" href={stockLink(id)}>
            <Plus size={14} aria-hidden /> {title}
          </a>
        ))}
      </nav>
    </section>
  )
}
