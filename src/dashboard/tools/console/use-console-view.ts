/** Mounts the console's view for as long as it is shown. */
import { useEffect } from "react";
import { useStore } from "zustand";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import { runStore, useRun, useRunState } from "../../state/hooks.ts";
import { dropView } from "../../state/run-store.ts";
import { useSession } from "../../state/session-context.tsx";
import { consoleStore } from "./console-store.ts";

export function useConsoleView(examples: boolean, isShown = true): ConsoleAssigns | undefined {
  const { console: worker } = useSession();
  const node = useStore(consoleStore, (state) => state.node);
  const isLive = useRun(() => isShown);
  useEffect(() => {
    if (isLive) void worker.mount({ view: "console", params: { node, examples } });
  }, [worker, isLive, node, examples]);
  useEffect(() => {
    if (!isShown) return undefined;
    return () => {
      void worker.unmount("console");
      dropView(runStore, "console");
    };
  }, [worker, isShown]);
  return useRunState((state) => (isShown ? state.assigns.console : undefined));
}
