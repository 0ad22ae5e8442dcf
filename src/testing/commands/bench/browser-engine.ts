/** A browser as an engine: its worker is the isolate. */

import type { BrowserName } from "#cli/browser/browser-command.ts";
import { type BrowserSession, browserSession } from "#cli/browser/browser-session.ts";
import type { WorkerTask } from "./bench.worker.ts";
import { type Answer, type Engine, sampleOf } from "./engine.ts";
import { processorTimeMs } from "./processor-time.ts";

export { titleOf } from "#cli/browser/browser-session.ts";

/** Searches for the browser's executable, unless CHROMIUM_PATH, FIREFOX_PATH or WEBKIT_PATH gives it. */
export function browserEngine(name: BrowserName): Engine {
  const session: BrowserSession<WorkerTask, Answer> = browserSession({
    name,
    worker: "src/testing/commands/bench/bench.worker.ts",
    served: (pid) => ({ cpuMs: () => processorTimeMs(pid(), isContent) }),
  });
  return {
    name,
    title: session.title,
    openIsolate: session.openWorker,
    async warmUp() {
      const answer = await session.ask({ kind: "warm_up" });
      if ("error" in answer) throw new Error(answer.error);
    },
    measure: async (order) => sampleOf(await session.ask({ kind: "measure", order }), order),
    close: session.close,
  };
}

/** Recognises, by command line, the browser processes that run pages and their workers. */
function isContent(commandLine: string): boolean {
  return /--type=renderer|-contentproc|WebKitWebProcess/.test(commandLine);
}
