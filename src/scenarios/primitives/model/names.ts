/** The names and constants that actions, pages and the model share. */

/** Each is a state machine on the Raft log. The first two are also a server on every node. */
export const ROUNDS = "sync_rounds";
export const BUDGET = "compute_budget";
export const MODEL_STORE = "model_store";

/** The label of a lock holder from its read of the model store until its write. */
export const UPLOADER = "model uploader";

/** How often the budget is refilled. */
export const PERIOD_US = 4_000_000;

/** What a user can switch off, each with the state machine that keeps its switch. */
export const MACHINE_OF = { fencing: MODEL_STORE, barrier: ROUNDS, clocks: ROUNDS, escrow: BUDGET } as const;

export type Safeguard = keyof typeof MACHINE_OF;

/** The seeded bug that has the effect of switching a safeguard off. */
export const BUG_OF = {
  fencing: "model_store_ignores_token",
  barrier: "round_skips_barrier",
  clocks: "agent_skips_clock_merge",
  escrow: "budget_trusts_stale_total",
} as const satisfies Record<Safeguard, string>;
