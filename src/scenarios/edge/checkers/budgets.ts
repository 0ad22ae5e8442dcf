/** An agent on a device stays within its three budgets. */

import { isTagged, type Node, type Term } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { MEASURED, readTuning } from "#mabeam/platform/index.ts";
import { isProbation, type Report } from "#mabeam/tuning/model/index.ts";
import { memoryBytesOf, SYNC_SHARE, syncBytesOf } from "../model/budgets.ts";
import { meterOf } from "../model/device.ts";
import { deviceChecker } from "./device-checker.ts";

const source = "Device budgets";
const ROUNDING_MJ = 1e-6;

/** Whether a job of the tuning loop trains two copies of the model, as the trial before a vote does. */
function trainsCopies(nodes: readonly Node[], message: Term): boolean {
  if (!isTagged(message, MEASURED)) return false;
  const trial = readTuning(nodes).trials.find(({ number }) => number === (message[1] as Report).trial);
  return trial?.source === "training" && !isProbation(trial);
}

const memory = deviceChecker(
  {
    id: "edge_memory_budget",
    title: "A device begins no task, vote, trial or job that exceeds its memory.",
    source,
  },
  ({ world, agent, before, device: { budget } }) => {
    const isNew = (result: unknown): boolean =>
      before?.jobs.every((job) => job.result !== result || job.held !== undefined) === true;
    for (const { result, held } of agent.jobs) {
      if (!isNew(result) || held !== undefined) continue;
      const kind =
        result.kind === "tuning" && trainsCopies(world.nodes, result.message) ? "trial" : result.kind;
      if (kind === "validation" || kind === "turn") continue;
      const changes =
        result.kind === "vote" ? result.proposal.changes : result.kind === "trial" ? [result.candidate] : [];
      const bytes = memoryBytesOf(
        agent,
        kind === "task" || kind === "role" || kind === "tuning" ? "task" : "comparison",
        changes,
      );
      if (bytes > budget.memoryBytes)
        return {
          problem: `began a ${kind === "role" || kind === "tuning" ? "job" : kind} that needs ${bytes} of its ${budget.memoryBytes} bytes`,
        };
    }
    return {};
  },
);

const battery = deviceChecker(
  { id: "edge_battery_budget", title: "A device's battery stays between empty and full.", source },
  ({ agent, device: { budget } }) => {
    const { batteryMj } = meterOf(agent);
    const isValid = batteryMj >= -ROUNDING_MJ && batteryMj <= budget.batteryMj;
    return isValid
      ? {}
      : { problem: `has ${batteryMj.toFixed(1)} mJ in a battery of ${budget.batteryMj} mJ` };
  },
);

const bandwidth = deviceChecker(
  {
    id: "edge_bandwidth_budget",
    title: "A device's model syncs use at most a quarter of its bandwidth.",
    source,
  },
  ({ agent, device: { budget, syncBytes, lastSyncBytes, sentUs, startedUs } }) => {
    const seconds = Math.max(0, sentUs - startedUs) / 1_000_000;
    const allowed = Math.ceil(
      (lastSyncBytes ?? syncBytesOf(agent)) + SYNC_SHARE * budget.bytesPerSecond * seconds,
    );
    return syncBytes <= allowed
      ? {}
      : { problem: `synced ${syncBytes} bytes in ${seconds} s; its share is ${allowed}` };
  },
);

export const BUDGET_CHECKERS: readonly Checker[] = [memory, battery, bandwidth];
