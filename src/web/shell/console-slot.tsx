/** Shows the console, which is fetched when it is first opened. */

import type { ReactNode } from "react";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { uiStore, useUi } from "../state/hooks.ts";
import { toggleConsole } from "../state/ui-store.ts";

const ConsolePanel = lazyComponent(async () => (await import("../console/console-panel.tsx")).ConsolePanel, {
  subject: "The console",
  place: "floating",
  close: () => toggleConsole(uiStore),
});

export function ConsoleSlot(): ReactNode {
  return useUi((state) => state.consoleOpen) ? <ConsolePanel /> : null;
}
