/** Shows the Labs screen in front of the run, or else the bar above a lab's run. Both are fetched on first use. */

import type { ReactNode } from "react";
import { loadLabRunBar, loadLabsScreen } from "../../catalog/course/screens.ts";
import { isLabRun } from "../../host/user-code.ts";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { uiStore, useRun, useUi } from "../state/hooks.ts";

const LabsScreen = lazyComponent(async () => (await loadLabsScreen()).LabsScreen, {
  subject: "The labs",
  place: "screen",
  close: () => uiStore.setState({ labs: null }),
});

/** Without it, the ordinary headline stays. */
const LabRunBar = lazyComponent(async () => (await loadLabRunBar()).LabRunBar);

export function LabsSlot(): ReactNode {
  const isOpen = useUi((state) => state.labs !== null);
  const isLab = useRun((run) => isLabRun(run.parameters));
  return isOpen ? <LabsScreen /> : isLab && <LabRunBar />;
}
