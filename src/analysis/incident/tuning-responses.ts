/** Which trials, decision and rollback belong to an incident. */

import type { Action } from "../../engine/world/input.ts";
import { hasLoop, type PlatformParameters, readTeam, readTuning } from "../../platform/cluster/index.ts";
import { variableOf } from "../../platform/mabeam/variables/index.ts";
import type { Run } from "../run/run.ts";
import { variableWords } from "../tuning/variable-wording.ts";
import { isAccepted } from "../tuning/vote-wording.ts";
import { changesOf, readDecision, readLiveTrials, type TimedProposal } from "./decisions.ts";
import type { Phase, Response, ResponseOf } from "./incident.ts";

export interface TuningWindow {
  readonly sinceUs: number;
  readonly untilUs: number;
  /** Infinite while clients are harmed, and undefined if they were not. */
  readonly harmEndUs: number | undefined;
  /** The variables that the agents have a reason to reconsider. */
  readonly retunes: string | null;
}

export interface Reaction {
  readonly responses: readonly Response[];
  readonly phase: Phase | null;
  /** When a value was changed in response. */
  readonly changedUs?: number | undefined;
}

/** Without harm, a proposal that is opened later than this is no response. */
const RESPONSE_WITHIN_US = { live: 40_000_000, training: 12_000_000 } as const;
/** A vote or a rollback is under way until it has reached the nodes. */
const SPREADING_US = 60_000;
const VOID_VERDICTS: readonly unknown[] = ["conditions_changed", "stale", "cancelled"];

/** The proposal that an action has opened. A forced value may first have to wait for a probation. */
export function findOwnProposal(
  proposals: readonly TimedProposal[],
  action: Action,
  atUs: number,
): TimedProposal | undefined {
  if (action.kind !== "propose" && action.kind !== "force") return undefined;
  const later = proposals.filter(
    ({ isUsers, openedUs, proposal }) =>
      isUsers && openedUs >= atUs && (action.kind === "propose" || proposal.electorate.length === 0),
  );
  // A setting's path and a structured value are stored in another spelling than the action's.
  return later.find(({ proposal }) =>
    proposal.changes.some(({ variable, value }) =>
      typeof value === "string" ? variable === action.target : String(value) === String(action.value),
    ),
  );
}

/** What became of the user's own proposal or forced value. */
export function followProposal(run: Run, timed: TimedProposal, untilUs: number): Reaction {
  const { proposal, activeUs, rolledBackUs = Infinity } = timed;
  const responses: Response[] = proposal.electorate.length === 0 ? [] : [readDecision(run, timed, untilUs)];
  const { nowUs, nodes } = run.world;
  if (rolledBackUs < untilUs) {
    responses.push({ kind: "rollback", atUs: rolledBackUs, ...undoing(run, timed) });
    return {
      responses,
      phase: nowUs - rolledBackUs < SPREADING_US ? "deciding" : null,
      changedUs: rolledBackUs,
    };
  }
  const isWatched = isAccepted(proposal) && proposal.probation !== undefined;
  const endedUs = readTuning(nodes).trials.findLast((one) => one.proposal === proposal.id)?.endedUs;
  const passedUs = proposal.probation === "passed" ? (endedUs ?? activeUs ?? Infinity) : Infinity;
  if (isWatched)
    responses.push({ kind: "probation", atUs: passedUs < untilUs ? passedUs : null, isQueued: false });
  const isOpen = isWatched && passedUs === Infinity && proposal.state !== "settled";
  return { responses, phase: phaseOfVote(run, timed) ?? (isOpen ? "watching" : null), changedUs: activeUs };
}

function undoing(
  run: Run,
  { proposal }: TimedProposal,
): Pick<ResponseOf<"rollback">, "changes" | "isHarmful"> {
  return { changes: changesOf(run, proposal), isHarmful: proposal.probation === "failed" };
}

function phaseOfVote({ world }: Run, { proposal, decidedUs }: TimedProposal): Phase | null {
  if (proposal.electorate.length === 0) return null;
  if (decidedUs !== undefined) return world.nowUs - decidedUs < SPREADING_US ? "deciding" : null;
  const trial = readTuning(world.nodes).trials.findLast((one) => one.proposal === proposal.id);
  return trial?.verdict === null ? "searching" : "deciding";
}

/** What the agents did about harm to clients, or about new conditions. */
export function followAgents(run: Run, proposals: readonly TimedProposal[], window: TuningWindow): Reaction {
  const { sinceUs, untilUs, harmEndUs, retunes } = window;
  const isHarmed = harmEndUs !== undefined;
  if (!isHarmed && retunes === null) return { responses: [], phase: null };
  const source = !isHarmed && retunes === "training" ? retunes : "live";
  const endUs = Math.min(untilUs, harmEndUs ?? sinceUs + RESPONSE_WITHIN_US[source]);
  const isWithin = (us: number | undefined): boolean => us !== undefined && us >= sinceUs && us < endUs;
  const candidates = proposals.filter(
    (one) =>
      !one.isUsers &&
      (one.source === "training") === (source === "training") &&
      (one.source !== undefined || retunes === "training") &&
      isWithin(one.openedUs),
  );
  const accepted = candidates.filter(({ proposal }) => isAccepted(proposal));
  // The cure is the last change before the harm ended.
  const chosen = accepted.at(isHarmed ? -1 : 0) ?? candidates.find((one) => one.decidedUs === undefined);
  const undone = proposals.findLast((one) => (isHarmed || one === chosen) && isWithin(one.rolledBackUs));
  const trials =
    source === "live" ? findTrials(run, sinceUs, chosen?.openedUs ?? endUs, isHarmed) : undefined;
  const responses: Response[] = [...(trials?.responses ?? [])];
  // Most proposals on training are rejected within a second or two, and could not be read.
  if (chosen && (source === "live" || accepted.length > 0)) {
    const laterValue = untilUs === Infinity && undone !== chosen ? laterValueOf(run, chosen) : null;
    responses.push({ ...readDecision(run, chosen, untilUs), laterValue });
  }
  if (undone?.rolledBackUs !== undefined && undone.rolledBackUs > (chosen?.openedUs ?? 0))
    responses.push({ kind: "rollback", atUs: undone.rolledBackUs, ...undoing(run, undone) });
  if (responses.length === 0 && isTuningOff(run))
    return {
      responses: retunes === "live" || harmEndUs === Infinity ? [{ kind: "tuning_off", atUs: null }] : [],
      phase: null,
    };
  const searching = run.world.nowUs < endUs ? (trials?.phase ?? "searching") : null;
  return {
    responses,
    phase: chosen ? phaseOfVote(run, chosen) : searching,
    changedUs: chosen?.activeUs ?? undone?.rolledBackUs,
  };
}

function isTuningOff({ world: { parameters } }: Run): boolean {
  const { tuning, trialEveryTasks }: PlatformParameters & { readonly tuning?: unknown } = parameters;
  return hasLoop(parameters) && (tuning === "off" || trialEveryTasks === 0);
}

function laterValueOf({ world }: Run, { proposal, activeUs }: TimedProposal): string | null {
  const [change] = proposal.changes;
  const value = change && variableOf(readTeam(world.nodes), change.variable)?.value;
  return activeUs === undefined || value === change?.value ? null : String(value);
}

/** The search never rests, so a single trial counts only during harm. Several at once are always a response. */
function findTrials(run: Run, fromUs: number, toUs: number, isHarmed: boolean): Reaction | undefined {
  const all = readLiveTrials(run).filter(({ startedUs }) => startedUs >= fromUs && startedUs < toUs);
  const wide = all.filter(({ isWide }) => isWide);
  const trials =
    wide.length > 0 || !isHarmed ? wide : all.filter((one) => !VOID_VERDICTS.includes(one.verdict));
  const [first] = trials;
  if (first === undefined) return undefined;
  const names = new Set(trials.flatMap(({ changes }) => changes.map(({ variable }) => variable)));
  const values = new Set(trials.map(({ changes }) => changes.map((one) => [one.variable, one.value]).join()));
  const words = [...names].map((name) => variableWords(run.world.scenario, name));
  const { nowUs } = run.world;
  // The winner's proposal follows within a few message delays.
  const isRacing =
    wide.length > 0 &&
    wide.every(({ startedUs }) => startedUs - first.startedUs < SPREADING_US) &&
    wide.some(({ endedUs }) => nowUs - (endedUs ?? nowUs) < 2 * SPREADING_US);
  return {
    responses: [{ kind: "trials", atUs: first.startedUs, words, count: values.size }],
    phase: isRacing ? "racing" : null,
  };
}
