/** Inject a fault: what the presenter and the phones tell each other. */

export const FAULT_TITLES = {
  crash: "Crash",
  isolate: "Cut off",
  pause: "Pause",
  slow: "Slow down",
} as const;

export type FaultId = keyof typeof FAULT_TITLES;

/** In the run's time. */
export const FAULT_SECONDS = 4;

export interface FaultMessage {
  /** Counts how often the presenter has allowed faults, so that a delayed request does not carry over. */
  readonly round: number;
  readonly fault: FaultId;
  readonly node: string;
}

export interface FaultShared {
  readonly round: number;
  readonly nodes: readonly string[];
  readonly leader: string | null;
  /** Why nobody can inject a fault now. */
  readonly blockedBy: string | null;
}

export interface FaultOwn {
  readonly waitSeconds: number;
  readonly outcome: string | null;
}
