/** A pool's worker without a thread or messages. */

import type { RemoteWorker } from "#worker/remote-worker.ts";

export interface FakeCall<Job> {
  readonly job: Job;
  readonly resolve: (outcome: unknown) => void;
  readonly report: (progress: unknown) => void;
  /** Ends the worker as a crash would. */
  readonly die: (cause: string) => void;
}

/** `onCall` answers when it likes. As with a real worker, nothing arrives after `end`. */
export function fakeWorker<Job>(
  onCall: (call: FakeCall<Job>) => void,
  onEnd: () => void,
): RemoteWorker<never, never> {
  let [isEnded, hasDied] = [false, false];
  const run = (job: Job, onProgress?: (progress: never) => void) =>
    new Promise((resolve, reject) =>
      onCall({
        job,
        resolve: (outcome) => isEnded || resolve(outcome),
        report: (progress) => isEnded || onProgress?.(progress as never),
        die(cause) {
          hasDied = true;
          reject(new Error(cause));
        },
      }),
    );
  return {
    call: (request, onProgress) => request({ run: (job: Job) => run(job, onProgress) } as never),
    hasDied: () => hasDied,
    end() {
      isEnded = true;
      onEnd();
    },
  };
}
