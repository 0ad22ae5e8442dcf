/** An incident, with the cluster's and the clients' side of it, for every page. It is read in each frame, so it leaves out the services' health. */

import { lacksFailover } from "#analysis/incident/cluster-responses.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { describeRequest } from "#analysis/incident/request-outcome.ts";
import type { Run } from "#analysis/run/run.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import { readQuorumStatus } from "#foundation/consensus/index.ts";
import { readAlertBook } from "#foundation/health/index.ts";
import {
  breachText,
  listPartlyCutOff,
  memberNodes,
  nodeStatesOf,
  readAlertHistory,
  readClientFigures,
  readCurrentGoals,
} from "#mabeam/platform/index.ts";
import type { ClusterFacts, RequestFacts } from "#worker/assigns/incident.ts";
import type { ViewExtension } from "#worker/live-view.ts";
import { toOutcome } from "#worker/views/run-view.ts";
import { hasPlatform } from "./has-platform.ts";

export function createRunExtension(): ViewExtension<"run"> {
  return (run) => {
    const cluster = hasPlatform(run) && tryReading(run.world, () => readClusterFacts(run));
    if (!cluster) return {};
    const requests = tryReading(run.world, () => readRequestFacts(run));
    const [note, request] = [run.notes.at(-1), tryReading(run.world, () => describeRequest(run))];
    return {
      cluster,
      ...(note && request && { outcome: toOutcome(run, note, request) }),
      incident: tryReading(run.world, () => readIncident(run)) ?? null,
      ...(requests && { requests }),
    };
  };
}

function readRequestFacts({ world }: Run): RequestFacts | undefined {
  const clients = readClientFigures(world.nodes);
  if (clients === undefined) return undefined;
  const { succeeded, failed, p95Ms, queues } = clients.readNow(world);
  return {
    succeeded,
    failed,
    p95Ms,
    queues: clients.service?.hasQueue === false ? [] : queues,
    objectiveMs: clients.objectiveMs,
  };
}

function readClusterFacts(run: Run): ClusterFacts {
  const { world } = run;
  const quorum = readQuorumStatus(world);
  const isFiring = memberNodes(world.nodes).some((node) => readAlertBook(node)?.open.length);
  const firing = isFiring ? readAlertHistory(world.nodes).filter((one) => one.resolvedAtUs === null) : [];
  const broken = readCurrentGoals(world.nodes)
    .filter(({ breaches }) => breaches.length > 0)
    .map((goal) => `The ${goal.name} is ${breachText(goal, goal.level)}.`);
  const nodes = world.nowUs === 0 ? [] : nodeStatesOf(world, quorum);
  const partlyCutOff = listPartlyCutOff(world, nodes);
  return {
    ...(partlyCutOff.length > 0 && { partlyCutOff }),
    ...(broken.length > 0 && { broken }),
    ...(lacksFailover(world.nodes) && { lacksFailover: true }),
    nodes,
    hasQuorum:
      quorum?.state !== "lost" && (world.nowUs === 0 || memberNodes(world.nodes).some(({ up }) => up)),
    alerts: [...new Set(firing.map(({ title }) => title))],
  };
}
