/** Shows the console, which is fetched when it is first opened. */
import { lazy, type ReactNode, Suspense } from "react";
import { uiStore, useUi } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";

function load(): Promise<{ default: () => ReactNode }> {
  return import("../console/console-panel.tsx").then(
    ({ ConsolePanel: Panel }) => ({ default: Panel }),
    () => {
      // The console is not precached, so this is expected offline. The next attempt fetches it again.
      uiStore.setState({ consoleOpen: false });
      addNotice(
        uiStore,
        "problem",
        "The console needs the network on first use. Reload when you are online.",
      );
      ConsolePanel = lazy(load);
      return { default: () => null };
    },
  );
}

let ConsolePanel = lazy(load);

export function ConsoleSlot(): ReactNode {
  return useUi((state) => state.consoleOpen) ? (
    <Suspense fallback={null}>
      <ConsolePanel />
    </Suspense>
  ) : null;
}
