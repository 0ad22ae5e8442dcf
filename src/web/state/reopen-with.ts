/** Starts the open run again with other parameters. */

import type { Parameters } from "../../engine/world/scenario.ts";
import { runStore } from "./hooks.ts";
import type { Session } from "./session.ts";

/** Values that equal their default stay out of the link. */
export async function reopenWith(session: Session, chosen: Parameters): Promise<void> {
  const { parameters, parameterSpecs } = runStore.getState().assigns.run ?? {};
  const changed = Object.entries({ ...parameters, ...chosen }).filter(
    ([name, value]) => value !== parameterSpecs?.find((spec) => spec.name === name)?.initial,
  );
  await session.openRun({ parameters: Object.fromEntries(changed) });
}
