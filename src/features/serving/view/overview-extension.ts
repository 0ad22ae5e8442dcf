/** Adds the prediction card's data and the cluster picture's requests to the platform's overview. */

import type { ViewExtension } from "../../../host/live-view.ts";
import { createPredictionReading, type PredictionAssigns } from "./prediction.ts";
import { createRequestsExtension } from "./requests.ts";

declare module "../../../host/assigns/overview.ts" {
  interface OverviewAdditions {
    readonly prediction?: PredictionAssigns;
  }
}

export function createOverviewExtension(): ViewExtension<"overview"> {
  const read = createPredictionReading();
  const readRequests = createRequestsExtension();
  return (run, params, context) => ({ ...readRequests(run, params, context), prediction: read(run) });
}
