/** The presenter's side of each activity, in the order of their tabs. */

import type { AnyActivity } from "../activity.ts";
import { agentActivity } from "./agent.tsx";
import { digitActivity } from "./digit.tsx";
import { faultActivity } from "./fault.tsx";
import { prediction } from "./prediction.tsx";

export const ACTIVITIES: readonly AnyActivity[] = [prediction, agentActivity, digitActivity, faultActivity];
