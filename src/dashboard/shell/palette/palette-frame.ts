/** The modal dialog of the palette, and of the field that takes the keys while the palette's code is fetched. */

import { useLayoutEffect, useRef } from "react";
import { closePalette } from "../../state/open-palette.ts";
import "./palette-frame.css";

/** Returns the props of a dialog that is open while mounted, and restores the focus afterwards. A click on the backdrop closes it. */
export function usePaletteFrame() {
  const ref = useRef<HTMLDialogElement>(null);
  // A layout effect, so that no key falls between the two dialogs.
  useLayoutEffect(() => {
    const element = ref.current;
    element?.showModal();
    element?.addEventListener("click", ({ target }) => target === element && closePalette());
    return () => element?.close();
  }, []);
  // `close` fires a frame after Escape, and would undo a Ctrl K that was pressed meanwhile. `cancel` fires at once.
  return { ref, className: "palette", onCancel: closePalette, onClose: closePalette };
}
