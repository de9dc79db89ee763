// Keeps a session's recording, playhead and story consistent with its document, whichever command changed it.

import { stockPlaceOf } from '../../document/document.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import { findRest } from '../run/document/moves.ts'
import type { Recipe } from '../run/document/recipes.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import { cardsOf } from './cards.ts'
import { customStoryCard } from './customStoryCard.ts'
import { SessionQueries } from './queries.ts'
import { resolveCustomStory } from './story/customStory.ts'
import { type BranchEditKind, MAIN } from './tree.ts'

export class SessionEditor extends SessionQueries {
  protected edit(title: string, recipe: Recipe, of: BranchEditKind = 'run'): void {
    if (!this.branches.edit(title, this.playhead, recipe, of)) return
    this.computeEdit()
    if (this.branches.isHanded) this.branches.markAsDocument()
  }

  protected standOn(intervention: string): void {
    const atUs = this.document.added.find(({ id }) => id === intervention)?.atUs ?? 0
    this.recording.extendTo(atUs)
    const row = this.recording.chronicle.interventionRows.get(intervention)
    if (row === undefined) return
    this.playhead = { row, us: atUs }
    if (this.world().isManual) this.playhead = findRest(this.recording.timeline, atUs, this.recording)
    this.branches.arrivedAt(this.playhead)
  }

  /** Computes the run after an edit. If that throws, the edit is rolled back. */
  protected computeEdit(): void {
    try {
      this.recompute(this.playhead)
    } catch (error) {
      this.branches.takeBack()
      this.recompute(this.playhead)
      throw error
    }
    this.branches.arrivedAt(this.playhead)
  }

  protected returnTo(playhead: Playhead | null): void {
    if (playhead === null) this.retell()
    else this.recompute(playhead)
  }

  protected recompute(playhead: Playhead): void {
    if (this.trouble?.isTransient) this.trouble = null
    this.selectRecording()
    this.recording.extendAfterEdit(playhead.us)
    this.playhead = this.recording.stay(playhead)
    this.retell()
  }

  private selectRecording(): void {
    this.trial = this.trials.find(this.branches.lastTitle, this.document)
    this.recording = this.trial?.recording ?? this.recordings.of(this.document)
  }

  /** Recomputes where the story's steps fall in the current run, and updates the scenario card. */
  protected retell(): void {
    const { recording, branches, recordings } = this
    const { story, isHanded } = branches
    const given = isHanded ? branches.named(MAIN)!.document : this.document
    const original = () => (given === this.document ? recording : recordings.beside(given))
    const scripted = isHanded ? given.added : given.added.slice(0, given.puzzle?.given ?? 0)
    if (this.trial && !story) recording.retell(this.trial.telling, given.added)
    else recording.retell(story && resolveCustomStory(story, recording, original()), scripted)
    const scenario = customStoryCard(
      cardsOf(stockPlaceOf(this.sims, given)).scenario,
      story,
      this.curtain !== null,
    )
    if (!isSameJson(scenario, this.cards.scenario)) this.cards = { ...this.cards, scenario }
    this.shown = null
  }
}
