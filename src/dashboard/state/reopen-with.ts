/** Starts the open run again with other parameters. */

import { overridesIn } from "#beam/world/parameter-defaults.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { runStore } from "./hooks.ts";
import type { Session } from "./session.ts";

/** Values that equal their default stay out of the link. */
export async function reopenWith(session: Session, chosen: Parameters): Promise<void> {
  const { parameters = {}, parameterSpecs = [] } = runStore.getState().assigns.run ?? {};
  await session.openRun({ parameters: overridesIn(parameterSpecs, { ...parameters, ...chosen }) });
}
