/** Processes: a window of a sorted, filtered table over all nodes, and the place of the process that is followed. */

import type { Run } from "#analysis/run/run.ts";
import { labelNode } from "#beam/base/index.ts";
import type { Process } from "#beam/kernel/index.ts";
import { parsePid } from "#beam/world/input.ts";
import type { ProcessColumn, ProcessesAssigns, ProcessRow } from "#worker/assigns/views.ts";
import { type LiveView, numberParam, textParam, type ViewParams } from "#worker/live-view.ts";
import { findBySerial } from "#worker/views/find-by-serial.ts";
import { momentOf } from "#worker/views/moment.ts";
import { factsOf, statusOf } from "#worker/views/process-facts.ts";
import { busyPercentOf, heldBy, oldestMailUs } from "./process-figures.ts";
import { ProcessTable, registryKeys, type TableQuery } from "./process-table.ts";

const WINDOW_MAX = 200;
const COLUMNS: readonly ProcessColumn[] = [
  "pid",
  "label",
  "node",
  "status",
  "mailbox",
  "oldestAgeMs",
  "handled",
  "busyPercent",
  "ageUs",
  "retained",
  "restarts",
];

export function createProcessesView(): LiveView<"processes"> {
  const table = new ProcessTable();
  let asked = "";
  let followed: { pid: string; place: number | undefined } | undefined;
  return {
    name: "processes",
    render(run, _driving, params) {
      const query = queryOf(params);
      const key = `${momentOf(run)} ${query.sort} ${query.descending} ${query.registered} ${query.filter}`;
      const isFresh = key !== asked;
      if (isFresh) table.gather(run.world, query);
      asked = key;
      const follow = textParam(params, "follow");
      if (isFresh || followed?.pid !== follow) followed = { pid: follow, place: placeOf(run, table, follow) };
      const from = Math.max(0, Math.floor(numberParam(params, "from", 0)));
      const count = Math.min(WINDOW_MAX, Math.max(1, Math.floor(numberParam(params, "count", 60))));
      const keys = new Map(
        query.registered ? run.world.nodes.flatMap((node) => [...registryKeys(node)]) : [],
      );
      return {
        total: table.total,
        matching: table.matching,
        from,
        ...query,
        followed: followed.place === undefined ? null : { pid: follow, index: followed.place },
        rows: table.window(from, count).map((process) => rowOf(run, process, keys.get(process.pid))),
        hasRegistry: run.world.scenario.features !== undefined,
      } satisfies ProcessesAssigns;
    },
  };
}

function queryOf(params: ViewParams): TableQuery {
  const sort = COLUMNS.find((column) => column === params["sort"]);
  return {
    // Most processes are idle, so the busiest come first.
    sort: sort ?? "busyPercent",
    descending: sort === undefined || params["descending"] === true,
    filter: textParam(params, "filter").toLowerCase(),
    registered: params["registered"] === true,
  };
}

function placeOf({ world }: Run, table: ProcessTable, target: string): number | undefined {
  const id = parsePid(target);
  const node = id === undefined ? undefined : world.nodes[id.node];
  const process = id === undefined || node === undefined ? undefined : findBySerial(node, id.serial);
  return process === undefined ? undefined : table.placeOf(process);
}

function rowOf({ world }: Run, process: Process, key: string | undefined): ProcessRow {
  const node = world.nodes[process.pid.node];
  const facts = node === undefined ? undefined : factsOf(node, process);
  const oldestUs = oldestMailUs(process);
  return {
    pid: process.pid.toString(),
    label: key ?? facts?.label ?? process.label,
    node: labelNode(process.pid.node, world.scenario.outsideNode),
    kind: facts?.kind ?? "worker",
    status: statusOf(process),
    mailbox: process.mailboxLength,
    oldestAgeMs: oldestUs === undefined ? null : (world.nowUs - oldestUs) / 1_000,
    handled: process.handled,
    busyPercent: busyPercentOf(process, world.nowUs),
    ageUs: world.nowUs - process.spawnedAtUs,
    retained: heldBy(process),
    restarts: facts?.restarts ?? 0,
  };
}
