// The display data for a challenge. It is plain data, and all text is already formatted.

export interface ChallengeBrief {
  /** The id of the challenge's scenario: "load/url-shortener". */
  readonly id: string
  readonly title: string
  /** The task description, in two or three sentences. */
  readonly task: string
  /** The requirements in scorecard order, with the budget last. */
  readonly requirements: readonly { readonly id: string; readonly title: string; readonly text: string }[]
  /** The fixed traffic, one line per group of users: "users: 200 req/s, 10% writes, 500 keys". */
  readonly workload: readonly string[]
  /**
   * If only a fraction of the real system is simulated, a note that says so: "1:100 slice: simulating 200 of 20,000
   * req/s. …". Otherwise null.
   */
  readonly slice: string | null
  /** The challenge's remaining fixed parameters, such as "Service server: 4 workers, 20ms (200 req/s)". */
  readonly givens: readonly string[]
  readonly budget: { readonly limit: number; readonly unitCosts: readonly UnitCost[] }
  /** Hints, which are revealed one at a time. */
  readonly hints: readonly string[]
  readonly notSimulated: readonly string[]
  /** The text of the starting design, which does not pass the challenge. */
  readonly start: string
  // The remaining fields are for the interviewer.
  readonly drills: readonly DrillBrief[]
  readonly answers: readonly ModelAnswer[]
  readonly mistakes: readonly Mistake[]
  readonly guide?: InterviewGuide
}

/** The cost of one unit, in abstract cost units rather than any vendor's prices. */
export interface UnitCost {
  /** The name of the unit, such as "Service server". */
  readonly title: string
  readonly cost: number
}

interface DrillBrief {
  readonly id: string
  /** The drill's title, such as "Primary crash". */
  readonly title: string
  /** A one-sentence description of the drill, a test scenario that the design must pass. */
  readonly text: string
}

/** A design that passes the challenge. */
export interface ModelAnswer {
  readonly title: string
  readonly line: string
  readonly why: string
}

/** A plausible design that fails exactly the requirements in `fails`. */
export interface Mistake extends ModelAnswer {
  readonly fails: readonly string[]
}

export interface InterviewGuide {
  /** The task as a candidate gets it, without the requirements. */
  readonly prompt: string
  /** What a candidate should ask. The requirement with the same id is hidden from them until it is revealed. */
  readonly clarifications: readonly ClarificationBrief[]
  /** Replies to common questions that uncover no hidden requirement. */
  readonly background: readonly Reply[]
  readonly estimates: readonly EstimateBrief[]
  /** By id, the real figures up to design version 4, if the challenge has been resized since. */
  readonly formerEstimates?: Readonly<Record<string, number>>
  readonly followUps: readonly FollowUpBrief[]
  readonly rubric: readonly RubricRow[]
}

export interface Topic {
  /** Prompts a candidate who is stuck: "durability". */
  readonly topic: string
  /**
   * Terms that recognize a typed question. In a term, `a+b` needs both, `a|b` either, `a_b` is a
   * phrase, and `a*` any word that starts with a.
   */
  readonly keywords: readonly string[]
  /** The id of the course lesson that covers it. */
  readonly lesson: string
}

export interface Reply extends Pick<Topic, 'keywords'> {
  readonly id: string
  readonly answer: string
}

export interface ClarificationBrief extends Topic, Reply {
  readonly question: string
}

/** A figure that a candidate works out from `facts`. */
export interface EstimateBrief {
  readonly id: string
  readonly title: string
  readonly facts: string
  readonly unit: string
  readonly real: number
}

/** A question, and the drill that answers it for the design on the canvas. */
export interface FollowUpBrief extends DrillBrief {
  readonly question: string
  readonly expected: string
  /** The drill's limits: "no oversold units and at most 2% unanswered". */
  readonly target: string
  readonly lesson: string
  /** False if the drill goes beyond the requirements, so that even a model answer may miss its target. */
  readonly isGraded: boolean
}

export interface RubricRow {
  readonly topic: string
  readonly weak: string
  readonly strong: string
}
