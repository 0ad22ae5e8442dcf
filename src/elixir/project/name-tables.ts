/** Looks a name up in a node's own copy of `:global`, Horde or Swarm. */

import { Pid } from "#beam/kernel/index.ts";
import type { NameTables } from "#beam/world/scenario.ts";
import { layoutOf } from "../natives/tables/cluster-names.ts";
import { EtsTable, NAMES, type Stored } from "../natives/tables/ets-store.ts";
import { namedTableOn } from "./node-facts.ts";

export const NAME_TABLES: NameTables = {
  lookup(node, registry, name) {
    for (const table of node.tables.get(NAMES)?.rows.keys() ?? []) {
      const layout = layoutOf(String(table));
      if (layout?.registry !== registry) continue;
      const [stored, owner] = namedTableOn(node, table);
      const [row] = stored === undefined ? [] : new EtsTable(stored as Stored, owner as Pid).lookup(name);
      const pid = row && layout.pidIn(row);
      if (pid instanceof Pid) return pid;
    }
    return undefined;
  },
};
