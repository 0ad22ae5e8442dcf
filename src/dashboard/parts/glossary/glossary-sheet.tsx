/** Loads the glossary dialog when a term is first opened. */

import { uiStore, useUi } from "../../state/hooks.ts";
import { lazyComponent } from "../loading/lazy-component.tsx";

const Dialog = lazyComponent(async () => (await import("./glossary-dialog.tsx")).GlossaryDialog, {
  subject: "The glossary",
  place: "floating",
  close: () => uiStore.setState({ explained: null }),
});

export function GlossarySheet() {
  const explained = useUi((state) => state.explained);
  if (explained === null) return null;
  return <Dialog term={explained} />;
}
