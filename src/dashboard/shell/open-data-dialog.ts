/** Opens the data dialog, and first a run that has it if the open one does not. */

import { pagesOf } from "./navigation/index.ts";
import { runStore, uiStore } from "./state/hooks.ts";
import type { Session } from "./state/session.ts";
import { setPage } from "./state/ui-store.ts";

export async function openDataDialog(session: Session): Promise<void> {
  // Without the scenario's preset, whose hyperparameters are chosen for the digits.
  if (!pagesOf(runStore.getState().assigns.run).includes("data"))
    await session.openRun({ scenario: "platform", parameters: {} });
  setPage(uiStore, "data");
}
