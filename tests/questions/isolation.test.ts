// The generated questions on isolation and durability, against the rules in PostgreSQL's manual.

import { durability } from '../../sims/isolation/questions/durability.ts'
import { increments } from '../../sims/isolation/questions/increments.ts'
import { writeSkew } from '../../sims/isolation/questions/writeSkew.ts'
import { checkFamily } from './checks.ts'

checkFamily(increments, ({ level, alice, bob, order }) => {
  if (order === 'serial') return 'Both commit: likes = 16'
  if (level !== 'read-committed') return 'One transaction aborts'
  // Whoever takes the row lock second writes last, and loses the other's update unless it read under that lock.
  const aliceLocksAt = alice !== 'plain' ? 1 : order === 'aliceFirst' ? 3 : 4
  const bobLocksAt = bob !== 'plain' ? 2 : order === 'bobFirst' ? 3 : 4
  const [method, amount] = aliceLocksAt > bobLocksAt ? [alice, 1] : [bob, 5]
  return `Both commit: likes = ${method === 'plain' ? 10 + amount : 16}`
})

checkFamily(writeSkew, ({ level, lock, slot, readsAll }) => {
  const overlaps = slot > '09:00' && slot < '11:00'
  if (overlaps && lock === 'existingRow' && level === 'read-committed')
    return 'He sees Alice’s booking and inserts nothing'
  if (slot === '10:00' || (level === 'serializable' && (overlaps || readsAll)))
    return 'His transaction aborts'
  return overlaps ? 'He books, and the room is double-booked' : 'He books, with no overlap'
})

checkFamily(durability, ({ commits, flushDelayMs, crashMs }) => {
  const flushesMs = commits.map(({ atMs, isSync }) => atMs + (isSync ? 0 : flushDelayMs))
  const durableToMs = Math.max(...flushesMs.filter((ms) => ms < crashMs))
  const durable = commits.filter(({ atMs }) => atMs <= durableToMs)
  return ['Neither', durable[0]?.client === 'alice' ? 'Only Alice’s' : 'Only Bob’s', 'Both'][durable.length]!
})
