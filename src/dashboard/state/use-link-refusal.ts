/** For a screen that cannot show what a link names. The page then keeps the link and looks for a newer version. */

import { useEffect } from "react";
import { uiStore } from "./hooks.ts";

export function reportLinkRefusal(): void {
  uiStore.setState(({ linkRefusals }) => ({ linkRefusals: linkRefusals + 1 }));
}

/** `refused` is the part of the link, or false while it is accepted. Each new value is reported once. */
export function useLinkRefusal(refused: object | string | false): void {
  useEffect(() => {
    if (refused !== false) reportLinkRefusal();
  }, [refused]);
}
