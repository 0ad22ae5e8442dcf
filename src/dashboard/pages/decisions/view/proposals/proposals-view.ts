/** The newest proposals, one of them in full, and what is needed to repeat the run. */

import { shortValue } from "#analysis/incident/words.ts";
import {
  describeRange,
  labelVariable,
  settingText,
  variableWords,
} from "#analysis/narration/variable-wording.ts";
import { decidingRule } from "#analysis/narration/vote-wording.ts";
import { findYourRequest, isYourProposal } from "#analysis/run/proposers.ts";
import type { Run } from "#analysis/run/run.ts";
import { isBackground, readInPlay } from "#analysis/trials/in-play.ts";
import { readSearch } from "#analysis/trials/read-search.ts";
import { nodeName } from "#beam/base/index.ts";
import { type Node, readObservations } from "#beam/kernel/index.ts";
import { parsePid } from "#beam/world/faults/targets.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { RAFT_LOG, SESSIONS_TRACED, TRACED_MESSAGES_MAX } from "#mabeam/coordination/index.ts";
import {
  costsOf,
  ownTeamOf,
  type PlatformParameters,
  readControl,
  readInterests,
  readLiveStudy,
  readMetric,
  readOutage,
  readProposableSettings,
  readProposals,
  readRangeChange,
  readSessions,
  readTeam,
  readTuning,
  readVariablesInForce,
  readVariableTitle,
  type SessionReading,
} from "#mabeam/platform/index.ts";
import {
  AGENT_BEHAVIOURS,
  COORDINATOR,
  PROTOCOLS,
  readBehaviour,
  readRefinementProgress,
  TALLY_FACTS,
  type TallyFact,
} from "#mabeam/protocols/index.ts";
import type { Proposal } from "#mabeam/variables/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { capitalised } from "../../../shared/view/messages.ts";
import { readActivity, readCure } from "./activity.ts";
import type { CoordinationData, Lane, ProposalRow, ShownLie, ShownProposal, Voter } from "./assigns.ts";
import { clusterRowsOf } from "./cluster-rows.ts";
import { readConflict } from "./conflict.ts";
import { explain } from "./explain.ts";
import { readFindings } from "./findings.ts";
import { readFocus } from "./focus.ts";
import { highlightsOf, successorsIn } from "./highlights.ts";
import { phasesOf } from "./phases.ts";
import { recount } from "./recount.ts";
import { votersOf } from "./voters.ts";

/** For this long the user's own proposal stays in view, although agents make newer ones. */
const HELD_US = 30_000_000;
const TEAM_CHANGES = [
  "add_agent",
  "start_agent",
  "stop_agent",
  "set_agent_behaviour",
  "set_coordinator_behaviour",
];
const NO_SESSION = { messages: [], phases: [], durationUs: null, isDecided: true, fanIn: 0 };
/** A proposal is open this long after its input, at the latest. */
const COMMIT_US = 50_000;
const LANES_MAX = 31;

const OUTCOMES: Readonly<Record<SessionReading["state"], string>> = {
  open: "Running",
  accepted: "Accepted",
  active: "Accepted",
  settled: "Accepted",
  rolled_back: "Rolled back",
  rejected: "Rejected",
  expired: "Timed out",
  withdrawn: "Cancelled",
  stale: "Superseded",
};

/** Parameter `proposal`: the id of the one to show, or "newest". Without it, the user's recent one or else what is happening now. */
export function createProposalsView(): LiveView<"coordination"> {
  return {
    name: "coordination",
    render(run, _driving, params) {
      const data = readCoordination(run, params["proposal"]);
      return { data: data && { ...data, findings: readFindings(run, data) } };
    },
  };
}

function readCoordination(run: Run, wanted: unknown): Omit<CoordinationData, "findings"> | null {
  const { nodes, scenario, inputs, nowUs } = run.world;
  const parameters: PlatformParameters = run.world.parameters;
  const protocol = PROTOCOLS.find((name) => name === parameters.protocol);
  if (protocol === undefined || !scenario.actions?.some(({ kind }) => kind === "cancel_decision"))
    return null;
  const sessions = readSessions(nodes).filter((one) => !isBackground(nodes, one));
  const proposals = readProposals(nodes, SESSIONS_TRACED)
    .filter((one) => !isBackground(nodes, one))
    .map(
      (proposal): SessionReading =>
        sessions.find(({ id }) => id === proposal.id) ?? { ...proposal, ...NO_SESSION },
    );
  const { own, isRecent, unopened } = readOwn(run, proposals);
  const [chosen, cure] = [wanted, readCure(run)].map(
    (id) => proposals.find((one) => one.id === id || one.number === id) ?? readOlder(run, id),
  );
  const focus = readFocus(run, proposals, chosen !== undefined);
  const followed = focus
    ? proposals[0]
    : (cure ??
      followedProposal(run, proposals, wanted === "newest" ? proposals[0] : (sessions[0] ?? proposals[0])));
  const held = wanted !== "newest" && isRecent && !isOvertaken(own, followed) ? own : undefined;
  const shown = chosen ?? held ?? followed;
  const latest = chosen || focus ? null : readActivity(run, shown);
  const activity = held === undefined || latest?.isUrgent || held.byInterest ? latest : null;
  const { roster } = readTeam(nodes);
  const members = roster.filter(({ desired }) => desired !== "retired");
  const electorate = members.map(({ agent, home }) => ({ agent, node: home, incarnation: 0, weight: 1 }));
  return {
    outage: readOutage(run.world),
    hasOwnTeam: ownTeamOf(nodes[0]) !== undefined,
    protocol,
    protocols: PROTOCOLS,
    weightCapPercent: Number(parameters.weightCapPercent),
    hasSafeguards: parameters.protocolSafeguards === true,
    behaviours: AGENT_BEHAVIOURS,
    agents: members.map(({ agent }) => ({ agent, behaviour: readBehaviour(nodes, agent) })),
    joining: inputs.filter(({ atUs, action }) => atUs > nowUs && action.kind === "add_agent").length,
    teamChangesUs: teamChangesIn(run),
    undecided: undecidedIn(run, proposals),
    clusters: clusterRowsOf(parameters, electorate),
    variables: listVariables(run),
    costs: costsOf(sessions),
    metric: readMetric(nodes),
    proposals: [...proposals.map((one) => rowOf(run, one)), ...olderRows(run)],
    contested: readTeam(nodes).proposals.findLast(isContested)?.id ?? null,
    rangeVote:
      readTeam(nodes).proposals.findLast(({ changes: [one] }) => one && readRangeChange(nodes, one))?.id ??
      null,
    highlights: highlightsOf(sessions, Number(parameters.nodes) * Number(parameters.agentsPerNode)),
    shown: shown === undefined ? null : showProposal(run, shown, shown === own),
    activity,
    interests: readInterests(nodes),
    focus,
    conflict: focus
      ? null
      : readConflict(run, shown, activity, {
          isChosen: chosen !== undefined,
          isCure: cure !== undefined && shown?.id === cure.id,
        }),
    unopened: wanted === undefined && isRecent ? unopened : null,
    inputs: portableInputs(run),
  };
}

function listVariables({ world: { nodes, scenario } }: Run): CoordinationData["variables"] {
  return [...readVariablesInForce(nodes), ...readProposableSettings(nodes)].map(({ spec, value }) => {
    const {
      title = readVariableTitle(nodes, spec.name),
      fullTitle,
      isLabel,
    } = variableWords(scenario, spec.name);
    const isControlled = readControl(nodes, spec.name) !== undefined;
    const isLive = readLiveStudy(nodes, spec.name) !== undefined;
    return { spec, value, isControlled, title, fullTitle, isLabel, isLive };
  });
}

function teamChangesIn({ world: { inputs, scenario } }: Run): readonly number[] {
  // The hierarchy's opening vote changes how the team trains, which would void the measurements of another vote.
  const opening = scenario.id === "hierarchical-consensus" ? scenario.script : [];
  return [...inputs.filter(({ action }) => TEAM_CHANGES.includes(action.kind)), ...(opening ?? [])]
    .map(({ atUs }) => atUs)
    .sort((a, b) => a - b);
}

function isContested(proposal: Proposal): boolean {
  return proposal.stakes?.priority === "protocol" && (recount(proposal)?.objections ?? 0) > 0;
}

/** Between interests the page follows the live variables, unless the user has just acted on another. */
function followedProposal(
  run: Run,
  proposals: readonly SessionReading[],
  newest: SessionReading | undefined,
): SessionReading | undefined {
  if (readInterests(run.world.nodes).length < 2) return newest ?? readOlder(run, olderRows(run)[0]?.id);
  const inPlay = readInPlay(run);
  const cued =
    inPlay?.cueUs != null && inPlay.isRecent
      ? proposals.find(({ id }) => id === inPlay.proposal?.id)
      : undefined;
  if (cued !== undefined && (cued.source !== "live" || cued.votes.length === 0)) return cued;
  const { id } =
    readTeam(run.world.nodes).proposals.findLast(
      ({ hasInterests, isForced, changes }) =>
        hasInterests ||
        (isForced && changes.some(({ variable }) => readLiveStudy(run.world.nodes, variable))),
    ) ?? {};
  return proposals.find((one) => one.id === id) ?? readOlder(run, id);
}

/** A later vote on a live variable has made the user's own one history. */
function isOvertaken(own: SessionReading | undefined, newest: SessionReading | undefined): boolean {
  return (
    own?.source === "live" && own.state !== "open" && newest?.source === "live" && newest.number > own.number
  );
}

/** A proposal whose messages are no longer traced. */
function readOlder({ world }: Run, id: unknown): SessionReading | undefined {
  const [proposal] = typeof id === "string" ? readProposals(world.nodes, 1, id) : [];
  return proposal && { ...proposal, ...NO_SESSION };
}

function olderRows(run: Run): readonly ProposalRow[] {
  return readTeam(run.world.nodes)
    .proposals.slice(0, -SESSIONS_TRACED)
    .filter((one) => !isBackground(run.world.nodes, one))
    .map((one) => ({
      ...rowOf(run, { ...one, ...NO_SESSION, votes: one.electorate, isOnProbation: false }),
      messages: null,
    }))
    .toReversed();
}

function undecidedIn({ world }: Run, proposals: readonly SessionReading[]): CoordinationData["undecided"] {
  const open = proposals.flatMap(({ state, changes }) =>
    state === "open" || state === "accepted" ? changes : [],
  );
  const coming = world.inputs.filter(
    ({ atUs, action }) => action.kind === "propose" && atUs > world.nowUs - COMMIT_US,
  );
  return [
    ...open.map(({ variable }) => ({ variable, fromUs: 0 })),
    ...coming.map(({ atUs, action }) => ({ variable: action.target, fromUs: atUs })),
  ];
}

interface OwnProposal extends Pick<CoordinationData, "unopened"> {
  readonly own: SessionReading | undefined;
  readonly isRecent: boolean;
}

/** What has become of the user's newest proposal. */
function readOwn(run: Run, proposals: readonly SessionReading[]): OwnProposal {
  const { input, opened: own } = findYourRequest(run, proposals) ?? {};
  if (input === undefined) return { own: undefined, isRecent: false, unopened: null };
  const isRecent = run.world.nowUs - input.atUs < HELD_US;
  if ("reason" in input) return { own: undefined, isRecent, unopened: { refusal: input.reason } };
  return {
    own,
    isRecent,
    unopened: own === undefined && input.status === "pending" ? { refusal: null } : null,
  };
}

type Listed = Pick<
  SessionReading,
  "id" | "number" | "changes" | "state" | "isOnProbation" | "durationUs" | "messages" | "isInForce"
> & { readonly votes: readonly unknown[] };

function outcomeText({ state, votes, isOnProbation }: Listed): string {
  if (isOnProbation) return "On probation";
  return votes.length === 0 && state !== "rolled_back" ? "No vote" : OUTCOMES[state];
}

function titleOf({ world }: Run, name: string): string {
  return labelVariable(variableWords(world.scenario, name));
}

/** A proposal that needs no trial, as an imperative sentence. Undefined for any other. */
function describeWithoutTrial({ world }: Run, { changes: [change], isInForce }: Listed): string | undefined {
  if (change === undefined) return undefined;
  const range = readRangeChange(world.nodes, change);
  const words = variableWords(world.scenario, range?.variable ?? change.variable);
  if (range !== undefined) return capitalised(describeRange(words, range));
  return isInForce && `Keep ${settingText(words, `${change.value}`)}, which the controller has set`;
}

function rowOf(run: Run, proposal: Listed): ProposalRow {
  const { id, number, changes, durationUs, messages } = proposal;
  const isUndone = readTuning(run.world.nodes).rollbacks.some((one) => one.proposal === number);
  const texts = changes.map(
    ({ variable, baseValue, value }) =>
      `${titleOf(run, variable)} ${shortValue(`${baseValue}`)} → ${shortValue(`${value}`)}`,
  );
  return {
    id,
    number,
    variable: changes[0]?.variable ?? "",
    change: describeWithoutTrial(run, proposal) ?? texts.join(", "),
    outcome: isUndone ? OUTCOMES.rolled_back : outcomeText(proposal),
    durationUs,
    messages: messages.length,
  };
}

function showProposal(run: Run, proposal: SessionReading, isOwn: boolean): ShownProposal {
  const { nodes, parameters } = run.world;
  const { id, state, changes, result, needed, against, metric, messages, withoutVote } = proposal;
  const { source, probation, isOnProbation, byInterest, undoneBy } = proposal;
  const needsNoTrial = proposal.range !== undefined || proposal.isInForce === true;
  const lie = readLie(nodes, proposal.number);
  const voters = withRealBallots(votersOf(run, proposal), lie);
  const lanes = lanesOf(proposal, voters);
  const logged = readTeam(nodes).proposals.find((one) => one.id === id);
  const electorate = logged?.electorate ?? [];
  const isUnmeasured = ownTeamOf(nodes[0]) !== undefined && source === undefined;
  const search =
    logged && !isUnmeasured && !needsNoTrial
      ? readSearch(run, { variable: changes[0]?.variable ?? "", proposal: logged, trial: undefined })
      : null;
  return {
    ...rowOf(run, proposal),
    by: proposal.by === "user" && !isYourProposal(run, id) ? "script" : proposal.by,
    ...{ isOwn, state, changes, result, needed, for: proposal.for, against, voters, withoutVote, lie },
    ...(source && { source }),
    ...(probation && { probation }),
    ...(byInterest && { byInterest }),
    ...(undoneBy && { undoneBy }),
    needsNoTrial,
    reasons:
      isUnmeasured && voters.length > 0
        ? Object.fromEntries(proposal.votes.map(({ agent, reason }) => [agent, reason]))
        : null,
    isOnProbation,
    decidedUs: proposal.decidedUs,
    fanIn: proposal.fanIn,
    refinement:
      (state === "open" &&
        source !== "live" &&
        !needsNoTrial &&
        readRefinementProgress(nodes, proposal.number)) ||
      null,
    recount:
      logged && !needsNoTrial && decidingRule(byInterest, state) === undefined ? recount(logged) : null,
    metricName: (source === "live" ? search?.quantity.name : undefined) ?? metric?.name ?? "validation loss",
    clusters: clusterRowsOf(parameters, electorate, proposal),
    lanes: lanes.slice(0, LANES_MAX),
    hiddenLanes: Math.max(0, lanes.length - LANES_MAX),
    arrows: messages.length > TRACED_MESSAGES_MAX ? null : messages,
    phases: phasesOf(proposal),
    explanation: explain(proposal),
    search,
  };
}

/** Pids depend on the protocol, so a fault on a registered process names it instead. */
function portableInputs({ world, notes }: Run): readonly InputRecord[] {
  return world.givenInputs().map((input) => {
    const { target } = input.action;
    const node = parsePid(target)?.node;
    const name = notes.find(({ pid }) => pid === target)?.processLabel;
    if (node === undefined || name === undefined || !world.nodes.some(({ names }) => names.has(name)))
      return input;
    return { ...input, action: { ...input.action, target: `${nodeName(node)}:${name}` } };
  });
}

// What a lying PBFT coordinator has claimed about a proposal, and who has refused it.

function readLie(nodes: readonly Node[], proposalNumber: number): ShownLie | null {
  const facts = readObservations<TallyFact>(nodes, TALLY_FACTS, proposalNumber);
  const told = facts.findLast((fact) => "lie" in fact);
  if (told === undefined) return null;
  const refusals = facts.filter((fact) => "refuser" in fact);
  const refusers = [...new Set(refusals.map(({ refuser }) => refuser))];
  const isReplaced = facts.some((fact) => "replacedUs" in fact);
  return { ...told, isReplaced, refusers, reason: refusals.at(-1)?.reason ?? null };
}

/** The Raft log holds false ballots if the lie has worked, and none while it is being refused. */
function withRealBallots(voters: readonly Voter[], lie: ShownLie | null): readonly Voter[] {
  if (lie === null) return voters;
  return voters.map((voter) => {
    const decision = lie.real.find(({ agent }) => agent === voter.agent)?.decision ?? null;
    const isMisreported = voter.stage === "counted" && voter.decision === "accept" && decision !== "accept";
    return decision === null && !isMisreported
      ? voter
      : { ...voter, stage: "counted", decision, isMisreported };
  });
}

// The lanes of a proposal's message sequence.

const ROLE_OF_RECEIVER: Readonly<Record<string, string>> = { delegate: "representative" };
const ROLE_OF_SENDER: Readonly<Record<string, string>> = { "pre-prepare": "primary", "new-view": "primary" };

function lanesOf({ protocol, messages }: SessionReading, voters: readonly Voter[]): readonly Lane[] {
  const roles = new Map<string, string>();
  for (const { from, to, kind } of messages) {
    const [sender, receiver] = [ROLE_OF_SENDER[kind], ROLE_OF_RECEIVER[kind]];
    if (sender !== undefined) roles.set(from, sender);
    if (receiver !== undefined) roles.set(to, receiver);
  }
  for (const agent of successorsIn(messages)) roles.set(agent, "new representative");
  const agents = voters.map(({ agent, fault }): Lane => {
    const note = [roles.get(agent), fault].filter(Boolean).join(", ") || undefined;
    return { id: agent, label: agent, note, tone: fault === null ? undefined : "warning" };
  });
  const hub =
    protocol === "majority" ? { id: RAFT_LOG, label: "Raft log" } : { id: COORDINATOR, label: "Coordinator" };
  return [{ ...hub, note: undefined, tone: undefined }, ...agents];
}
