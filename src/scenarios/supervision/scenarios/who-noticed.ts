/**
 * who-noticed: nineteen background workers that crash now and then, on each of two nodes. On the first they are merely spawned,
 * as in the original Foundation; on the second they are supervised. Same code, same crashes: what is left after five minutes?
 *
 * With `counters`, each node has a single counter instead, which shows that a restart loses the state.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { type Blocking, type Context, type Module, type Node, Raise } from "#beam/kernel/index.ts";
import { sampleDurationUs } from "#beam/numeric/index.ts";
import {
  defineServer,
  defineSupervisor,
  noreply,
  PLATFORM_MODULES,
  serverStateOf,
  start,
  started,
} from "#beam/otp/index.ts";
import { intensityKept, permanentChildrenRun } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import { addToMeter, meterChild, meterModule, meterOf } from "#foundation/telemetry/index.ts";
import { manifest } from "../manifest.ts";
import { type Care, type Duty, measureLives, WORKER } from "../model/lives.ts";

/** The nineteen places at which the Foundation spawned a process and forgot it. */
const DUTIES = [
  "health_checks",
  "service_monitor",
  "health_loop",
  "dependency_loop",
  "heavy_work",
  "leader_news",
  "propose_asker",
  "propose_acceptor",
  "election_asker",
  "election_voter",
  "commit_asker",
  "commit_acceptor",
  "test_cleaner",
  "protocol_runner",
  "async_request",
  "load_stand_in",
  "name_keeper",
  "stop_keeper",
  "barrier_wait",
] as const;

const CARE: readonly Care[] = ["merely spawned", "supervised"];
const COUNT_EVERY_US = 1_000_000;

/** It counts the processes, because a worker that is killed cannot take itself off the meter. */
function alive(nodes: readonly Node[]): Readonly<Record<string, number>> {
  const servers = nodes.flatMap(({ slots }) => slots.map((process) => process && serverStateOf(process)));
  const under = (care: string): number =>
    servers.filter((server) => server?.module === WORKER && (server.state as Duty).care === care).length;
  return Object.fromEntries(Object.keys(meterOf("alive")(nodes)).map((care) => [care, under(care)]));
}

const CHARTS: readonly ScenarioChart[] = [
  { id: "alive", title: "Workers alive", unit: "", kind: "level", read: alive },
  { id: "crashed", title: "Total crashes", unit: "", kind: "level", read: meterOf("crashed") },
  {
    id: "noticed",
    title: "Crashes detected",
    unit: "",
    kind: "level",
    read: meterOf("noticed"),
  },
];

/** Works until it crashes, after an exponentially distributed (memoryless) time. */
const worker = defineServer<Duty>(WORKER, {
  init(ctx, duty: Duty) {
    const source = { nextUint32: () => ctx.draw(`life of ${duty.name}`) };
    const lifeUs = sampleDurationUs({ kind: "exponential", mean: duty.meanLifeUs }, source);
    if (duty.count === undefined) ctx.sendAfter(lifeUs, ctx.self, "mistake");
    else ctx.sendAfter(COUNT_EVERY_US, ctx.self, "count");
    addToMeter(ctx, "alive", duty.care);
    // A restart implies that the crash was noticed.
    if (addToMeter(ctx, "starts", duty.name) > 1) addToMeter(ctx, "noticed", duty.care);
    return started(duty);
  },
  handleInfo(ctx, message, duty) {
    if (message === "count") {
      ctx.sendAfter(COUNT_EVERY_US, ctx.self, "count");
      return noreply({ ...duty, count: (duty.count ?? 0) + 1 });
    }
    if (message !== "mistake") return noreply(duty);
    const { care } = duty;
    addToMeter(ctx, "alive", care, -1);
    addToMeter(ctx, "crashed", care);
    throw new Raise("error", "no_connection");
  },
});

/** `count` is absent unless the run has counters, because the team is hashed. */
type Team = Omit<Duty, "name">;

const namesOf = ({ count }: Team): readonly string[] => (count === undefined ? DUTIES : ["counter"]);

/** Spawns the workers without linking to them. */
const spawner = defineServer<number>("bare_spawner", {
  *init(ctx: Context, team: Team): Blocking<ReturnType<typeof started<number>>> {
    for (const name of namesOf(team)) yield* start(ctx, WORKER, { name, ...team }, { label: name });
    return started(namesOf(team).length);
  },
  handleInfo: (_ctx, _message, state) => noreply(state),
});

const workersSupervisor = defineSupervisor("workers_sup", (_ctx, team: Team) => [
  "ok",
  [
    { strategy: "one_for_one", intensity: DUTIES.length, period: 10 },
    namesOf(team).map((name) => ({
      id: name,
      start: ["gen_server", "start_link", [WORKER, { name, ...team }, {}]] as const,
    })),
  ],
]);

const rootSupervisor = defineSupervisor("noticed_root", (_ctx, team: Team) => [
  "ok",
  [
    { strategy: "one_for_one" },
    [
      meterChild(),
      team.care === "supervised"
        ? {
            id: "workers_sup",
            type: "supervisor" as const,
            shutdown: "infinity" as const,
            start: ["supervisor", "start_link", ["workers_sup", team, {}]] as const,
          }
        : { id: "spawner", start: ["gen_server", "start_link", ["bare_spawner", team, {}]] as const },
    ],
  ],
]);

const MODULES: readonly Module[] = [
  ...PLATFORM_MODULES,
  ROOT,
  rootSupervisor,
  workersSupervisor,
  spawner,
  worker,
  meterModule,
];

const PARAMETERS = [
  { name: "meanLifeS", title: "Mean time to crash (s)", initial: 60, min: 1, max: 3_600 },
  { name: "adopted", title: "Supervise the workers on n1 too", initial: false },
  { name: "counters", title: "One counter on each node in place of the workers", initial: false },
] as const satisfies readonly ParameterSpec[];

export type WhoNoticedParameters = ParametersOf<typeof PARAMETERS>;

export const whoNoticed: Scenario<WhoNoticedParameters> = {
  ...summaryIn(manifest, "who-noticed"),
  nodes: CARE.length,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 4,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  campaignParameters: { meanLifeS: 30 },
  resources: [],
  charts: CHARTS,
  measure: measureLives,
  // The orphan checker is left out, because this scenario is about unsupervised processes.
  checkers: [permanentChildrenRun, intensityKept],
  code: () => MODULES,
  boot(node, { meanLifeS, adopted, counters }) {
    const care = adopted === true ? "supervised" : (CARE[node] ?? "supervised");
    const meanLifeUs = Math.round(Number(meanLifeS) * 1_000_000);
    return ["root", "start", ["noticed_root", { care, meanLifeUs, ...(counters === true && { count: 0 }) }]];
  },
};
