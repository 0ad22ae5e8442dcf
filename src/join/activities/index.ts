/** The phone's side of each activity. */

import type { AnyPhoneActivity } from "../activity.ts";
import { predictionScreen } from "./prediction.ts";

export const PHONE_ACTIVITIES: readonly AnyPhoneActivity[] = [predictionScreen];
