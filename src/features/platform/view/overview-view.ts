/** The overview: headline figures, the cluster with its agents, variables with a proposal, events and predictions. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { type LiveView, textParam, type ViewParams } from "../../../host/live-view.ts";
import { createStageView } from "../../../host/views/stage-view.ts";
import {
  type AgentReading,
  type ClusterStatus,
  extraNodeOf,
  type ProposalReading,
  proposerName,
  readAgents,
  readAlertHistory,
  readDecisionTimesUs,
  readEventTotals,
  readMetric,
  readPlacement,
  readProposals,
  readStage,
  readStatus,
  readStoredEvents,
  readTeam,
  readVariableValues,
  takePlatformSample,
} from "../../../platform/cluster/index.ts";
import { readLeader } from "../../../platform/foundation/consensus/index.ts";
import type { AgentFigure, ClusterNode, Figures, OverviewData, StoredEventRow } from "./assigns.ts";
import { readHistory } from "./history.ts";
import { messageClassOf } from "./message-class.ts";
import { createPacedReading } from "./paced-reading.ts";
import { healthFigure, predictionsOf, storedEventRow } from "./rows.ts";

const OPTIMISED = ["learning_rate", "momentum", "batch_size"];

/** A vote is over in a fraction of a second, so its result stays on the agents for a while; the user's stays longer. */
const VOTES_SHOWN_US = { agent: 3_000_000, user: 15_000_000 };

const PREDICTIONS_SHOWN = 10;
const EVENTS_SHOWN = 4;
const EVENTS_SEARCHED = 100;
const ROUTINE_EVENTS = ["agent.evaluated", "agent.applied", "variables.snapshot"];

/** Parameter `agent`: whose predictions are shown. */
export function createOverviewView(): LiveView<"overview"> {
  const stage = createStageView({ classOf: messageClassOf });
  const read = createPacedReading(readOverview);
  return {
    name: "overview",
    render: (run, driving, params) => ({
      stage: stage.render(run, driving, params),
      data: read(run, driving, params),
    }),
  };
}

function readOverview(run: Run, params: ViewParams): OverviewData {
  const { nodes, nowUs } = run.world;
  const ofFeatures = run.world.scenario.features?.flatMap(({ variables = [] }) => variables) ?? [];
  const shown = [...ofFeatures.map(({ name }) => name), ...OPTIMISED];
  const values = readVariableValues(nodes);
  const agents = readAgents(nodes);
  const health = readStatus(run.world);
  const proposal = shownProposal(nodes, nowUs);
  const { stage = 0, flags = {} } = readStage(nodes) ?? {};
  const flagsOff = Object.values(flags).filter((isOn) => !isOn).length;
  return {
    debt: flagsOff === 0 ? null : { stage, flagsOff },
    figures: figuresOf(run, health),
    history: readHistory(run, OPTIMISED),
    leaderPid: readLeader(nodes)?.process.pid.toString() ?? null,
    nodes: {
      ...extraNodes(run),
      ...clusterNodes(
        agents,
        health,
        proposal !== null && isRecent(proposal, nowUs) ? proposal : null,
        readMetric(nodes),
      ),
    },
    variables: shown.flatMap((wanted) => values.filter(({ name }) => name === wanted)),
    proposal,
    events: notableEvents(run),
    predictions: predictionsOf(nodes, agents, textParam(params, "agent"), PREDICTIONS_SHOWN),
  };
}

function figuresOf({ world: { nodes } }: Run, health: ClusterStatus): Figures {
  const sample = takePlatformSample(nodes);
  const placement = readPlacement(nodes);
  const timesUs = readDecisionTimesUs(nodes).toSorted((a, b) => a - b);
  return {
    metric: readMetric(nodes),
    health: healthFigure(health),
    alertsFiring: readAlertHistory(nodes).filter(({ resolvedAtUs }) => resolvedAtUs === null).length,
    accuracy: sample.accuracy?.mean ?? null,
    baseline: sample.baseline?.mean ?? null,
    running: placement.running,
    agents: placement.agents,
    failed: placement.waiting.length,
    restarts: sample.restarts,
    decisionP99Us: timesUs[Math.ceil(0.99 * timesUs.length) - 1] ?? null,
    proposals: sample.proposals,
    eventsStored: readEventTotals(nodes).stored,
  };
}

function isRecent({ state, by, decidedUs }: ProposalReading, nowUs: number): boolean {
  if (state === "open") return true;
  return decidedUs !== null && nowUs - decidedUs < VOTES_SHOWN_US[by === "user" ? "user" : "agent"];
}

/** The user's while it is recent, so that the agents' own proposals do not push it away; otherwise the newest vote. */
function shownProposal(nodes: readonly Node[], nowUs: number): ProposalReading | null {
  const newestFirst = readTeam(nodes).proposals.toReversed();
  const readAt = (index: number) => (index < 0 ? undefined : readProposals(nodes, index + 1)[index]);
  const own = readAt(newestFirst.slice(0, 10).findIndex(({ proposer }) => proposerName(proposer) === "user"));
  if (own !== undefined && isRecent(own, nowUs)) return own;
  return readAt(newestFirst.findIndex(({ electorate }) => electorate.length > 0)) ?? null;
}

function clusterNodes(
  agents: readonly AgentReading[],
  health: ClusterStatus,
  proposal: ProposalReading | null,
  metric: Figures["metric"],
): Record<string, ClusterNode> {
  const votes = new Map(proposal?.votes.map((vote) => [vote.agent, vote]));
  const figureOf = ({ agent, status, accuracy }: AgentReading): AgentFigure => {
    const { stage, decision = null } = votes.get(agent) ?? {};
    const vote = stage === "evaluating" ? stage : decision;
    return { agent, status, metric, accuracy: accuracy === null ? null : Math.round(100 * accuracy), vote };
  };
  const entries = health.nodes.map((state, index) => {
    const node = `n${index + 1}`;
    const services = state === "up" ? health.services.filter((row) => row.node === node) : [];
    const healthy = services.filter(({ status }) => status === "healthy").length;
    const placed = agents.filter((agent) => agent.node === index).map(figureOf);
    const total = services.length;
    return [node, { services: total === 0 ? null : { healthy, total }, agents: placed }];
  });
  return Object.fromEntries(entries);
}

/** Routine events fill the list only when there are too few others. */
function notableEvents({ world: { nodes, scenario } }: Run): readonly StoredEventRow[] {
  return readStoredEvents(nodes, { order: "descending", limit: EVENTS_SEARCHED })
    .toSorted((a, b) => Number(ROUTINE_EVENTS.includes(a.type)) - Number(ROUTINE_EVENTS.includes(b.type)))
    .slice(0, EVENTS_SHOWN)
    .sort((a, b) => b.atUs - a.atUs)
    .map((event) => storedEventRow(event, scenario.messages));
}

function extraNodes({ world: { nodes, scenario } }: Run): Readonly<Record<string, ClusterNode>> {
  const cards = (scenario.features ?? []).flatMap(({ id, extraNodeTitle, title }) => {
    const node = extraNodeOf(nodes, id);
    return node ? [[node.name, { services: null, agents: [], extraTitle: extraNodeTitle ?? title }]] : [];
  });
  return Object.fromEntries(cards);
}
