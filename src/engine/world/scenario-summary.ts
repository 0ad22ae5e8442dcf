/** The metadata of a scenario, available before its code is loaded. */

/** What a scenario is about: the menu shows those of one subject together. */
export type ScenarioGroup =
  | "Multi-agent ML"
  | "Agent coordination"
  | "Training to serving"
  | "Operations"
  | "OTP and supervision"
  | "Raft consensus"
  | "Distributed systems"
  | "Load and resilience"
  | "Monitoring and alerts"
  | "Auctions and markets"
  | "Bring your own";

export interface ScenarioSummary {
  /** Also the name of its golden trace, route and browser test. */
  readonly id: string;
  /** Names the topic in the field's terms. */
  readonly title: string;
  /** The story that illustrates the topic. */
  readonly subtitle?: string;
  /** Left out by scenarios that are not in the menu. */
  readonly group?: ScenarioGroup;
  /** One or two plain sentences: what runs and what to try. */
  readonly summary: string;
  /** Search terms and synonyms, the most defining first. */
  readonly keywords?: readonly string[];
  /** Speed at which it is pleasant to watch, virtual per wall second. */
  readonly defaultSpeed: number;
  /** The view in which its story is seen best; the stage unless said. */
  readonly opensWith?: string;
}
