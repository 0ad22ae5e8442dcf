/** Shows the Labs screen in front of the run, or else the bar above a lab's run. Both are fetched on first use. */
import { lazy, type ReactNode, Suspense } from "react";
import { isLabRun } from "../../host/user-code.ts";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";

function load(): Promise<{ default: () => ReactNode }> {
  return import("../../teaching/labs/ui/labs-screen.tsx").then(
    ({ LabsScreen: Screen }) => ({ default: Screen }),
    () => {
      uiStore.setState({ labs: null });
      addNotice(uiStore, "problem", "The labs need the network on first use. Reload when you are online.");
      LabsScreen = lazy(load);
      return { default: () => null };
    },
  );
}

let LabsScreen = lazy(load);

const LabRunBar = lazy(() =>
  import("../../teaching/labs/ui/lab-run-bar.tsx").then(
    ({ LabRunBar: Bar }) => ({ default: Bar }),
    // The ordinary headline stays.
    () => ({ default: (): ReactNode => null }),
  ),
);

export function LabsSlot(): ReactNode {
  const isOpen = useUi((state) => state.labs !== null);
  const isLab = useRun((run) => isLabRun(run.parameters));
  // In a shared boundary, the closed screen would stay in the document and hide the page until the bar has loaded.
  return (
    <Suspense key={isOpen ? "screen" : "bar"} fallback={null}>
      {isOpen ? <LabsScreen /> : isLab && <LabRunBar />}
    </Suspense>
  );
}
