/** The named moments of all features, in menu order. */

import type { NamedMoment } from "../analysis/moment.ts";
import { MOMENT_LISTS } from "./generated/moments.ts";

export const MOMENTS: readonly NamedMoment[] = MOMENT_LISTS.flat().sort((a, b) => a.position - b.position);
