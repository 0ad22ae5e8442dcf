/** A benchmark isolate in a browser: a dedicated worker. It gets its CPU time from the server and its heap size from the page. */

import type { Weighing } from "#cli/browser/browser-page.ts";
import type { Task } from "./engine.ts";
import { carryOut } from "./isolate.ts";
import type { Host } from "./measure.ts";

/** A browser isolate takes the same tasks as any other. */
export type WorkerTask = Task;

const collect = (globalThis as { gc?: () => void }).gc;
let onWeight: ((bytes: number | null) => void) | undefined;

const host: Host = {
  nowMs: () => performance.now(),
  // A synchronous request, allowed in workers, so that nothing else runs between the reading and the work.
  cpuMs() {
    const request = new XMLHttpRequest();
    request.open("GET", "/cpu", false);
    request.send();
    return (JSON.parse(request.responseText) as number | null) ?? undefined;
  },
  async heapBytes() {
    collect?.();
    const bytes = await new Promise<number | null>((resolve) => {
      onWeight = resolve;
      self.postMessage({ kind: "weigh", bytes: null } satisfies Weighing);
    });
    return bytes ?? undefined;
  },
};

self.onmessage = ({ data }: MessageEvent<WorkerTask | Weighing>) => {
  if (data.kind === "weigh") onWeight?.(data.bytes);
  else void carryOut(data, host).then((answer) => self.postMessage(answer));
};
