/** What `variable-rollback` adds to the platform: agents that switch at one moment, and clients that check the reads of a variable. */

import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import { readsAreCurrent } from "#mabeam/checkers/index.ts";
import { TICK_US, VARIABLE_CLIENT_MODULE, variableClientChild } from "#mabeam/coordination/index.ts";
import { type PlatformFeature, VARIABLES_SETTINGS } from "#mabeam/platform/index.ts";

const CLIENT = { variable: "momentum", values: [0.5, 0.99], thinkUs: 600_000 } as const;

const PARAMETERS = [
  {
    name: "alignMs",
    title: "Delay before a synchronised switch (ms; 0: switch immediately)",
    initial: 0,
    min: 0,
    max: 5_000,
  },
  { name: "clients", title: "Run a client on each node that reads and proposes momentum", initial: false },
] as const satisfies readonly ParameterSpec[];

export const SYNCHRONISED_SWITCH: PlatformFeature<ParametersOf<typeof PARAMETERS>> = {
  id: "synchronised-switch",
  title: "Synchronised switch",
  summary: "All agents switch to a new value at one moment.",
  parameters: PARAMETERS,
  hooks({ parameters }) {
    const alignTicks = Math.ceil((Number(parameters.alignMs) * 1_000) / TICK_US);
    return [VARIABLES_SETTINGS.add((args) => ({ ...args, alignTicks, leaseTicks: alignTicks }))];
  },
  cluster: ({ parameters }) => ({
    modules: [VARIABLE_CLIENT_MODULE],
    children: (node) =>
      parameters.clients ? [variableClientChild({ ...CLIENT, name: `c${node + 1}` })] : [],
  }),
  checkers: [readsAreCurrent],
};
