/** Opens the Labs screen, unless the link has locked the tools. */

import { uiStore } from "./hooks.ts";
import { LAB_LIST, type LabPlace } from "./lab-place.ts";
import { isLocked } from "./ui-store.ts";

export function openLabs(labs: LabPlace = LAB_LIST): void {
  if (!isLocked(uiStore, "tools")) uiStore.setState({ labs });
}
