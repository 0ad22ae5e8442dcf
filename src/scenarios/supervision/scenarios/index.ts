/** The scenarios of this folder. */

import { type Scenario, withMessages } from "#beam/world/scenario.ts";
import { labels } from "../text/labels.ts";
import { letItCrash } from "./let-it-crash.ts";
import { supervisionBasics } from "./supervision-basics.ts";
import { supervisionStrategies } from "./supervision-strategies.ts";
import { whoNoticed } from "./who-noticed.ts";

export const SCENARIOS: readonly Scenario[] = withMessages({ labels }, [
  supervisionBasics,
  supervisionStrategies,
  whoNoticed,
  letItCrash,
]);
