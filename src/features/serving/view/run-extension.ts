/** The clients' side of an incident, for every page: what they get. */

import type { Run } from "../../../analysis/run/run.ts";
import { tryReading } from "../../../engine/world/console-errors.ts";
import type { RequestFacts } from "../../../host/assigns/incident.ts";
import type { ViewExtension } from "../../../host/live-view.ts";
import type { ServingParameters } from "../feature.ts";
import { readRequestFigures } from "../request-figures.ts";

export function createRunExtension(): ViewExtension<"run"> {
  return (run) => {
    const requests = tryReading(run.world, () => readRequestFacts(run));
    return requests ? { requests } : {};
  };
}

function readRequestFacts(run: Run): RequestFacts {
  const { succeeded, failed, p95Ms, queues } = readRequestFigures(run.world);
  const objectiveMs = Number((run.world.parameters as ServingParameters).latencyObjectiveMs);
  return { succeeded, failed, p95Ms, queues, objectiveMs };
}
