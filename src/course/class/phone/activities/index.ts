/** The phone's side of each activity. */

import type { AnyPhoneActivity } from "../activity.ts";
import { agentScreen } from "./agent.ts";
import { digitScreen } from "./digit.ts";
import { faultScreen } from "./fault.ts";
import { predictionScreen } from "./prediction.ts";

export const PHONE_ACTIVITIES: readonly AnyPhoneActivity[] = [
  predictionScreen,
  agentScreen,
  digitScreen,
  faultScreen,
];
