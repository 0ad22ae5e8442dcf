/** The part of V14 that can be checked online: a linearizable read never misses what was decided before it began. */

import { serverStateOf } from "#beam/otp/index.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { VARIABLE_CLIENT, type VariableClientState } from "../coordination/index.ts";
import { variablesChecker } from "./variables-checker.ts";

export const readsAreCurrent = variablesChecker(
  {
    id: "variables_reads_are_current",
    title:
      "Linearizable variable reads: a read returns a version at least as new as any that was active when it was requested.",
    source: "Agreement on variables, invariant V14",
  },
  () => {
    /** Newest version of each variable that any server has applied. */
    const newest = new SmallMap<string, number>();
    /** Per node the newest version when its client's read began. */
    const floors = new SmallMap<number, number>();
    const states = new SmallMap<number, VariableClientState>();
    return {
      memory: [newest, floors, states],
      ofChange: ({ variables }) => {
        for (const { spec, version } of variables) {
          if (version > (newest.get(spec.name) ?? 0)) newest.set(spec.name, version);
        }
        return undefined;
      },
      ofServer: {
        name: VARIABLE_CLIENT,
        appliesTo: ({ index }) => (states.get(index)?.seen ?? 0) > 0,
        look(node, compared) {
          const pid = node.names.get(VARIABLE_CLIENT);
          const process = pid === undefined ? undefined : node.find(pid);
          const state =
            process === undefined ? undefined : (serverStateOf(process)?.state as VariableClientState);
          const before = states.get(node.index);
          if (state === undefined || state === before) return undefined;
          states.set(node.index, state);
          const { variable, name } = state.config;
          if (state.asked) floors.set(node.index, newest.get(variable) ?? 0);
          const isAnswer = before?.asked === true && before.client === state.client && state.seen > 0;
          if (!isAnswer) return undefined;
          compared();
          const floor = floors.get(node.index) ?? 0;
          if (state.seen >= floor) return undefined;
          return `${name} read version ${state.seen} of ${variable} after version ${floor} was active`;
        },
      },
    };
  },
);
