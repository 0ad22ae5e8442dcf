/** Assigns of the alerts on the telemetry page. Conventions: worker/assigns/views.ts. */

/** The alert rules of all nodes, and the alerts that they have raised. */
export interface AlertsAssigns {
  readonly rules: readonly AlertRuleRow[];
  /** Oldest first. */
  readonly open: readonly AlertRow[];
  /** Newest first, at most eight of each node. */
  readonly lately: readonly PastAlertRow[];
}

export interface AlertRuleRow {
  /** The rule's id. `target` is the process that receives commands for it. */
  readonly rule: string;
  readonly target: string;
  readonly title: string;
  readonly when: "above" | "below";
  readonly threshold: number;
  readonly unit: string;
  readonly windowS: number;
  /** How long the condition must hold before the alert fires. */
  readonly forS: number;
  /** The worst value among the rule's subjects; null while the window has no data. */
  readonly value: number | null;
  readonly open: number;
  /** Until when one of its subjects is silenced; null if none is. */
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
  /** When the alert fired, the value at that time, and the threshold that it had crossed. */
  readonly raisedUs: number;
  readonly value: number;
  readonly threshold: number;
  readonly isSilent: boolean;
  /** The event that raised the alert; null if it is no longer retained. */
  readonly event: string | null;
}

export interface PastAlertRow {
  readonly id: string;
  readonly rule: string;
  readonly subject: string;
  readonly raisedUs: number;
  readonly resolvedUs: number;
}
