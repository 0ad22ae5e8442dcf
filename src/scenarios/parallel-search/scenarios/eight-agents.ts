/**
 * eight-agents: three teams of eight search for the same learning rate, with the same number of trials. One uses random search,
 * in one each agent hill-climbs alone, and in one the agents share their results.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Module, Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor, PLATFORM_MODULES } from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import {
  NOTEBOOK,
  notebookModule,
  notebookName,
  SEARCHER,
  STRATEGIES,
  type StrategyName,
  searcherModule,
} from "../model/index.ts";

const SCALE = 1_000_000;

const server = (id: string, module: string, args: Term, name?: string): ChildSpec => ({
  id,
  start: ["gen_server", "start_link", [module, args, name === undefined ? {} : { name }]],
});

/** The agents depend on their notebook, so they restart with it. */
const team = defineSupervisor("search_team", (_ctx, args) => {
  const [strategy, optimum, agents, trialsMax] = args as readonly [StrategyName, number, number, number];
  const notebook = notebookName(strategy);
  const searchers = Array.from({ length: agents }, (_, agent) =>
    server(`agent_${agent + 1}`, SEARCHER, { notebook, agent, optimum }),
  );
  const book = server(NOTEBOOK, NOTEBOOK, { strategy, agents, optimum, trialsMax }, notebook);
  return ["ok", [{ strategy: "rest_for_one", intensity: 5, period: 5 }, [book, ...searchers]]];
});

const hall = defineSupervisor("search_hall", (ctx, args) => {
  const [agents, trialsMax] = args as readonly [number, number];
  const optimum = ctx.drawBetween("optimum", 0.2 * SCALE, 0.8 * SCALE) / SCALE;
  const teams = STRATEGIES.map(
    (strategy): ChildSpec => ({
      id: strategy,
      type: "supervisor",
      shutdown: "infinity",
      start: ["supervisor", "start_link", ["search_team", [strategy, optimum, agents, trialsMax], {}]],
    }),
  );
  return ["ok", [{ strategy: "one_for_one", intensity: 3, period: 5 }, teams]];
});

const MODULES: readonly Module[] = [...PLATFORM_MODULES, ROOT, hall, team, notebookModule, searcherModule];

const PARAMETERS = [
  { name: "agents", title: "Agents per team", initial: 8, min: 1, max: 64, isWhole: true },
  { name: "trials", title: "Trials per team", initial: 160, min: 1, max: 10_000, isWhole: true },
] as const satisfies readonly ParameterSpec[];

export type EightAgentsParameters = ParametersOf<typeof PARAMETERS>;

export const eightAgents: Scenario<EightAgentsParameters> = {
  ...summaryIn(manifest, "eight-agents"),
  nodes: 1,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 24,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  resources: [],
  checkers: SUPERVISION_CHECKERS,
  code: () => MODULES,
  boot: (_node, { agents, trials }) => ["root", "start", ["search_hall", [Number(agents), Number(trials)]]],
};
