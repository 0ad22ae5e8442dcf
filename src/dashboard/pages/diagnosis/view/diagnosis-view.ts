/** The processes that have been killed in a run, with who noticed and whether they are back. */

import type { InputNote } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import { findProcess } from "#beam/world/find-process.ts";
import { readTree } from "#beam/world/read-tree.ts";
import type { KilledProcess } from "#worker/assigns/diagnosis.ts";
import type { LiveView } from "#worker/live-view.ts";
import { factsInTree } from "#worker/views/process-facts.ts";

const KILLED_MAX = 20;
const OUTSIDE_MAX = 1_000;

/** A process that nothing is linked to can still be missed: a `send` to its name raises. */
function aftermathOf(
  { domain, notes }: Run,
  note: InputNote,
): Pick<KilledProcess, "laterRestarts" | "hasApplicationStopped"> {
  const untilUs = notes[notes.indexOf(note) + 1]?.record.atUs ?? Number.POSITIVE_INFINITY;
  const events = domain
    .since(note.domainFrom)
    .filter(({ node, atUs }) => node === note.killed?.node && atUs >= note.record.atUs && atUs < untilUs);
  return {
    laterRestarts: events.filter(
      ({ name, data }) => name === "otp.child_restarted" && String(data.previous) !== note.pid,
    ).length,
    hasApplicationStopped: events.some(({ name }) => name === "otp.application_stopped"),
  };
}

function killedBy(run: Run, note: InputNote): KilledProcess[] {
  const { world } = run;
  const { pid, processLabel, record, killed } = note;
  const node = world.nodes[killed?.node ?? -1];
  if (killed === undefined || node === undefined || pid === undefined) return [];
  // The signal is still on its way.
  if (findProcess(world, pid) !== undefined) return [];
  const { atUs } = record;
  const { noticed, name, path } = killed;
  const isNew = (process: Node["slots"][number]): boolean =>
    process !== undefined && process.spawnedAtUs >= atUs;
  const isBack =
    (name !== null && node.names.has(name)) ||
    (path !== null && readTree(node).rows.some((row) => row.path === path && isNew(row.process)));
  const hasSuccessor = node.slots.some(
    (process) => isNew(process) && noticed.some((one) => one.pid === process?.parent?.toString()),
  );
  const label = processLabel ?? pid;
  return [{ pid, label, noticed, isBack: node.up && isBack, hasSuccessor, ...aftermathOf(run, note) }];
}

function outsideOf(node: Node): readonly string[] {
  const supervised = factsInTree(node);
  const pids: string[] = [];
  for (const process of node.slots) {
    if (process !== undefined && !supervised.has(process)) pids.push(process.pid.toString());
    if (pids.length === OUTSIDE_MAX) break;
  }
  return pids;
}

export function createDiagnosisView(): LiveView<"diagnosis"> {
  return {
    name: "diagnosis",
    render(run) {
      const node = run.world.nodes.find(({ index, up }) => index === 0 && up);
      const workers = [...(node ? factsInTree(node).values() : [])].filter(
        ({ kind }) => kind !== "supervisor",
      );
      return {
        killed: run.notes.slice(-KILLED_MAX).flatMap((note) => killedBy(run, note)),
        outside: node === undefined ? [] : outsideOf(node),
        worker: workers.at(-1)?.process.pid.toString() ?? null,
        firstInputUs: run.notes[0]?.record.atUs ?? null,
      };
    },
  };
}
