// Types for a system's entries on the Learn page and in the glossary. The page loads them without the system's code.

export interface Catalog {
  /** The title of the chapter whose "Go deeper" list has the system's lessons that are not in the course. */
  readonly chapter?: string
  /** The ids of the lessons that deepen another chapter instead, by its title. */
  readonly otherChapters?: Readonly<Record<string, readonly string[]>>
  /** How the system and its sandbox are listed. Default: the system's title, without a sandbox. */
  readonly topic?: LessonTopic
  /** Maps a retired lesson's id to the id of the lesson that replaces it, which inherits its progress. */
  readonly successors?: Readonly<Record<string, string>>
  /** Additional search keywords, by scenario id: `Twitter, timeline`. */
  readonly keywords?: Readonly<Record<string, string>>
  readonly glossary?: readonly Topic[]
  /** Scenario ids appended to other systems' glossary terms, by term id. */
  readonly termStories?: Readonly<Record<string, readonly string[]>>
  readonly families?: readonly FamilyCard[]
}

/** A family of generated questions, as the study plan sees it. */
export interface FamilyCard {
  readonly id: string
  /** The topic: "Quorum availability". */
  readonly title: string
  /** The lessons that end with one of its questions. The first teaches it, and decides its chapter. */
  readonly lessons: readonly [string, ...string[]]
}

interface LessonTopic {
  readonly title: string
  /** The system's name in the sandbox. Defaults to `title`. */
  readonly sandbox?: string
  /** The scenario that the Sandbox menu opens. Default: `<system>/sandbox`. */
  readonly sandboxId?: string
  /** The title of `<system>/versus`, if the system has a pair. */
  readonly pair?: string
  /** The sort key. Topics are listed in ascending order of it. */
  readonly order: number
}

export interface Topic {
  readonly title: string
  /** The topic's sort key. Lower values are listed first. */
  readonly order: number
  readonly terms: readonly TermDefinition[]
}

export interface TermDefinition {
  /** Standard names, the preferred one first: `hot key, hot shard`. */
  readonly names: string
  /** The definition, in one or two short sentences. */
  readonly says: string
  /** Additional search keywords: `hotspot, viral post`. */
  readonly also: string
  /**
   * Stories that illustrate the term, best first: `raft: two-leaders; replication: cap, conflict`. A term without
   * stories is labeled "Not simulated".
   */
  readonly stories?: string
  /** For a product: the ids of the terms that it is built on, `raft, mvcc`. Search shows their lessons. */
  readonly uses?: string
}
