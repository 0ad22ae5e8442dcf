/** The overview: headline figures, the cluster with the story of its last fault, variables and predictions. */

import { readClusterPicture } from "../../../analysis/cluster/read-picture.ts";
import { readStory } from "../../../analysis/cluster/story.ts";
import type { Run } from "../../../analysis/run/run.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { type LiveView, textParam, type ViewParams } from "../../../host/live-view.ts";
import {
  type ClusterStatus,
  type ProposalReading,
  proposerName,
  readAgents,
  readAlertHistory,
  readMetric,
  readPlacement,
  readProposals,
  readStage,
  readStatus,
  readTeam,
  readVariableValues,
  takePlatformSample,
} from "../../../platform/cluster/index.ts";
import { readQuorumStatus } from "../../../platform/foundation/consensus/index.ts";
import type { Figures, OverviewData } from "./assigns.ts";
import { readHistory } from "./history.ts";
import { createPacedReading } from "./paced-reading.ts";
import { healthFigure, predictionsOf } from "./rows.ts";

const OPTIMISED = ["learning_rate", "momentum", "batch_size"];

/** A vote is over in a fraction of a second, so its result stays on the agents for a while; the user's stays longer. */
const VOTES_SHOWN_US = { agent: 3_000_000, user: 15_000_000 };

const PREDICTIONS_SHOWN = 10;

/** Parameter `agent`: whose predictions are shown. */
export function createOverviewView(): LiveView<"overview"> {
  const read = createPacedReading(readOverview);
  return {
    name: "overview",
    render: (run, driving, params) => ({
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
  const picture = readClusterPicture(run);
  const { stage = 0, flags = {} } = readStage(nodes) ?? {};
  const flagsOff = Object.values(flags).filter((isOn) => !isOn).length;
  return {
    debt: flagsOff === 0 ? null : { stage, flagsOff },
    figures: figuresOf(run, health),
    history: readHistory(run, OPTIMISED),
    picture,
    story: readStory(run, picture),
    variables: shown.flatMap((wanted) => values.filter(({ name }) => name === wanted)),
    proposal,
    predictions: predictionsOf(nodes, agents, textParam(params, "agent"), PREDICTIONS_SHOWN),
  };
}

function figuresOf({ world }: Run, health: ClusterStatus): Figures {
  const { nodes } = world;
  const sample = takePlatformSample(nodes);
  const placement = readPlacement(nodes);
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
    stale: placement.stale,
    quorum: readQuorumStatus(world) ?? null,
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
