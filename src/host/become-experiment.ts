/** Turns a worker into a pool worker, which computes experiment requests one at a time. */

import { type ExperimentCall, serveExperiments } from "./experiment-host.ts";
import { loadResource } from "./resources.ts";

export function begin(): void {
  const serve = serveExperiments({
    post: (answer) => self.postMessage(answer),
    loadResource,
    nowMs: () => performance.now(),
  });
  self.onmessage = ({ data }: MessageEvent<ExperimentCall>) => void serve(data);
}
