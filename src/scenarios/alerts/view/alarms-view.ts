/** The data of the picture that suits the scenario: the rules' record in `wake-me`, or the incident of `on-call`. */

import type { Sample } from "#analysis/run/samples.ts";
import type { LiveView } from "#worker/live-view.ts";
import { type Outage, readOutage } from "./read-outage.ts";
import { type RuleRecord, readRuleRecord } from "./read-rule-record.ts";

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** At most one of them is set. */
    readonly alarms: { readonly record: RuleRecord | null; readonly outage: Outage | null };
  }
}

export function createAlarmsView(): LiveView<"alarms"> {
  let seen: Sample | undefined;
  let record: RuleRecord | null = null;
  return {
    name: "alarms",
    render(run) {
      const { id } = run.world.scenario;
      const last = run.samples.at(-1);
      if (last !== seen) record = id === "wake-me" ? readRuleRecord(run) : null;
      seen = last;
      return { record, outage: id === "on-call" ? readOutage(run) : null };
    },
  };
}
