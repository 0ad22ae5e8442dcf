/** The live process a target names: by pid (`<n3.17>`) or by the name it is registered under on a node (`n3:consensus`). */

import type { Pid, Process } from "../kernel/index.ts";
import { parsePid, parseRegistered } from "./faults/targets.ts";
import { migrateProcessName } from "./migration.ts";
import type { World } from "./world.ts";

type Searched = Pick<World, "nodes"> & Partial<Pick<World, "aliases">>;

export function findProcess(world: Searched, target: string): Process | undefined {
  const id = parsePid(target);
  if (id !== undefined)
    return world.nodes[id.node]?.slots.find((process) => process?.pid.serial === id.serial);
  const registered = parseRegistered(target);
  if (registered === undefined) return undefined;
  const node = world.nodes[registered.node];
  const find = (name: string): Pid | undefined => node?.names.get(world.aliases?.get(name) ?? name);
  const pid = find(registered.name) ?? migrateProcessName(registered.name).map(find).find(Boolean);
  return pid === undefined ? undefined : node?.find(pid);
}
