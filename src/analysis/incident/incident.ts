/**
 * The record of an incident: its cause, its effect on clients, the response, its end and its cost. It is plain data.
 *
 * Terms used in this folder
 * - A fault "stands" while it is in effect: a crash, for example, stands until the node is back.
 * - Harm is a second in which requests failed or were late.
 * - A cure is an action that ends a fault. It belongs to that fault's record, and has none of its own.
 * - The pages "tell" an incident when they display it. They display one at a time, which `readIncident` chooses.
 * - An incident's result is "open" until the response is done and the clients' figures show the outcome.
 */

import type { ApplicationExit } from "#beam/world/application-exits.ts";
import type { FaultEffect } from "#beam/world/faults/fault-declaration.ts";
import type { Action } from "#beam/world/input.ts";
import type { RangeChange, TelemetrySample } from "#mabeam/platform/index.ts";
import type { MoveRecord, Warning } from "#mabeam/tuning/model/index.ts";
import type { Priority } from "#mabeam/variables/index.ts";
import type { StateChange } from "../application/states.ts";
import type { FailedRestart } from "../crash/failed-restart.ts";
import type { VariableWords } from "../narration/variable-wording.ts";

export interface Incident {
  /** `input 3` for an action, as in the run's outcome. */
  readonly id: string;
  readonly atUs: number;
  /** With a timeline, that of the newest fault. */
  readonly cause: Cause;
  /** The numbers of its actions, with their cures. */
  readonly inputs: readonly number[];
  /** The faults still in effect, as clauses: "n1 is still down". Only the newest record has them, and the next field. */
  readonly remaining: readonly string[];
  /** The constraints that are broken now, as clauses. */
  readonly breaches: readonly string[];
  /** The state of each node as its cause has left it. */
  readonly nodes: TelemetrySample["nodes"];
  /**
   * The responses to this incident's cause, even if other actions followed. They are in order of time, and those that have not
   * happened come last.
   */
  readonly responses: readonly Response[];
  /** When the last of its agents or processes ran again, or its election ended. Null until then, and if nothing had to be repaired. */
  readonly repairedUs: number | null;
  /** Null in a run without clients. */
  readonly impact: Impact | null;
  /** Present after an action that may lower the score, such as a change of the data. */
  readonly dip?: Dip & {
    readonly metric: string;
    /** Present if the data have not changed: a sentence that explains the fall. */
    readonly reason?: string;
  };
  /** The action that ended its fault, in a sentence without a full stop, and what the cluster did after that. */
  readonly cure?: {
    readonly atUs: number;
    readonly text: string;
    readonly responses: readonly Response[];
    /** Whether its repairs are done, and the clients' figures have shown its effect. */
    readonly isSettled: boolean;
  };
  /** Present if processes of a user's application have new states since its first action. That does not prove it their cause. */
  readonly states?: { readonly changes: readonly StateChange[]; readonly sentences: readonly string[] };
  /** Present if a user's application exited during it. The newest record also has every exit after which it is still down. */
  readonly exits?: readonly ApplicationExit[];
  /** The values that its cards name and that are no longer in force. `to` is the present value. */
  readonly replaced?: readonly Change[];
  /** Present if faults overlap. The other fields then cover all of them, and the timeline takes the cards' place. */
  readonly timeline?: Timeline;
  /** Present for the newest incident once it is over: the titles of the alerts that still fire, and when its last alert was resolved. */
  readonly alerts?: { readonly firing: readonly string[]; readonly resolvedUs: number };
  /** For a routine change: the finished incident of the newest action, which has given way to it. */
  readonly previous?: Incident;
  readonly status: Status;
  /** When the harm and the repairs had ended. Null until then. */
  readonly endUs: number | null;
  /** Null when the cluster has nothing more to do about it. */
  readonly phase: Phase | null;
  /** What Why? selects in the inspector. With a timeline, it is the first action that harm followed. */
  readonly why: string | null;
}

/** Overlapping faults as facts in time. It names no cause. */
export interface Timeline {
  /** The whole seconds that it covers. They end with the incident, or at present. */
  readonly fromS: number;
  readonly toS: number;
  /** One for each press that is no cure, oldest first. */
  readonly bars: readonly TimelineBar[];
  /** Oldest first. */
  readonly marks: readonly TimelineMark[];
  /** The harmed seconds and their neighbours with failures, each with the time of its end. */
  readonly seconds: readonly { readonly atS: number; readonly failed: number; readonly late: number }[];
  /** Whether a traffic surge goes on. */
  readonly isSurging: boolean;
  /** The totals of all its seconds. */
  readonly failed: number;
  readonly late: number;
}

export interface TimelineBar {
  readonly input: number;
  readonly action: Action;
  /** "n2 down". Bars of one title share a row. */
  readonly title: string;
  /** The row that it shares with others of its kind, if the titles do not all fit. */
  readonly family: "Traffic and data" | "Nodes and links" | "Processes" | "Other actions";
  /** The action's sentence, without a full stop. */
  readonly text: string;
  readonly isFault: boolean;
  readonly fromUs: number;
  /** Null while the fault stands, or a command awaits its result. */
  readonly toUs: number | null;
  /** Its repairs, its cure and other consequences, in a few words each. Those that are awaited have no time, and come last. */
  readonly steps: readonly { readonly atUs: number | null; readonly text: string; readonly isCure?: true }[];
}

/** A `check` puts some nodes back to the old value, to see whether a change does harm. A `move` is the controller's. */
export interface TimelineMark {
  readonly kind: "trial" | "check" | "change" | "move" | "rollback";
  readonly fromUs: number;
  /** Null while a trial or a check runs. */
  readonly toUs: number | null;
  /** "a batch size of 16". */
  readonly values: string;
  /** Present for a change by a user's own team. */
  readonly byTeam?: readonly Change[];
  readonly isHarmful: boolean;
  /** The nodes that a trial or a check runs on. */
  readonly nodes: readonly number[];
  /** Present if the trial had begun earlier, and went on when these nodes came back. */
  readonly isResumed?: true;
}

/**
 * - `pending`: it is too early to know the result.
 * - `ongoing`: the harm goes on, and so does the response.
 * - `unresolved`: the harm goes on, and nothing has helped.
 * - `damaged`: it is over, and has done damage that no repair undoes.
 * - `harmless`: it harmed no client, and nothing had to be repaired.
 * - `routine`: nothing went wrong; the agents changed a value by themselves.
 */
export type Status =
  "pending" | "ongoing" | "unresolved" | "fixed" | "damaged" | "harmless" | "refused" | "routine";

/** `timeout` and `voting` belong to an election. In `racing`, several values are tried at once. */
export type Phase =
  "timeout" | "voting" | "detection" | "recovery" | "searching" | "racing" | "deciding" | "watching";

export type Cause =
  | ActionCause
  /** The clients changed their rate by themselves. */
  | { readonly kind: "load"; readonly fromPerSecond: number; readonly toPerSecond: number }
  /** The agents tried or agreed on values that they then measured as harmful. */
  | { readonly kind: "trial" | "change"; readonly changes: readonly Change[] }
  /** The guard warned while the `to` values were in force, and undid them. That does not prove them the cause. */
  | { readonly kind: "warning"; readonly warning: Warning; readonly changes: readonly Change[] }
  /** The agents voted on a pre-approved range. */
  | { readonly kind: "range" }
  /** The controller moved a value, and the clients' figures show no large change of the load. */
  | { readonly kind: "control"; readonly reason: MoveRecord["cause"] }
  /** The agents' routine search found other values, and was not reacting to harm. */
  | { readonly kind: "search"; readonly interest: string | null; readonly isTraining: boolean }
  /** These agents of a user's own team made proposals, for reasons that only their code knows. */
  | { readonly kind: "team"; readonly proposers: readonly string[]; readonly proposals: number }
  /** `after` is a change by a user's own team just before the harm. That does not prove it the cause. */
  | { readonly kind: "unknown"; readonly after?: readonly Change[] };

export interface ActionCause {
  readonly kind: "action";
  readonly input: number;
  readonly action: Action;
  readonly role: "fault" | "cure" | "order";
  /** Null unless it declares a fault. */
  readonly effect: FaultEffect | null;
  /** The variables whose best values it moves. */
  readonly retunes: string | null;
  /** A sentence in the action's own words, without a full stop. */
  readonly text: string;
  /** When the fault was over. It is null while the fault is in effect, and for an action that is not a fault. */
  readonly endedUs: number | null;
  /** The agents on the nodes that it took out. */
  readonly agentsLost: number;
}

/** What the clients got, from the run's whole seconds. */
export interface Impact {
  /** False until a second has ended since the incident began. */
  readonly isMeasured: boolean;
  /** The failed requests until its result was final, also those within the error budget. */
  readonly failed: number;
  /** The most common reason of the failures, if the clients know any. */
  readonly failureReason?: string;
  /** The late answers of the harmed seconds, and of those between and beside them. */
  readonly late: number;
  /** The seconds in which a request failed or the latency objective was missed. */
  readonly harmedSeconds: number;
  /** Present if clients were harmed after its result, while its fault still stood. */
  readonly later?: Pick<Impact, "failed" | "late"> & { readonly lastUs: number };
  /** The end of the harm that `failed` counts. Null while that goes on, and if there is none. */
  readonly harmEndUs: number | null;
  /** What clients suffered in the newest whole second, if that belongs to this incident. */
  readonly harmNow: "failures" | "lateness" | null;
  /** The end of that second, if enough requests have been answered since, and all in time. */
  readonly calmSinceS?: number;
  /** Whether its result is open, and requests arrive faster than the cluster can answer them. */
  readonly isOverloaded: boolean;
  readonly worstP95Ms: number | null;
  /** Requests a second that the agreed values could answer before the incident, and after the change of a value that followed. */
  readonly capacityBefore: number | null;
  readonly capacityAfter: number | null;
  /** Whether the traffic of its first whole second exceeded `capacityBefore`. */
  readonly isBeyondCapacity: boolean;
  /** Present if requests failed in a service that allows some failures. */
  readonly usesErrorBudget?: boolean;
  /** Whether the clients sent nothing in its last second. */
  readonly isSilent: boolean;
  /** How long no node ran and whether that goes on, if the clients of a user's service run on the nodes. Nobody counted failures then. */
  readonly unserved?: { readonly us: number; readonly isDown: boolean };
  /** The worst whole second before the cure, which a rewind goes to. Null without harm. */
  readonly worstUs: number | null;
}

type Moment = Pick<Incident, "atUs">;

/** The agents' mean validation score around a change of the data. */
export interface Dip {
  readonly before: number;
  readonly lowest: number;
  readonly lowestUs: number;
  readonly now: number;
  readonly fell: Moment | null;
  readonly recovered: Moment | null;
}

export interface Change {
  readonly words: VariableWords;
  readonly from: string;
  readonly to: string;
}

/** One figure with the old and with the new values, as their trial measured it. */
export interface Effect {
  readonly name: string;
  readonly before: number;
  readonly after: number;
  readonly isGain: boolean;
}

/** `atUs` is null for what is awaited, and for what will not happen. */
export type Response = { readonly atUs: number | null } & (
  | { readonly kind: "election"; readonly leader: string | null }
  | { readonly kind: "failover" | "rejoin"; readonly agents: number; readonly nodes: readonly number[] }
  | { readonly kind: "no_majority" | "no_failover" | "no_restart" | "tuning_off" }
  /** No trial starts for now, because the harm may pass by itself. */
  | { readonly kind: "wait" }
  /** A long run no longer keeps the proposals that a user's own team made in the incident's time. */
  | { readonly kind: "votes_dropped" }
  /** A killed process was not replaced, and its node stopped. `failure` says why, while the run keeps that crash. */
  | { readonly kind: "node_stop"; readonly node: number; readonly failure: FailedRestart | null }
  | {
      readonly kind: "restart";
      readonly process: string;
      /** Whether the distributed supervisor starts it, and not a local one. */
      readonly isAgent: boolean;
      /** Of an agent in a run without distributed supervision. */
      readonly isNodeLocal?: boolean;
      readonly wasHung: boolean;
      /** Whether it has failed a health check. */
      readonly isNoticed?: boolean;
      readonly pid: string | null;
      /** Whether the registry has the new process under the old name. */
      readonly isRegistered: boolean;
    }
  /** A supervised process crashed again and again. `atUs` is the last crash, and null while they go on. */
  | {
      readonly kind: "crash_loop";
      readonly process: string;
      readonly count: number;
      readonly durationUs: number;
    }
  | { readonly kind: "health_check"; readonly text: string }
  /** What became of a Byzantine agent's ballot in the first vote that ended. */
  | { readonly kind: "false_vote"; readonly ballot: "missing" | "replaced" | "outvoted" | "counted" }
  | {
      readonly kind: "trials";
      readonly words: readonly VariableWords[];
      /** The number of values that have run on a node, and of the trials that still do. */
      readonly count: number;
      readonly running: number;
    }
  /** The controller's moves within a pre-approved range, from `atUs` to `lastUs`. */
  | {
      readonly kind: "control";
      readonly lastUs: number;
      readonly changes: readonly Change[];
      /** Why it made the first move. */
      readonly reason: MoveRecord["cause"];
      /** Whether it has left the value to the trials, or has come back to where it began. */
      readonly hasFailed: boolean;
    }
  | Decision
  | { readonly kind: "probation"; readonly isQueued: boolean }
  /** The `from` values are in force again. `warning` is present if the guard has restored them. */
  | {
      readonly kind: "rollback";
      readonly changes: readonly Change[];
      readonly isHarmful: boolean;
      readonly warning?: Warning;
    }
  /** What had stopped with a killed supervisor runs again, and a lookup finds it. `processes` is empty if only names were lost. */
  | { readonly kind: "dependants"; readonly processes: readonly string[] }
  /** A step or an outcome in the words of the action's feature. */
  | { readonly kind: "report"; readonly text: string; readonly isFailure: boolean }
  /** An outcome that the action's feature calls harm, such as an overwritten model. The clients' figures need not show it. */
  | { readonly kind: "damage"; readonly text: string }
  | { readonly kind: "refusal"; readonly reason: string }
);

export interface Decision {
  readonly kind: "decision";
  readonly proposal: number;
  readonly openedUs: number;
  readonly changes: readonly Change[];
  readonly outcome: "open" | "accepted" | "rejected" | "undecided";
  /** Present if it is about a pre-approved range. `words` are those of the variable that the controller moves. */
  readonly range?: RangeChange & { readonly words: VariableWords };
  /** Present if the controller had the values in force already. */
  readonly isInForce?: true;
  /** Present if the agents decided on other values than those proposed. */
  readonly isAmended?: true;
  /** The rule that decided, or `protocol`. */
  readonly decidedBy: Priority;
  /** Null unless a count of votes decided. */
  readonly tally: { readonly for: number; readonly against: number } | null;
  /** The limit that a veto kept, or that the change restored. */
  readonly limit: { readonly name: string; readonly isMinimum: boolean } | null;
  readonly effects: readonly Effect[];
  readonly isOfOwnService: boolean;
  /** Present for a user's own team. `changes` and `openedUs` then begin at its first step, and the other fields are of its newest. */
  readonly team?: TeamSteps;
}

/** The values that a variable had, in order. */
export interface ValuePath {
  readonly words: VariableWords;
  readonly values: readonly string[];
}

export interface TeamSteps {
  readonly paths: readonly ValuePath[];
  /** The numbers of proposals that changed a value, and that were rejected. */
  readonly steps: number;
  readonly rejected: number;
}

/** The cards of a routine change have at most this many words together, which sets how long they stay. */
export const ROUTINE_WORDS_MAX = 40;

export type ResponseOf<Kind extends Response["kind"]> = Response & { readonly kind: Kind };

/** The newest response of one kind. */
export function findResponse<Kind extends Response["kind"]>(
  { responses }: Pick<Incident, "responses">,
  kind: Kind,
): ResponseOf<Kind> | undefined {
  return responses.findLast((one): one is ResponseOf<Kind> => one.kind === kind);
}

/** Whether it has any harm: failed or late requests, a fall of the agents' score, or damage that a feature reports. */
export function countsHarm(incident: Incident): boolean {
  const { impact, dip } = incident;
  return Boolean(impact?.harmedSeconds || impact?.later || dip?.fell || findResponse(incident, "damage"));
}

/** The time of its newest action that is no cure, or else of its start. */
export function findNewestUs({ atUs, timeline }: Incident): number {
  return timeline?.bars.at(-1)?.fromUs ?? atUs;
}

export const ACTION_TARGET = "action.";

/** The selection whose inspector explains the input with this number. */
export function actionTarget(number: number): string {
  return `${ACTION_TARGET}${number}`;
}

/** With its time, the selection whose inspector explains harm that no action began. */
export const HARM_TARGET = "harm.";
