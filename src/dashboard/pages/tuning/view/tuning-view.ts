/** The Tuning page: one variable over time, the conditions around it, and the evidence of one decision. */

import { readLosses, readLossSeconds } from "#analysis/cluster/losses.ts";
import { readSurge } from "#analysis/cluster/surge.ts";
import { joinFaults, listRecent } from "#analysis/faults/fault.ts";
import { variableNames, variableWords } from "#analysis/narration/variable-wording.ts";
import { observedSpec, roleOf } from "#analysis/run/action-role.ts";
import { isScripted } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { isTrainingBesideService, readSearchedVariables } from "#analysis/trials/in-play.ts";
import { readSearch } from "#analysis/trials/read-search.ts";
import { findIntervention, listInterveningEntries } from "#analysis/variants/intervention.ts";
import { SECOND_US } from "#beam/base/index.ts";
import {
  listServiceObjectives,
  listTeamVariables,
  ownTeamOf,
  type PlatformParameters,
  readClientFigures,
  readDecisionFact,
  readFeatureVariable,
  readGoalLevels,
  readProposals,
  readTeam,
  readTrialsOf,
  readTuning,
  readVariablesInForce,
} from "#mabeam/platform/index.ts";
import { findProposal, variableOf } from "#mabeam/variables/index.ts";
import { type LiveView, textParam, type ViewParams } from "#worker/live-view.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import { readOffers } from "../../shared/view/offers.ts";
import { createSearchReading, type SearchReading } from "../../shared/view/search-reading.ts";
import { readSearchStatus } from "../../shared/view/search-status.ts";
import type { Condition, DecisionEvidence, TuningData, Variable } from "./assigns.ts";
import { readLiveTrials, readPath } from "./path.ts";
import { describeReason, describeReasonWithoutTrial } from "./reason.ts";

/** The present is rounded down to this, so that a playing run sends no more differences than it has to. */
const AXIS_STEP_US = 100_000;
const FAULTS_MAX = 40;

/**
 * Parameters: `variable`; `decision`, the id of the step whose evidence is shown; and `suggest`, as `createSearchReading` reads it.
 * The page itself reads `fixed`, the visitor's value.
 */
export function createTuningView(): LiveView<"tuning"> {
  const readSearchOf = createSearchReading();
  return {
    name: "tuning",
    render: (run, _driving, params) => ({
      data: hasPlatform(run) ? readTuningData(run, params, readSearchOf) : null,
    }),
  };
}

/** The variable that the page opens on. It stays the same throughout a run, because other runs are computed for it. */
function findLeadingVariable(run: Run, variables: readonly Variable[]): Variable | undefined {
  const { subject } = readSearchedVariables(run);
  const names = [readClientFigures(run.world.nodes)?.tradeOff?.variable, ...subject];
  return names.flatMap((name) => variables.filter((one) => one.name === name))[0] ?? variables[0];
}

/** The faults. A change of the traffic is left out where the run measures the traffic itself. */
function readConditions({ faults, world }: Run, hasTraffic: boolean): readonly Condition[] {
  const drawn = faults.filter(({ action }) => !hasTraffic || observedSpec(world, action)?.retunes !== "live");
  return joinFaults(listRecent(drawn, FAULTS_MAX)).map(({ label, fromUs, toUs }) => ({
    text: label,
    fromS: fromUs / SECOND_US,
    toS: toUs && toUs / SECOND_US,
  }));
}

function findLastChangeS({ notes, world }: Run): number | null {
  const change = notes.findLast((note) => {
    const { action } = note.record;
    const isChange = roleOf(world, action) === "fault" || observedSpec(world, action)?.retunes === "live";
    return isChange && !isScripted(world, note);
  });
  return change ? change.record.atUs / SECOND_US : null;
}

function listAlsoTuned({ world: { nodes, scenario } }: Run, name: string): readonly string[] {
  const tried = readTuning(nodes).trials.flatMap(({ source, changes }) => (source === "live" ? changes : []));
  const others = new Set(tried.flatMap(({ variable }) => (variable === name ? [] : variable)));
  return [...others].map(variableNames(scenario).subject);
}

function readTuningData(
  run: Run,
  params: ViewParams,
  readSearchOf: ReturnType<typeof createSearchReading>,
): TuningData | null {
  const { nodes, scenario, nowUs, parameters } = run.world;
  const declared = readVariablesInForce(nodes)
    .filter(({ name }) => !isTrainingBesideService(nodes, name))
    .map(({ name, spec, value, isLive }) => ({
      ...variableWords(scenario, name),
      spec,
      value,
      ...(isLive && { isLive }),
    }));
  const leading = findLeadingVariable(run, declared);
  const wanted = textParam(params, "variable");
  const reading = readSearchOf(run, { ...params, variable: wanted || leading?.name });
  // The search also offers the settings that have no variable yet, but not the variables that nothing measures.
  const offered = [
    ...new Map([...declared, ...(reading?.variables ?? [])].map((one) => [one.name, one])).values(),
  ];
  // Nothing measures the variable of a user's own team, but it acts on the running service.
  const ofTeam = listTeamVariables(scenario);
  const variables = offered.map((one) =>
    ofTeam.includes(one.name) ? { ...one, isLive: true as const } : one,
  );
  const variable = [wanted, leading?.name].flatMap((name) => variables.filter((one) => one.name === name))[0];
  if (variable === undefined) return null;
  const { name } = variable;
  const { path, approved, trials } = readPath(run, variable);
  const hasTraffic = readLosses(run.world) !== undefined;
  // The traffic has no bearing on a variable that is judged on copies or by a function.
  const seconds = hasTraffic && variable.isLive ? readLossSeconds(run) : [];
  const { traffic, handwriting, slow } = readOffers(run);
  const clients = readClientFigures(nodes);
  const team = ownTeamOf(nodes[0]) ? "own team" : "built-in";
  return {
    ...{ variables, variable, path, approved, trials, seconds },
    liveTrials: readLiveTrials(run),
    spanS: [
      (run.samples[0]?.atUs ?? 0) / SECOND_US,
      (Math.floor(nowUs / AXIS_STEP_US) * AXIS_STEP_US) / SECOND_US,
    ],
    range: readFeatureVariable(nodes, name)?.range,
    isFrozen: variableOf(readTeam(nodes), name)?.isFrozen === true,
    intervention: findIntervention(run),
    interveningEntries: listInterveningEntries(run),
    alsoTuned: listAlsoTuned(run, name),
    tuner: (parameters as PlatformParameters).tuning === "off" ? "off" : team,
    conditions: readConditions(run, hasTraffic),
    goals: readGoalLevels(nodes),
    evidence:
      reading?.search.specs[0].name === name ? readDecision(run, reading, { path, approved }, params) : null,
    suggestion: reading?.suggestion ?? null,
    offers: (variable.isLive ? [traffic, slow] : [handwriting ?? traffic]).filter((offer) => offer !== null),
    hasOwnInputs: run.notes.some((note) => !isScripted(run.world, note)),
    changedS: findLastChangeS(run),
    // A service that has named no requests shows only in its live variables.
    isOwnService: team === "own team" || (clients ? clients.service !== undefined : leading?.isLive === true),
    objectives: listServiceObjectives(nodes).map(({ title }) => title),
    offersRound: clients?.tradeOff !== undefined && readSurge(nodes) !== undefined,
  };
}

/**
 * The selected decision. Without one, it is the user's own request while that is in play, and otherwise the newest choice
 * among several values, or step of the controller or the guard.
 */
function readDecision(
  run: Run,
  { search, status, proposal, inPlay }: SearchReading,
  { path, approved }: Pick<TuningData, "path" | "approved">,
  params: ViewParams,
): DecisionEvidence {
  const { nodes } = run.world;
  const variable = search.specs[0].name;
  const decisions = path.filter((one) => one.proposal !== null);
  const selected = decisions.find(({ id }) => id === String(params["decision"]));
  const proposer = findProposal(readTeam(nodes), proposal ?? "")?.proposer;
  const isUsersRequest =
    status.isObstacle === true ||
    (inPlay.cueUs !== null && inPlay.variable === variable && proposer === "person");
  const leading = decisions.findLast(
    ({ triedCount, cause }) => triedCount > 1 || cause === "controller" || cause === "undo",
  );
  const step = selected ?? (isUsersRequest ? undefined : (leading ?? decisions.at(-1)));
  const pause = selected ? null : (status.pause ?? null);
  const present = { step: null, proposal, search, status, pause, isUsersRequest, reason: null };
  if (step?.proposal == null) return present;
  const [vote] = readProposals(nodes, 1, step.proposal);
  const common = { step: step.id, proposal: step.proposal, pause, isUsersRequest: false };
  const reason = describeReasonWithoutTrial(step, path[path.indexOf(step) - 1], approved, vote);
  if (reason !== undefined) return { ...common, search: null, status, reason };
  const decided = findProposal(readTeam(nodes), step.proposal);
  const focus = decided && { variable, proposal: decided, trial: readTrialsOf(nodes, decided.id).at(-1) };
  const past = focus && readSearch(run, focus);
  if (!focus || !past) return present;
  const fact = readDecisionFact(nodes, step.proposal);
  return {
    ...common,
    search: past,
    status: readSearchStatus(run, focus),
    reason:
      step.cause === "agents" && fact?.trial.source === "live" && vote ? describeReason(fact, vote) : null,
  };
}
