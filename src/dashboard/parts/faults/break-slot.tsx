/** Shows the fault panel in the place of the inspector, and fetches it when it is first opened. */

import { uiStore, useUi } from "../../state/hooks.ts";
import { lazyComponent } from "../loading/lazy-component.tsx";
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
