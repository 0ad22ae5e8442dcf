/** Runs the platform through a crash, and records its frames. */

import { readClusterPicture } from "../../../analysis/cluster/read-picture.ts";
import type { JobHost } from "../../../analysis/experiments/feature-job.ts";
import { runOptionsOf } from "../../../analysis/experiments/open-order.ts";
import { Run } from "../../../analysis/run/run.ts";
import { assert, ensure } from "../../../engine/base/index.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import { memberNodes, readCensus } from "../../../platform/cluster/index.ts";
import { readLeader } from "../../../platform/foundation/consensus/index.ts";
import { HEALTH_MONITOR } from "../../../platform/foundation/health/index.ts";
import { FRAME_US, type Frame, type Recording, type RecordingJob } from "./recording.ts";

type Host = Pick<JobHost, "scenario" | "resources">;

export function record(job: RecordingJob, host: Host): Recording {
  const victim = victimOf(job, host);
  const crash: InputRecord = { atUs: job.crashUs, action: { kind: "crash_node", target: victim } };
  const run = openRun({ ...job, inputs: [...job.inputs, crash] }, host);
  const { nodes } = run.world;
  assert(
    nodes.some(({ name }) => name === victim),
    `there is no node ${victim}`,
  );
  const drills: Recording["drills"][number][] = [];
  const restarts: Recording["restarts"][number][] = [];
  let tasks = 0;
  run.onDomainEvent = ({ name, atUs, data }) => {
    if (name === "agent.task_finished") tasks++;
    if (name === "registry.drill_finished") drills.push({ atUs, isReproduced: data.isReproduced });
    if (name === "otp.child_restarted") restarts.push({ atUs, id: data.id as string });
  };
  const frames: Frame[] = [];
  const calls: ReadonlyMap<string, unknown>[] = [];
  for (let atUs = job.fromUs; atUs <= job.untilUs; atUs += FRAME_US) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    const picture = readClusterPicture(run);
    const waits = new Map(picture.agents.map(({ name, node }) => [name, callOf(nodes[node], name)]));
    const earlier = calls.at(-2);
    calls.push(waits);
    frames.push({
      picture,
      processes: readCensus(nodes).processes,
      tasks,
      blocked: [...waits].flatMap(([name, call]) =>
        call !== undefined && earlier?.get(name) === call ? name : [],
      ),
      unmonitored: memberNodes(nodes).flatMap(({ up, name, names }) =>
        up && !names.has(HEALTH_MONITOR) ? name : [],
      ),
    });
  }
  return { stage: job.stage, victim, frames, drills, restarts };
}

/** Without checkers: an early stage breaks invariants on purpose, and they cost time. */
function openRun({ seed, parameters, stage, inputs }: RecordingJob, host: Host): Run {
  const scenario = ensure(host.scenario, "a recording needs a scenario");
  const order = { scenario: scenario.id, seed, parameters: { ...parameters, stage }, defects: [] };
  const options = runOptionsOf(scenario, order, host.resources);
  assert(options.ok, options.ok ? "" : options.error);
  return new Run({ ...options.value, inputs, checks: false, isLean: true });
}

/** While there is no leader, the first node. */
function victimOf(job: RecordingJob, host: Host): string {
  if (typeof job.victim === "string") return job.victim;
  const run = openRun({ ...job, stage: job.victim.leaderAtStage }, host);
  run.advance(job.crashUs - 1, Number.POSITIVE_INFINITY);
  const { nodes } = run.world;
  return (nodes[readLeader(nodes)?.node ?? 0] as Node).name;
}

/** The reference of the call that the process waits for. */
function callOf(node: Node | undefined, name: string): unknown {
  const pid = node?.up === true ? node.names.get(name) : undefined;
  return pid && node?.find(pid)?.frame?.waiting?.ref;
}
