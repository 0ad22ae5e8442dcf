/** Which variable the pages show by themselves, with the trial or the decision that is under way on it. */

import {
  isAboutOwnSystem,
  listTeamVariables,
  readSource,
  readTeam,
  readTuning,
  readValuesInForce,
  TRAINING_OBJECTIVES,
} from "#mabeam/platform/index.ts";
import type { Source, Trial } from "#mabeam/tuning/model/index.ts";
import { isUndecidedOrPending, needsVote, type Proposal, variableOf } from "#mabeam/variables/index.ts";
import { observedSpec } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import { readObservedTrials } from "./observed-trials.ts";

export interface InPlay {
  readonly variable: string;
  /** Undefined for a variable that nothing measures. */
  readonly source: Source | undefined;
  /** The proposal's newest trial, or one of the agents' search. */
  readonly trial: Trial | undefined;
  readonly proposal: Proposal | undefined;
  /** The trial or the proposal is under way, or has only just ended. */
  readonly isRecent: boolean;
  /** When the user did what has brought it into play; null if the agents did. */
  readonly cueUs: number | null;
}

/** A proposal with its trials, or one trial of a search. `endUs` is infinite while it is under way. */
interface Episode extends Pick<InPlay, "trial" | "proposal"> {
  readonly variables: readonly string[];
  readonly startUs: number;
  readonly endUs: number;
}

/**
 * How long something stays in play after its end: a decision although the next has begun, a decision although the search
 * goes on, the user's own change, and the variables whose conditions the user has changed.
 */
const HOLD_US = { result: 2_000_000, decision: 6_000_000, own: 12_000_000, conditions: 30_000_000 } as const;
const PROPOSALS_SEARCHED = 30;

/** Null until the variables are declared. With `chosen`, it is what is in play on that variable. */
export function readInPlay(run: Run, chosen?: string): InPlay | null {
  const { nodes, nowUs } = run.world;
  const episodes = episodesOf(run);
  const cue = cueOf(run, episodes);
  const named = chosen ?? cue?.variable;
  const { searched, subject } = readSearchedVariables(run);
  const ofSource = searched.filter((name) => readSource(nodes, name) === cue?.source);
  const names = named !== undefined ? [named] : cue !== undefined && ofSource.length > 0 ? ofSource : subject;
  const fromUs = cue !== undefined && (chosen === undefined || chosen === cue.variable) ? cue.atUs : 0;
  // Once the agents are curing a missed objective, an earlier live decision would take the picture from that.
  const rescueUs = readTuning(nodes).trials.findLast(({ isWide }) => isWide)?.startedUs ?? 0;
  const isOvertaken = ({ trial, endUs }: Episode): boolean => trial?.source === "live" && endUs < rescueUs;
  const related = episodes.filter(
    (one) => one.endUs >= fromUs && !isOvertaken(one) && one.variables.some((v) => names.includes(v)),
  );
  // A proposal that another has overtaken would take the picture from the one that the story tells.
  const decisions = related.filter(({ proposal }) => proposal !== undefined && proposal.state !== "stale");
  const watched = decisions.findLast(
    ({ proposal, endUs }) => proposal?.state === "active" && endUs === Infinity,
  );
  const last = (all: readonly Episode[]) =>
    all.toSorted((a, b) => Number(a.endUs > b.endUs) - Number(a.endUs < b.endUs)).at(-1);
  const own = cue?.variable === named ? cue?.episode : undefined;
  const isOwnOver = own !== undefined && nowUs - own.endUs > HOLD_US.decision && decisions.at(-1) !== own;
  const shown =
    (isOwnOver ? undefined : own) ??
    (cue?.source === undefined ? undefined : watched) ??
    decisions.find(
      (one, at) => nowUs - one.endUs < HOLD_US.result && !isReplaced(one, decisions.slice(at + 1)),
    ) ??
    last(decisions.filter(({ endUs }) => nowUs - endUs < HOLD_US.decision)) ??
    last(related);
  const variable = shown?.variables.find((name) => names.includes(name)) ?? names[0];
  if (variable === undefined) return null;
  const { trial, proposal } = shown ?? {};
  const isRecent = shown !== undefined && (shown === cue?.episode || nowUs - shown.endUs < HOLD_US.decision);
  return {
    variable,
    source: readSource(nodes, variable),
    trial,
    proposal,
    isRecent,
    cueUs: cue?.atUs ?? null,
  };
}

/** A decision that has ended is no longer worth showing once the next on its variable has begun. */
function isReplaced({ endUs, variables }: Episode, later: readonly Episode[]): boolean {
  return endUs < Infinity && later.some((one) => one.variables.some((name) => variables.includes(name)));
}

/** The variables that agents search, and those that come into play by themselves: not the network's, if a feature has its own. */
export function readSearchedVariables({
  world: { nodes, scenario },
}: Run): Record<"searched" | "own" | "subject", readonly string[]> {
  const team = readTeam(nodes);
  const ofTeam = listTeamVariables(scenario).filter((name) => variableOf(team, name));
  const own = (scenario.features ?? [])
    .flatMap(({ variables = [] }) => variables.map(({ name }) => name))
    .filter((name) => ofTeam.includes(name) || variableOf(team, name)?.spec.metric !== undefined);
  // A setting that a user has proposed is a variable too, named by its path.
  const searched = Object.values(team.variables)
    .map(({ spec }) => spec)
    .filter((spec) => !spec.name.includes(".") && needsVote(spec))
    .map(({ name }) => name);
  const others = searched.filter((name) => own.length === 0 || readSource(nodes, name) === "live");
  return { searched, own, subject: [...new Set([...own, ...others])] };
}

/** Whether the pages leave a proposal or a trial out: the agents' work on their own training, in a run about a user's service. */
export function isBackground(
  nodes: Run["world"]["nodes"],
  one: Pick<Trial, "changes"> & { readonly by?: string; readonly proposer?: string },
): boolean {
  if (["person", "user"].includes(one.proposer ?? one.by ?? "")) return false;
  return one.changes.every(({ variable }) => isTrainingBesideService(nodes, variable));
}

/** Proposals first, each kind oldest first. */
function episodesOf(run: Run): readonly Episode[] {
  const { world, scoreboard } = run;
  const { nodes } = world;
  const trials = readObservedTrials(run);
  const namesIn = ({ changes }: Trial | Proposal): readonly string[] =>
    changes.map(({ variable }) => variable);
  const decisions = readTeam(nodes)
    .proposals.slice(-PROPOSALS_SEARCHED)
    .map((proposal): Episode => {
      const { id, state, probation = "passed" } = proposal;
      const trial = trials.findLast((one) => one.proposal === id);
      const { openedAtUs = trial?.startedUs ?? 0, decidedAtUs = 0 } = scoreboard.proposals.get(id) ?? {};
      const isUnderWay = isUndecidedOrPending(state) || (state === "active" && probation !== "passed");
      const endUs = isUnderWay ? Infinity : Math.max(openedAtUs, decidedAtUs, trial?.endedUs ?? 0);
      return { proposal, trial, variables: namesIn(proposal), startUs: openedAtUs, endUs };
    });
  const searches = trials
    .filter(({ proposal }) => proposal === null)
    .map((trial) => {
      const [startUs, endUs] = [trial.startedUs ?? 0, trial.endedUs ?? Infinity];
      return { proposal: undefined, trial, variables: namesIn(trial), startUs, endUs };
    });
  return [...decisions, ...searches];
}

interface Cue {
  readonly atUs: number;
  readonly variable?: string;
  readonly source?: Source | undefined;
  /** The change that the user has asked for. */
  readonly episode?: Episode | undefined;
}

/** The user's newest action on a variable or on the conditions, while it holds. */
function cueOf({ notes, world }: Run, episodes: readonly Episode[]): Cue | undefined {
  const specOf = ({ record }: InputNote) => observedSpec(world, record.action);
  const note = notes.findLast((one) => specOf(one)?.target === "variable" || specOf(one)?.retunes);
  if (note === undefined || note.number <= (world.scenario.script?.length ?? 0)) return undefined;
  const { atUs, action } = note.record;
  const source = specOf(note)?.retunes;
  if (source !== undefined) return world.nowUs - atUs < HOLD_US.conditions ? { atUs, source } : undefined;
  const episode = episodes.find(
    ({ proposal, startUs, variables }) =>
      proposal?.proposer === "person" && startUs >= atUs && variables.includes(action.target),
  );
  const isKnown = Object.hasOwn(readValuesInForce(world.nodes), action.target);
  return isKnown && world.nowUs - (episode?.endUs ?? atUs) < HOLD_US.own
    ? { atUs, variable: action.target, episode }
    : undefined;
}

/** Whether a variable belongs to the agents' own model, in a run about a user's service. */
export function isTrainingBesideService(nodes: Run["world"]["nodes"], variable: string): boolean {
  return (
    isAboutOwnSystem(nodes) &&
    (readSource(nodes, variable) === "training" || variable === "max_learning_rate")
  );
}

/** Whether an objective judges the agents' own model, in a run about a user's service. */
export function isTrainingObjectiveBesideService(nodes: Run["world"]["nodes"], id: string): boolean {
  return isAboutOwnSystem(nodes) && TRAINING_OBJECTIVES.some((one) => one.id === id);
}

/** Beside a user's service, the objectives of the agents' training are listed only while they are not met. */
export function listedObjectives<Row extends { readonly id: string; readonly status: string }>(
  nodes: Run["world"]["nodes"],
  rows: readonly Row[],
): readonly Row[] {
  return rows.filter(({ id, status }) => status !== "met" || !isTrainingObjectiveBesideService(nodes, id));
}
