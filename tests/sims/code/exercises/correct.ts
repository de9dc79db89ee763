// Correct solutions that differ from the references in algorithm or timing. Grading must accept them too.

import { classOf } from '../vm/running.ts'
import { edit, exerciseOf } from './grading.ts'

const BLOCKS = `disk = { limit: 0 }
  start() { this.next = this.disk.limit }
  onGenerate(request) {
    if (this.next === this.disk.limit) { this.disk.limit += 100; this.save() }
    this.reply(request, Number(this.id[1]) * 1e9 + this.next++)
  }`

const PULL = `seen = new Set()
  start() { this.sendAll('Pull'); this.after(1500, 'start') }
  onPull(_, from) { this.send(from, 'All', { seen: this.seen }) }
  onAll({ seen }) { for (const value of seen) this.seen.add(value) }
  onBroadcast(request) { this.seen.add(request.value); this.reply(request, 'ok') }
  onRead(request) { this.reply(request, this.seen) }`

const TREE = `for (const [i, peer] of this.nodes.entries()) {
  const me = this.nodes.indexOf(this.id)
  if ((i - 1) >> 2 === me || (me - 1) >> 2 === i) this.send(peer, 'Gossip', { values: [...this.seen] })
}`

const SET_OF_ADDS = `disk = { adds: {} }
  start() { this.sendAll('Adds', this.disk); this.after(1000, 'start') }
  onAdds({ adds }) { Object.assign(this.disk.adds, adds) }
  onAdd(request) { this.disk.adds[request.client + ':' + request.id] = request.amount; this.save(); this.reply(request) }
  onRead(request) { this.reply(request, Object.values(this.disk.adds).reduce((a, b) => a + b, 0)) }`

const PUSHED_COMMITS = `disk = { staged: {}, commits: [] }; votes = {}
  start() { if (this.id === 'n1') { this.sendAll('Commits', { commits: this.disk.commits }); this.after(1000, 'start') } }
  onStage(request) { if (request.canCommit) this.disk.staged[request.tx] = request.item; this.save(); this.reply(request) }
  onFinish(request) { this.sendAll('Prepare', request) }
  onPrepare(request) { request.tx in this.disk.staged ? this.send('n1', 'Yes', request) : this.reply(request, 'aborted') }
  onYes(request) {
    if ((this.votes[request.tx] = (this.votes[request.tx] ?? 0) + 1) < 2) return
    this.disk.commits.push(request.tx); this.save(); this.reply(request, 'committed')
  }
  onCommits({ commits }) { if (commits.length > this.disk.commits.length) { this.disk.commits = commits; this.save() } }
  onRead(request) { this.reply(request, this.disk.commits.map((tx) => this.disk.staged[tx])) }`

const election = exerciseOf('leader-election').solution

export const CORRECT = [
  ['unique-ids', 'reserves blocks', classOf(BLOCKS)],
  ['broadcast', 'pulls slowly, and replies with a Set', classOf(PULL)],
  [
    'efficient-broadcast',
    'sends everything along a tree',
    edit(exerciseOf('efficient-broadcast').starter, [/this.sendAll.*/, TREE], [/300/g, '200']),
  ],
  ['counter', 'merges sets of additions', classOf(SET_OF_ADDS)],
  [
    'leader-election',
    'uses the Raft paper’s timeouts',
    edit(election, ['300, 600', '150, 300'], ['(100,', '(50,']),
  ],
  ['leader-election', 'uses long timeouts', edit(election, ['300, 600', '500, 1000'], ['(100,', '(200,'])],
  ['two-phase-commit', 'pushes all commits every second', classOf(PUSHED_COMMITS)],
  [
    'kv-store',
    'replicates only with heartbeats, and never refuses',
    edit(
      exerciseOf('kv-store').solution,
      ['this.heartbeat()', 'if (request === null) $&'],
      ['else this.refuse(request)', ''],
    ),
  ],
] as const
