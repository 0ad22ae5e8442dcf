/** Shows the list of saved work, which is fetched when it is first opened. */
import type { ReactNode } from "react";
import { lazyComponent } from "../../parts/loading/lazy-component.tsx";
import { uiStore, useUi } from "../../state/hooks.ts";

const SavedDialog = lazyComponent(async () => (await import("./saved-dialog.tsx")).SavedDialog, {
  subject: "The list of saved work",
  place: "floating",
  close: () => uiStore.setState({ savedWorkOpen: false }),
});

export function SavedSlot(): ReactNode {
  return useUi((state) => state.savedWorkOpen) ? <SavedDialog /> : null;
}
