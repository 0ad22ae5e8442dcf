/** An Elixir application on the platform, as its pages and its summary see it. */

import { SECOND_US } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import type { StateReader } from "../../engine/world/state-field.ts";
import type { World } from "../../engine/world/world.ts";
import { isAboutOwnSystem, memberNodes } from "../../platform/cluster/index.ts";
import { findResponse, type Incident } from "../incident/incident.ts";
import { readIncident } from "../incident/read-incident.ts";
import type { Run } from "../run/run.ts";
import { describeChanges, shortenName } from "./change-text.ts";
import { aimOffers, type KillTarget } from "./own-offers.ts";
import type { OwnSystem } from "./own-system.ts";
import { listApplicationProcesses } from "./ownership.ts";
import { listLines, mergeTrees } from "./read-picture.ts";
import { readStates } from "./read-states.ts";
import { findChanges, findOverUs, findToldChanges } from "./state-changes.ts";
import { type ApplicationStates, FIELD, type ProcessState, type StateChange } from "./states.ts";

/** The picture marks the states that have not returned for this long after the incident. */
const MARKED_AFTER_US = 5 * SECOND_US;

/** The processes of each node's last sample, by their JSON. */
const sampled = new WeakMap<Node, ReadonlyMap<string, ProcessState>>();

/** A run keeps many samples, so a process that has not changed shares its record with the sample before. */
function shareUnchanged({ nodes }: World, states: ApplicationStates): ApplicationStates {
  return states.map((one, index) => {
    const node = nodes[index];
    if (one === null || node === undefined) return one;
    const entries = one.processes.map((process) => {
      const key = JSON.stringify(process);
      return [key, sampled.get(node)?.get(key) ?? process] as const;
    });
    sampled.set(node, new Map(entries));
    return { ...one, processes: entries.map(([, process]) => process) };
  });
}

/** A pool's worker comes first, then the last children, which usually do the work. */
function listKillTargets(run: Run, now: ApplicationStates): readonly KillTarget[] {
  const findProcess = (id: string, node: number): ProcessState | undefined =>
    now[node]?.processes.find((one) => one.id === id);
  const isRegistry = (id: string): boolean =>
    now.some((_, node) => findProcess(id, node)?.fields.some((one) => one.id === FIELD.names));
  const lines = listLines(run, now).filter(({ member }) => member === undefined);
  const workers = lines.filter(({ kind }) => kind === "worker");
  const pools = lines.filter(
    ({ id, kind }) => kind === "pool" && now.some((_, node) => findProcess(id, node)?.target),
  );
  const ordered = [
    ...pools,
    ...workers.filter(({ id }) => !isRegistry(id)).toReversed(),
    ...workers.filter(({ id }) => isRegistry(id)),
  ];
  return ordered.map(({ id, label, kind, note }) => {
    const name = shortenName(kind === "pool" ? note || label : label);
    const article = /^[aeiou]/i.test(name) ? "an " : "a ";
    return { name: (kind === "pool" ? article : "") + name, findOn: (node) => findProcess(id, node)?.target };
  });
}

/** The responses to a kill or a hang already tell what was restarted, and what became of that process. */
function isToldAsResponse(incident: Incident, { kind, line }: StateChange): boolean {
  const restart = findResponse(incident, "restart");
  return (
    restart !== undefined && (kind === "restart" || (kind === "status" && line.label === restart.process))
  );
}

export function createApplicationSystem(reader: StateReader): OwnSystem {
  const readNow = ({ world }: Run) => ({ atUs: world.nowUs, states: readStates(world, reader) });
  return {
    aimOffers: (run, picture, offers) =>
      aimOffers(run, picture, offers, listKillTargets(run, readNow(run).states)),
    isSubject: isAboutOwnSystem,
    listProcesses: listApplicationProcesses,
    application: {
      sample: (world) => shareUnchanged(world, readStates(world, reader)),
      addStates(run, incident) {
        const changes = findToldChanges(run, incident, () => readNow(run));
        const told = changes.filter((one) => !isToldAsResponse(incident, one));
        const sentences = describeChanges(told, memberNodes(run.world.nodes).length);
        return changes.length === 0 ? incident : { ...incident, states: { changes, sentences } };
      },
      readPicture(run) {
        const [now, incident] = [readNow(run), readIncident(run)];
        const isOpen = incident && now.atUs < findOverUs(incident) + MARKED_AFTER_US;
        return mergeTrees(run, now.states, isOpen ? findChanges(run, incident, now) : []);
      },
    },
  };
}
