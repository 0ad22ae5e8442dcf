/** The command palette, fetched when it is first opened. */

import { lazyComponent } from "../loading/lazy-component.tsx";
import { uiStore, useUi } from "../state/hooks.ts";

const Palette = lazyComponent(async () => (await import("../palette/palette-dialog.tsx")).PaletteDialog, {
  subject: "The command palette",
  place: "floating",
  close: () => uiStore.setState({ paletteOpen: false }),
});

export function PaletteSheet() {
  if (!useUi((state) => state.paletteOpen)) return null;
  return <Palette />;
}
