/** A run that starts again with a further feature or with the user's data is a new run, and gets the newest edition. */

import { editionIn, NEWEST_EDITION } from "../../engine/world/edition.ts";
import type { Parameters } from "../../engine/world/scenario.ts";
import type { RunAssigns } from "../../host/assigns/views.ts";
import { codeIn } from "../../host/user-code.ts";

export const UPGRADE_NOTICE = `The new run uses edition ${NEWEST_EDITION}, which has the latest fixes. Its parameters let you choose an older edition.`;

/** The parameters to add, if any. A user's code keeps the edition that it was written for. */
export function editionUpgrade(run: RunAssigns | undefined): Parameters | undefined {
  if (run === undefined || codeIn(run.parameters) !== undefined) return undefined;
  const edition = editionIn(run.parameterSpecs, run.parameters) ?? NEWEST_EDITION;
  return edition < NEWEST_EDITION ? { edition: NEWEST_EDITION } : undefined;
}
