/** Display names of processes, and the narration level that a page asks for. */

import { LEVELS, type Level } from "#analysis/narration/level.ts";
import { ProcessNames } from "#analysis/narration/process-names.ts";
import type { NameOf } from "#analysis/narration/template.ts";
import type { Run } from "#analysis/run/run.ts";
import { parsePid } from "#beam/world/faults/targets.ts";
import { factsOf } from "./process-facts.ts";

/** The level a page asks for; anything else is the operator's. */
export function levelOf(value: unknown): Level {
  return LEVELS.find((level) => level === value) ?? "operator";
}

export interface Names {
  readonly nameOf: NameOf;
  /** Name and pid, for a pid given as text. */
  readonly withName: (pid: string) => string;
  /** The name under which its supervisor started it. Also works for dead processes. */
  readonly childName: (pid: string) => string | undefined;
}

const known = new WeakMap<Run, ProcessNames>();

/** Uses the names in the supervision tree, which tell apart processes of the same module. Dead processes keep their names. */
export function namesOf(run: Run): Names {
  const told = known.get(run) ?? new ProcessNames();
  known.set(run, told);
  told.read(run.domain, run.world.nodes);
  const childName = (text: string): string | undefined => {
    const pid = parsePid(text);
    return (pid && run.crashes.nameOf(pid)) ?? told.of(text);
  };
  const nameOf: NameOf = (pid) => {
    const node = run.world.nodes[pid.node];
    const process = node?.find(pid);
    if (node !== undefined && process !== undefined) return factsOf(node, process).label;
    return childName(pid.toString()) ?? pid.toString();
  };
  const withName = (pid: string): string => {
    const name = childName(pid);
    return name === undefined ? pid : `${name} ${pid}`;
  };
  return { nameOf, withName, childName };
}
