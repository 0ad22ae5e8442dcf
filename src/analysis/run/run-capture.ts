/** What `Run.capture` keeps of a run. */

import type { TraceTail } from "#beam/kernel/index.ts";
import type { ChecksCapture } from "#beam/world/checks.ts";
import type { DeadlockLogCapture } from "#beam/world/deadlock.ts";
import type { DomainEvent, DomainLogCapture } from "#beam/world/domain-log.ts";
import type { FlightsCapture } from "#beam/world/flights.ts";
import type { WorldSnapshot } from "#beam/world/world-snapshot.ts";
import type { CrashLogCapture } from "../crash/crash-log.ts";
import type { Fault } from "../faults/fault.ts";
import type { ActionEffects } from "./action-effects.ts";
import type { Election } from "./elections.ts";
import type { InputNote, SkippedInput } from "./input-note.ts";
import type { NameRecord } from "./ownership-log.ts";
import type { Report } from "./reports.ts";
import type { Sample } from "./samples.ts";
import type { ScoreboardCapture } from "./scoreboard.ts";

/** A run at one moment. Immutable, and shares with other captures what did not change between them. */
export interface RunCapture {
  readonly world: WorldSnapshot;
  readonly domain: DomainLogCapture;
  readonly inputEffects: readonly DomainEvent[];
  readonly actionEffects: readonly ActionEffects[];
  readonly faults: readonly Fault[];
  readonly scoreboard: ScoreboardCapture;
  readonly crashes: CrashLogCapture;
  readonly deadlocks: DeadlockLogCapture;
  readonly checks: ChecksCapture;
  readonly flights: FlightsCapture;
  /** The newest records of each node, for those who look at what led to this moment. */
  readonly traces: readonly TraceTail[];
  readonly samples: readonly Sample[];
  readonly owners: readonly NameRecord[];
  readonly elections: readonly Election[];
  readonly notes: readonly InputNote[];
  readonly skipped: readonly SkippedInput[];
  readonly reports: readonly Report[];
  readonly hash: string;
  readonly hashAtUs: number;
  readonly sampleDueUs: number;
}
