/** Shows the fault panel in the place of the inspector, and fetches it when it is first opened. */

import { lazyComponent } from "../../shell/loading/lazy-component.tsx";
import { uiStore, useUi } from "../../shell/state/hooks.ts";
import { useOutcomeNotice } from "./outcome-notice.ts";

const BreakPanel = lazyComponent(async () => (await import("./break-panel.tsx")).BreakPanel, {
  subject: "The fault panel",
  place: "side",
  close: () => uiStore.setState({ breakOpen: false }),
});

export function BreakSlot() {
  useOutcomeNotice();
  return useUi((state) => state.breakOpen) ? <BreakPanel /> : null;
}
