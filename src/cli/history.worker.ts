/** A browser worker that checks a history and reports how long that took. */

import { judgeHistory } from "#analysis/linearizability/judge.ts";

export type JudgeOrder = Parameters<typeof judgeHistory>;

export interface Judged {
  readonly verdict: ReturnType<typeof judgeHistory>;
  readonly browserMs?: number;
}

self.onmessage = ({ data }: MessageEvent<readonly JudgeOrder[]>) => {
  const answers = data.map((order): Judged => {
    const startedMs = performance.now();
    return { verdict: judgeHistory(...order), browserMs: Math.round(performance.now() - startedMs) };
  });
  self.postMessage({ answers });
};
