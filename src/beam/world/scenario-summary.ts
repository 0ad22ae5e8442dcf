/** The metadata of a scenario, available before its code is loaded. */

export interface ScenarioSummary {
  /** Also the name of its golden trace, route and browser test. */
  readonly id: string;
  /** Names the subject in the field's terms. */
  readonly title: string;
  /** The story that illustrates the subject. */
  readonly subtitle?: string;
  /** One or two plain sentences: what runs and what to try. */
  readonly summary: string;
  /** What an entry of the gallery answers, in one line. Its page asks this until the first press or action. */
  readonly question?: `${string}?`;
  /** Search terms and synonyms, the most defining first. */
  readonly keywords?: readonly string[];
  /** The default playback speed, in virtual seconds per wall-clock second. */
  readonly defaultSpeed: number;
  /** The page that the scenario opens on. Default: the stage. */
  readonly opensWith?: string;
}
