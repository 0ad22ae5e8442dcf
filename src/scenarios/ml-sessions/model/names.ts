/** Names that the actions, the page and the catalog need without loading the model. */

/** Name of the state machine, and the tag of this feature's messages. */
export const ML_SESSIONS = "ml_sessions";
export const SESSION_MANAGER = "ml_session_manager";

/** In the order of the demonstration. Those that use the agents' own models come last, when these have been trained. */
export const KINDS = [
  "tool_workflow",
  "hyperparameter_search",
  "fusion",
  "tournament",
  "reasoning",
  "ensemble",
] as const;
export type Kind = (typeof KINDS)[number];

/** Of a tournament. */
export const ENTRANTS_MAX = 16;

export const DEADLINE_MS = [100, 15_000, 600_000] as const;

/** The seeded bugs. */
export const IGNORES_DEADLINE = "session_ignores_deadline";
export const WAITS_FOR_LOST_AGENT = "session_waits_for_lost_agent";
export const SKIPS_DEPENDENCY = "session_skips_dependency";
export const ENDS_AGAIN = "session_ends_again";

/** `tool_workflow` as `tool workflow`. */
export function inWords(name: string): string {
  return name.replaceAll("_", " ");
}
