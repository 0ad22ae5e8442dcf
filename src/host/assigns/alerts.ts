/** Assigns of the alerts in the telemetry lens. Conventions: host/assigns/views.ts. */

/** The rules of all nodes, and what they have called for. */
export interface AlertsAssigns {
  readonly rules: readonly AlertRuleRow[];
  /** Oldest first. */
  readonly open: readonly AlertRow[];
  /** Newest first, at most eight of each node. */
  readonly lately: readonly PastAlertRow[];
}

export interface AlertRuleRow {
  /** Id of the rule, and the process that orders for it go to. */
  readonly rule: string;
  readonly target: string;
  readonly title: string;
  readonly when: "above" | "below";
  readonly threshold: number;
  readonly unit: string;
  readonly windowS: number;
  /** How long it must have lasted before somebody is called. */
  readonly forS: number;
  /** Of several subjects the worst; null while the window says nothing. */
  readonly value: number | null;
  readonly open: number;
  /** Until when one of its subjects is silent; null when none is. */
  readonly silentUntilUs: number | null;
}

export interface AlertRow {
  readonly id: string;
  readonly rule: string;
  readonly target: string;
  /** A server, an agent …; `all` where the rule looks at everything together. */
  readonly subject: string;
  readonly title: string;
  readonly when: "above" | "below";
  readonly unit: string;
  /** When somebody was called, the value then, and the threshold that it had passed. */
  readonly raisedUs: number;
  readonly value: number;
  readonly threshold: number;
  readonly isSilent: boolean;
  /** The event that called; null when it is no longer kept. */
  readonly event: string | null;
}

export interface PastAlertRow {
  readonly id: string;
  readonly rule: string;
  readonly subject: string;
  readonly raisedUs: number;
  readonly resolvedUs: number;
}
