/** What users may ask of the agent manager. Names and types only: every plan parser loads this file. */

/** Name of the module, of the registered process and of its table. */
export const AGENT_MANAGER = "agent_manager";

/** Tag of lifecycle commands, `[ROSTER, LifecycleRequest]`, and of their notices, `[ROSTER, roster]`. */
export const ROSTER = "roster";

/** Tag of the message `[LIFECYCLE, LifecycleRequest]`, with which another process asks for a change. */
export const LIFECYCLE = "lifecycle";

/** `add` without a node takes the one with the fewest agents. */
export type LifecycleRequest =
  | { readonly verb: "add"; readonly node: number | null }
  | { readonly verb: "migrate"; readonly agent: string; readonly node: number }
  | { readonly verb: "start" | "stop" | "suspend" | "resume" | "retire"; readonly agent: string };
