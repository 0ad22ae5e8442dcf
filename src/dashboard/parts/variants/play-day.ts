/** Play a day: opens the recorded day from its start, and plays it to its end. */

import { DAY } from "#analysis/variants/day.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { firstPageOf } from "../../state/navigation/index.ts";
import type { Session } from "../../state/session.ts";

export function playDay(session: Session): Promise<boolean> {
  const { scenario, seed, seconds } = DAY;
  const start = { inputs: [], selection: null, atUs: null, speed: null };
  return session.openLink(
    { ...start, scenario, seed, lens: firstPageOf(scenario), untilUs: seconds * SECOND_US },
    true,
  );
}
