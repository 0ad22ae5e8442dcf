/** The help sheet, fetched when it is first opened. */

import { lazyComponent } from "../loading/lazy-component.tsx";
import { uiStore, useUi } from "../state/hooks.ts";

const HelpDialog = lazyComponent(async () => (await import("./help-dialog.tsx")).HelpDialog, {
  subject: "The help",
  place: "floating",
  close: () => uiStore.setState({ helpOpen: false }),
});

export function HelpSheet() {
  const isOpen = useUi((state) => state.helpOpen);
  if (!isOpen) return null;
  return <HelpDialog />;
}
