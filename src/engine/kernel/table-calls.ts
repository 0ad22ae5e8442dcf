/** System calls about tables: who may create, read and write them (ets manual, "Access rights"). */

import type { TableOptions } from "./context.ts";
import type { Node } from "./node.ts";
import type { Process } from "./process.ts";
import { Rows } from "./rows.ts";
import { refuse } from "./syscall-results.ts";
import { Table } from "./table.ts";

export function create(node: Node, process: Process, name: string, options: TableOptions): boolean {
  if (node.tables.has(name)) return false;
  const access = options.access ?? "protected";
  if (options.outlivesOwner !== true) process.parts().tables = [...(process.rare?.tables ?? []), name];
  node.tables.add(new Table({ name, owner: process.pid, access, rows: new Rows() }));
  return true;
}

export function readable(node: Node, name: string): Table {
  return node.tables.get(name) ?? refuse(node, "badarg");
}

export function writable(node: Node, process: Process, name: string): Table {
  const table = readable(node, name);
  if (table.owner !== process.pid && table.access === "protected") refuse(node, "badarg");
  return table;
}
