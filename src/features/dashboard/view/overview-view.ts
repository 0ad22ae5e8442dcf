/** The overview: headline figures, the cluster with the story of its last fault, variables and predictions. */

import { readClusterPicture } from "../../../analysis/cluster/read-picture.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { type LiveView, textParam, type ViewParams } from "../../../host/live-view.ts";
import {
  type AgentReading,
  type ClusterStatus,
  readAccuracy,
  readAgents,
  readAlertHistory,
  readMetric,
  readPlacement,
  readRestarts,
  readStage,
  readStatus,
} from "../../../platform/cluster/index.ts";
import { readQuorumStatus } from "../../../platform/foundation/consensus/index.ts";
import { readTuningData } from "../story/read-tuning-data.ts";
import { readStory } from "../story/story.ts";
import type { Figures, OverviewData } from "./assigns.ts";
import { readFocus } from "./focus.ts";
import { hasPlatform } from "./has-platform.ts";
import { readHistory } from "./history.ts";
import { readOffers } from "./offers.ts";
import { healthFigure, predictionsOf } from "./rows.ts";
import { createTuningReading, NETWORK_VARIABLES } from "./tuning.ts";

const PREDICTIONS_SHOWN = 10;

/** Parameter `agent`: whose predictions are shown. */
export function createOverviewView(): LiveView<"overview"> {
  const readTuning = createTuningReading();
  return {
    name: "overview",
    render(run, _driving, params) {
      if (!hasPlatform(run)) return { data: null, tuning: null };
      const data = readOverview(run, params);
      return { data, tuning: readTuning(run, params, readFocus(run, data)) };
    },
  };
}

function readOverview(run: Run, params: ViewParams): OverviewData {
  const { nodes } = run.world;
  const agents = readAgents(nodes);
  const health = readStatus(run.world);
  const picture = readClusterPicture(run, health, agents);
  const { stage = 0, flags = {} } = readStage(nodes) ?? {};
  const flagsOff = Object.values(flags).filter((isOn) => !isOn).length;
  return {
    debt: flagsOff === 0 ? null : { stage, flagsOff },
    figures: figuresOf(run, health, agents),
    history: readHistory(run, NETWORK_VARIABLES),
    picture,
    offers: readOffers(run, health, picture),
    story: readStory(run, picture),
    loop: readTuningData(run),
    predictions: predictionsOf(nodes, agents, textParam(params, "agent"), PREDICTIONS_SHOWN),
  };
}

function figuresOf({ world }: Run, health: ClusterStatus, agents: readonly AgentReading[]): Figures {
  const { nodes } = world;
  const { accuracy, baseline } = readAccuracy(nodes);
  const placement = readPlacement(nodes, agents);
  return {
    metric: readMetric(nodes),
    health: healthFigure(health),
    alertsFiring: readAlertHistory(nodes).filter(({ resolvedAtUs }) => resolvedAtUs === null).length,
    accuracy: accuracy?.mean ?? null,
    baseline: baseline?.mean ?? null,
    running: placement.running,
    agents: placement.agents,
    failed: placement.waiting.length,
    restarts: readRestarts(nodes),
    stale: placement.stale,
    quorum: readQuorumStatus(world) ?? null,
  };
}
