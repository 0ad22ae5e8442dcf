/** Creates the host that runs experiments in Node. It is the browser's host, with Node's files and clock. */

import { readResource } from "#api/node/resources.ts";
import { createExperimentHost, type ExperimentHost, type Progress } from "#worker/experiment-host.ts";

export function createNodeHost(report: (progress: Progress) => void): ExperimentHost {
  return createExperimentHost({
    report,
    loadResource: (name) => Promise.resolve(readResource(name)),
    nowMs: () => performance.now(),
  });
}
