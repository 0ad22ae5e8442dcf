/** Shows the fault panel in the place of the inspector, and fetches it when it is first opened. */
import { lazy, Suspense } from "react";
import { useUi } from "../state/hooks.ts";
import { useOutcomeNotice } from "./outcome-notice.ts";

const BreakPanel = lazy(async () => ({ default: (await import("./break-panel.tsx")).BreakPanel }));

export function BreakSlot() {
  useOutcomeNotice();
  return useUi((state) => state.breakOpen) ? <Suspense fallback={null}>{<BreakPanel />}</Suspense> : null;
}
