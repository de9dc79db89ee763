// The smallest form of a component: its card from the board, with a row of marks if it has several servers.

import { describeComponent } from './labels.ts'
import type { PlacedComponent } from './layout.ts'
import { Badges, Lines, Meter, placeAt, Server } from './Server.tsx'
import { useScene } from './scene.ts'

export function Tile({ component }: { readonly component: PlacedComponent }) {
  const { servers, databases } = useScene()
  const { name, title, body, places, details = [] } = component
  const views = component.servers.flatMap(({ id }) => servers.get(id) ?? [])
  const database = databases.find(({ box }) => box === name)
  const { text, isAlarming } = describeComponent(views, database)
  const content = (
    <>
      <b>{title}</b>
      <Lines lines={details} />
      <span className={isAlarming ? 'flow-line flow-warning' : 'flow-line'} title={text}>
        {text}
      </span>
      <Badges badges={[...new Set(views.flatMap(({ badges }) => badges))]} />
    </>
  )
  if (places.size === 1)
    return (
      <Server id={component.servers[0]!.id} place={body} className="flow-box flow-tile">
        {content}
      </Server>
    )
  return (
    <>
      <div className="flow-box flow-tile" style={placeAt(body)}>
        {content}
      </div>
      {[...places].map(([id, place]) => {
        const replica = database?.shards.flat().find(({ node }) => node === id)
        return replica ? (
          <Server
            key={id}
            id={id}
            place={place}
            className={`flow-replica ${replica.kind}`}
            duty={replica.role}
          >
            <b>{replica.role.split(' ').at(-1)![0]!.toUpperCase()}</b>
          </Server>
        ) : (
          <Server key={id} id={id} place={place} className="flow-slot">
            <Meter share={servers.get(id)?.box.load ?? 0} />
          </Server>
        )
      })}
    </>
  )
}
