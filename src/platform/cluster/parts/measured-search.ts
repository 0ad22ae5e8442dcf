/** The agents' search on variables that have a `measure`, in edition 1 and in the tuning loop. */

import { explore, onExplored } from "../tuning/agent/explore.ts";
import { finishVariableTrial, searchVariables, tryNext } from "../tuning/edition-1/search.ts";

export const MEASURED_SEARCH = { explore, onExplored, searchVariables, tryNext, finishVariableTrial };
