/** The command palette, fetched when it is first opened. */

import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { useCloseOnBack } from "../parts/widgets/use-close-on-back.ts";
import { useUi } from "../state/hooks.ts";
import { closePalette, firstText } from "../state/open-palette.ts";
import { usePaletteFrame } from "./palette/palette-frame.ts";

const Palette = lazyComponent(async () => (await import("./palette/palette-dialog.tsx")).PaletteDialog, {
  subject: "The command palette",
  place: "floating",
  close: closePalette,
  placeholder: () => <WaitingField />,
});

/** The palette takes over what is typed here. */
function WaitingField() {
  return (
    <dialog {...usePaletteFrame()} aria-label="Search">
      <input
        className="palette-field"
        aria-label="Search"
        placeholder="Loading…"
        defaultValue={firstText.getState()}
        onChange={({ target }) => firstText.setState(target.value, true)}
      />
    </dialog>
  );
}

export function PaletteSheet() {
  const isOpen = useUi((state) => state.paletteOpen);
  // Here and not in the dialog, so that Back also closes the waiting field.
  useCloseOnBack(closePalette, isOpen);
  return isOpen ? <Palette /> : null;
}
