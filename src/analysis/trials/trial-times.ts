/** When trials began and ended, as every page shows it. */

import type { Trial } from "#mabeam/tuning/model/index.ts";
import { eventsOfNames } from "../run/event-index.ts";
import type { Run } from "../run/run.ts";

type Times = Pick<Trial, "startedUs" | "endedUs">;

/** A trial holds the time of the coordinator's last command, which is up to half a second before its event. The event counts while it is kept. */
export function trialTimesIn({ domain }: Run): (trial: Times & Pick<Trial, "number">) => Times {
  const timesOf = (name: "tuning.trial_started" | "tuning.trial_ended"): ReadonlyMap<unknown, number> =>
    new Map(eventsOfNames(domain, name).map(({ data, atUs }) => [data.trial, atUs]));
  const [starts, ends] = [timesOf("tuning.trial_started"), timesOf("tuning.trial_ended")];
  return ({ number, startedUs, endedUs }) => ({
    startedUs: startedUs && (starts.get(number) ?? startedUs),
    endedUs: endedUs && (ends.get(number) ?? endedUs),
  });
}
