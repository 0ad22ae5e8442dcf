/** Adds the platform's facts to those that a chapter's checks read. */

import { readRequest } from "../../../analysis/tuning/read-request.ts";
import type { ViewExtension } from "../../../host/live-view.ts";
import { hasPlatform } from "./has-platform.ts";

export function createFactsExtension(): ViewExtension<"facts"> {
  return (run) => ({ request: hasPlatform(run) ? readRequest(run) : null });
}
