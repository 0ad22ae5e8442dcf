/** In a browser: measures the pool with the very workers of the page. */

import { startExperimentWorker } from "#worker/start-experiment-worker.ts";
import { measurePool, type PoolPlan, type PoolSpeed, type Taken } from "./pool-speed.ts";

/** The worker's request and response types. */
export type PoolOrder = PoolPlan;
export type PoolAnswer = PoolSpeed;

function watchClock(): () => Taken {
  const startedMs = performance.now();
  return () => ({ ms: performance.now() - startedMs, cpuMs: null, isCalm: true });
}

self.onmessage = ({ data }: MessageEvent<readonly PoolOrder[]>) => {
  const all = async (): Promise<readonly PoolAnswer[]> => {
    const answers: PoolAnswer[] = [];
    for (const plan of data) answers.push(await measurePool(startExperimentWorker, watchClock, plan));
    return answers;
  };
  all().then(
    (answers) => self.postMessage({ answers }),
    (error: unknown) => self.postMessage({ error: String(error) }),
  );
};
