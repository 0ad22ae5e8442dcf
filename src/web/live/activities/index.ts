/** The presenter's side of each activity, in the order of their tabs. */

import type { AnyActivity } from "../activity.ts";
import { prediction } from "./prediction.tsx";

export const ACTIVITIES: readonly AnyActivity[] = [prediction];
