/** Creates the host that runs experiments in Node. It is the browser's host, with Node's files and clock. */

import { createExperimentHost, type ExperimentHost, type Progress } from "#worker/experiment-host.ts";
import { readResource } from "#worker/node/resources.ts";

export function createNodeHost(report: (progress: Progress) => void): ExperimentHost {
  return createExperimentHost({
    report,
    loadResource: (name) => Promise.resolve(readResource(name)),
    nowMs: () => performance.now(),
  });
}
