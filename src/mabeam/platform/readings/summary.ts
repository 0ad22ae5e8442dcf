/** What `run platform --summary --json` prints. The field names are a public format. */

import type { Node, Term } from "#beam/kernel/index.ts";
import { readTree } from "#beam/world/read-tree.ts";
import { type ErrorReading, readErrors } from "#foundation/errors/index.ts";
import { mistakeText, readMistake } from "../../agents/own/mistakes.ts";
import type { ProtocolResult } from "../../protocols/index.ts";
import { decodeValue, type Priority, type ProposalState, type VariableValue } from "../../variables/index.ts";
import { readAlertHistory, readConfig, readEventTotals } from "../foundation/index.ts";
import { NO_OUTCOMES } from "../slo/burn-rate.ts";
import { type ObjectiveReading, readObjectives, readTroubles } from "../slo/read-objectives.ts";
import type { Outcomes } from "../slo/report.ts";
import { readOutcomeTotals } from "../slo/totals.ts";
import { readUnservedUs } from "../slo/unserved.ts";
import { readApprovedRanges, readControl, readMoves } from "./control.ts";
import { type BallotRow, type InterestRow, readInterests } from "./interests.ts";
import { readProposals, readVariableValues } from "./proposals.ts";
import { takePlatformSample } from "./sample.ts";
import { type Observed, observedIn } from "./status.ts";
import { type Difference, readStoredHistory } from "./stored-history.ts";
import { readTeam } from "./team.ts";
import { type RollbackRow, readRollbacks, readTrials, type TrialRow } from "./trials.ts";

/**
 * `mabeam run --summary --json` adds the scenario's own results as the field `summary`. These are the fields of `platform`, and
 * each feature adds its section in front of them. With `--data` there are also `data` (the task), `baselines`
 * (`{ metric, dummy, linear }` on the validation rows, each `{ value, low, high }`) and `report` (the
 * [report](docs/train.md#read-the-report) on the model that `export` writes; null while there is none). With a `protocol` other than `majority`,
 * `coordination` has the costs of its sessions.
 *
 * @format Run summary #1
 */
export interface PlatformSummary {
  /** From 0 to 1, and 1 only while nothing is wrong and no alert is firing. */
  readonly health: number;
  /** Absent in a run without service-level objectives, such as that of a user's own agents. `total` has the `good` and `bad` events of the whole run. */
  readonly objectives?: readonly (ObjectiveReading & { readonly total: Outcomes })[];
  /** The time in which no node ran, or a user's service answered none of its requests. Absent if there was none. */
  readonly unservedUs?: number;
  readonly trials: readonly TrialRow[];
  readonly rollbacks: readonly RollbackRow[];
  /** The pre-approved ranges, within which the controller may move a variable from `start` as far as `bound`. Absent without any. */
  readonly ranges?: readonly { readonly variable: string; readonly start: number; readonly bound: number }[];
  /** The controller's moves, oldest first. `cause` is `backlog`, `late`, `load_fell` or `hand_over`. Absent without any. */
  readonly moves?: readonly {
    readonly variable: string;
    readonly from: number;
    readonly value: number;
    readonly cause: string;
    readonly atUs: number;
  }[];
  /** Absent in a run without interests. */
  readonly interests?: readonly InterestRow[];
  /** Processes without a supervisor. */
  readonly orphans: number;
  /** Events that were sent to the event stores. */
  readonly eventsEmitted: number;
  /** Events that they have stored. */
  readonly eventsStored: number;
  /** Mean validation accuracy of the running agents, and of their control models; null when none is running. A regression has `r2` and `baselineR2` instead. */
  readonly accuracy: number | null;
  readonly baselineAccuracy: number | null;
  /** `value` is the one in force. While that is the controller's, `agreed` is the value of `version`. */
  readonly variables: Readonly<
    Record<string, { readonly value: Term; readonly version: number; readonly agreed?: Term }>
  >;
  /** Oldest first. A proposal that changes several variables has a row for each. */
  readonly proposals: readonly {
    readonly variable: string;
    readonly value: VariableValue;
    /** An agent, or "user". */
    readonly by: string;
    readonly for: number;
    readonly against: number;
    /** Such as `open`, `accepted`, `rejected`, `expired`, `stale`, `withdrawn` or `rolled_back`. */
    readonly outcome: Exclude<ProposalState, "active" | "settled"> | "refused";
    /** Present if the controller had the value in force already, so that it had no trial. */
    readonly isInForce?: boolean;
    /** Where a protocol has amended the proposal: the value that was proposed. */
    readonly proposed?: VariableValue;
    readonly result?: ProtocolResult;
    /** For a live change in a run with interests: `slo`, `harm`, `veto`, `limit` or `protocol`, and each interest's votes. */
    readonly decidedBy?: Priority;
    readonly ballots?: readonly BallotRow[];
  }[];
  readonly alerts: readonly {
    readonly rule: string;
    readonly firedAtUs: number;
    /** Null while it fires. */
    readonly resolvedAtUs: number | null;
  }[];
  /** While a config server was down: reads from the cache, writes that were queued, and those delivered later. */
  readonly config: { readonly cacheHits: number; readonly queued: number; readonly drained: number };
  /** The newest report of each error code; absent while there is none. */
  readonly errors?: readonly ErrorReading[];
  /** The first failure of a callback that you gave the agents, in words: agent, callback, line and reason. Absent while there is none. */
  readonly callbackFailure?: string;
  /** The state rebuilt from the event stores, against the live state. */
  readonly replay: {
    readonly events: number;
    readonly gaps: number;
    /** Each is `{ subject, fact, stored, live }`. */
    readonly differences: readonly Difference[];
  };
}

export function summarizePlatform(nodes: readonly Node[], world?: Partial<Observed>): PlatformSummary {
  const { emitted, stored } = readEventTotals(nodes);
  const { health, accuracy, baseline } = takePlatformSample(nodes, world);
  const [totals, interests] = [readOutcomeTotals(world?.nodes ?? nodes), readInterests(nodes)];
  const observed = observedIn(nodes, world);
  const troubles = readTroubles(observed.nodes, observed.nowUs);
  const unservedUs = readUnservedUs(observed.nodes, { fromUs: 0, toUs: observed.nowUs });
  const objectives = readObjectives(nodes, troubles).map((one) => ({
    ...one,
    total: totals[one.id] ?? NO_OUTCOMES,
  }));
  const { cacheHits, queued, drained } = readConfig(nodes);
  const { events, gaps, differences } = readStoredHistory(nodes);
  const variables = readVariableValues(nodes).map(({ name, spec, value, version }) => {
    const agreed = decodeValue(spec, value);
    const control = readControl(nodes, name);
    return [name, control ? { value: control.value, version, agreed } : { value: agreed, version }];
  });
  const ranges = readApprovedRanges(nodes).map(({ variable, start, bound }) => ({ variable, start, bound }));
  const moves = readMoves(nodes);
  const mistake = readMistake(nodes);
  const errors = [
    ...new Map(
      readErrors(nodes)
        .toReversed()
        .map((error) => [error.code, error]),
    ).values(),
  ];
  return {
    health,
    ...(objectives.length > 0 && { objectives }),
    ...(unservedUs > 0 && { unservedUs }),
    trials: readTrials(nodes),
    rollbacks: readRollbacks(nodes),
    ...(ranges.length > 0 && { ranges }),
    ...(moves.length > 0 && { moves }),
    ...(interests.length > 0 && { interests }),
    orphans: nodes.flatMap((node) => node.slots.filter(readTree(node).isOrphan)).length,
    eventsEmitted: emitted,
    eventsStored: stored,
    accuracy: accuracy?.mean ?? null,
    baselineAccuracy: baseline?.mean ?? null,
    variables: Object.fromEntries(variables),
    proposals: proposalRows(nodes),
    alerts: readAlertHistory(nodes).map(({ rule, firedAtUs, resolvedAtUs }) => ({
      rule,
      firedAtUs,
      resolvedAtUs,
    })),
    config: { cacheHits, queued, drained },
    ...(errors.length > 0 && { errors }),
    ...(mistake !== undefined && { callbackFailure: mistakeText(mistake) }),
    replay: { events, gaps, differences },
  };
}

function proposalRows(nodes: readonly Node[]): PlatformSummary["proposals"] {
  type Placed = { readonly position: number; readonly row: PlatformSummary["proposals"][number] };
  const opened = readProposals(nodes).flatMap(
    ({ number, changes, by, state, against, for: inFavour, result, byInterest, isInForce }): Placed[] => {
      const outcome = state === "active" || state === "settled" ? "accepted" : state;
      return changes.map(({ variable, value, proposedValue: proposed }) => ({
        position: number,
        row: {
          variable,
          value,
          by,
          for: inFavour,
          against,
          outcome,
          ...(isInForce && { isInForce }),
          ...(proposed !== undefined && { proposed }),
          ...(result && { result }),
          ...(byInterest && {
            decidedBy: byInterest.decidedBy,
            ballots: byInterest.sides.map(({ ballot }) => ballot),
          }),
        },
      }));
    },
  );
  const refused = readTeam(nodes).refused.map(({ variable, value, opened }): Placed => {
    return {
      position: opened + 0.5,
      row: { variable, value, by: "user", for: 0, against: 0, outcome: "refused" },
    };
  });
  return [...opened, ...refused].sort((a, b) => a.position - b.position).map(({ row }) => row);
}
