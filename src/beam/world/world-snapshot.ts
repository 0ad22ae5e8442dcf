/** A world at one moment. It is immutable, and shares with other snapshots what did not change between them. */

import type { NodeSnapshot } from "../kernel/index.ts";
import type { Outage } from "./connections.ts";
import type { ScheduledControl } from "./controls.ts";
import type { InputRecord } from "./faults/action.ts";
import type { NetworkSnapshot } from "./network.ts";
import type { RequestsSnapshot } from "./requests.ts";

export interface WorldSnapshot {
  readonly nowUs: number;
  readonly events: number;
  readonly steps: number;
  readonly applied: number;
  readonly nodes: readonly NodeSnapshot[];
  readonly network: NetworkSnapshot;
  readonly distribution?: unknown;
  readonly controls: readonly ScheduledControl[];
  readonly requests: RequestsSnapshot;
  readonly inputs: readonly InputRecord[];
  readonly crossSeq: readonly number[];
  readonly measured: unknown;
  readonly outages: readonly Outage[];
}
