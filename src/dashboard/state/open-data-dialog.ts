/** Opens the data dialog, and first a run that has it if the open one does not. */

import { openRunOnPage } from "./bound-session.ts";
import { runStore, uiStore } from "./hooks.ts";
import { pagesOf } from "./navigation/index.ts";
import type { Session } from "./session.ts";
import { setPage } from "./ui-store.ts";

export async function openDataDialog(session: Session): Promise<void> {
  if (pagesOf(runStore.getState().assigns.run).includes("data")) return setPage(uiStore, "data");
  // Without the scenario's preset, whose hyperparameters are chosen for the digits.
  await openRunOnPage(session, { scenario: "platform", parameters: {} }, "data");
}
