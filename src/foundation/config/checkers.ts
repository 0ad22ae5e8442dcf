/** Invariants of the config server. */

import type { Memory } from "#beam/world/checkers/memory/memory.ts";
import { serviceChanges, serviceChecker } from "../checkers/index.ts";
import { CONFIG_SERVER } from "../service/index.ts";
import { type ConfigState, configStateOf } from "./config-server.ts";
import { isNewer, type Overrides } from "./overrides.ts";
import { brokenConstraints, checkValue } from "./schema.ts";

const servers = serviceChanges(CONFIG_SERVER, configStateOf);

export const configIsValid = serviceChecker<ConfigState>(
  {
    id: "config_is_valid",
    title: "Config validity: every published setting satisfies the schema.",
    source: "Configuration rules",
  },
  servers,
  () => ({
    memory: [],
    inspect({ before, after }) {
      if (after === undefined || after.settings === before?.settings) return undefined;
      const { schema, settings } = after;
      const [broken] = brokenConstraints(schema, settings);
      if (broken !== undefined) return `${broken.path} exceeds ${broken.atMost}`;
      return schema.map((spec) => checkValue(spec, settings[spec.path])).find(Boolean)?.message;
    },
  }),
);

type Persisted = { readonly incarnation: number; readonly overrides: Overrides };

/** Only within one incarnation of a node: a crash of the node may lose a write that was not synced yet. */
export const configSurvivesRestart = serviceChecker<ConfigState>(
  {
    id: "config_survives_restart",
    title:
      "Config durability: a setting never reverts to an older value, even when the config server restarts.",
    source: "Last-writer-wins registers",
    appliesTo: ({ overrides }) => Object.keys(overrides).length > 0,
  },
  servers,
  (world) => {
    let persisted: readonly (Persisted | undefined)[] = world.nodes.map(() => undefined);
    const memory: Memory = {
      capture: () => persisted,
      restore(captured) {
        persisted = captured as typeof persisted;
      },
    };
    return {
      memory: [memory],
      inspect({ node, after }) {
        if (after === undefined) return undefined;
        const { incarnation, index } = node;
        const { overrides } = after;
        const last = persisted[index];
        if (after.isPersisted) persisted = persisted.with(index, { incarnation, overrides });
        if (last?.incarnation !== incarnation) return undefined;
        const lost = Object.entries(last.overrides).find(([path, one]) => isNewer(one, overrides[path]));
        return lost && `${node.name} has lost the change of ${lost[0]} to ${lost[1].value}`;
      },
    };
  },
);
