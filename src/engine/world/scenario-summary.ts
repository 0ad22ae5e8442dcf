/** The metadata of a scenario, available before its code is loaded. */

export interface ScenarioSummary {
  /** Also the name of its golden trace, route and browser test. */
  readonly id: string;
  /** Names the topic in the field's terms. */
  readonly title: string;
  /** The story that illustrates the topic. */
  readonly subtitle?: string;
  /** Its heading in the menu; left out by scenarios that are not in it. */
  readonly group?: string;
  /** One or two plain sentences: what runs and what to try. */
  readonly summary: string;
  /** Search terms and synonyms, the most defining first. */
  readonly keywords?: readonly string[];
  /** Speed at which it is pleasant to watch, virtual per wall second. */
  readonly defaultSpeed: number;
  /** The view in which its story is seen best; the stage unless said. */
  readonly opensWith?: string;
}
