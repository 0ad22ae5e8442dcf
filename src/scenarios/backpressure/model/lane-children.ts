/** Child specifications for a lane's processes, and for the owner of the table that holds their metrics. */

import type { Limits, Module } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, namedServer, started } from "#beam/otp/index.ts";
import type { LanePlan } from "./lane.ts";
import { LANES } from "./lane-table.ts";
import { SOURCE } from "./names.ts";
import { type SourceArgs, sourceModule } from "./source.ts";
import { STATION, stationModule } from "./station.ts";

const METER = "load_meter";

const meterModule = defineServer<null>(METER, {
  init(ctx) {
    ctx.tableNew(LANES, { access: "public" });
    return started(null);
  },
});

export const LOAD_MODULES: readonly Module[] = [meterModule, sourceModule, stationModule];

export function loadMeterChild(): ChildSpec {
  return namedServer(METER);
}

/** Station first, then its source: under rest_for_one a new station gets a new source. */
export function laneChildren(plan: LanePlan, words: SourceArgs["words"]): readonly ChildSpec[] {
  const { name, serviceUs } = plan;
  const limits = limitsOf(plan);
  const station = { name, costUs: 0, ...(limits === undefined ? {} : { limits }) };
  const source = { label: `callers of ${name}`, costUs: 0 };
  return [
    { id: name, start: ["gen_server", "start_link", [STATION, { lane: name, serviceUs }, station as never]] },
    { id: "callers", start: ["gen_server", "start_link", [SOURCE, { plan, words }, source]] },
  ];
}

function limitsOf({ policy, waitingMax }: LanePlan): Limits | undefined {
  return policy === "unbounded" ? undefined : { mailboxLengthMax: waitingMax, policy };
}
