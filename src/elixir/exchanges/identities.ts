/** Notes the names of an exchange's processes while they live, as the supervision tree gives them. */

import { type EventId, type Node, Pid, type Process, type Term } from "#beam/kernel/index.ts";
import { isSupervisor, readSupervisor, serverModuleOf } from "#beam/otp/index.ts";
import { isRuntimeProcess, processName } from "#beam/world/process-name.ts";
import type { Exchange, Identity } from "./exchange-log.ts";

/** Reading a supervisor takes time for each child. One with more has dynamic children, which have no ids. */
const CHILDREN_READ_MAX = 256;

export function identityOf({ identities }: Exchange, pid: Pid): Identity | undefined {
  return identities.get(String(pid))?.at(-1);
}

/** Does nothing for a process that is known, or dead. */
export function identify(exchange: Exchange, node: Node | undefined, pid: Pid, now: EventId): void {
  const process = identityOf(exchange, pid) === undefined ? node?.find(pid) : undefined;
  if (node === undefined || process === undefined) return;
  const description = describe(node, process);
  note(exchange, description, now);
  if (description.registry !== undefined) identify(exchange, node, description.registry, now);
}

/** In its turn a process may have taken a name, and a supervisor may have given ids to its children. */
export function identifyAfterTurn(exchange: Exchange, node: Node, process: Process, now: EventId): void {
  const isKnown = (pid: Pid): boolean => identityOf(exchange, pid) !== undefined;
  if (isKnown(process.pid)) note(exchange, describe(node, process), now);
  const children = childIdsOf(process);
  for (const pid of children.keys()) {
    const child = isKnown(pid) ? node.find(pid) : undefined;
    if (child !== undefined) note(exchange, describe(node, child, children), now);
  }
}

type Description = Omit<Identity, keyof EventId>;

function childIdsOf(process: Process | undefined): ReadonlyMap<Pid, Term> {
  const view = process && process.linkCount <= CHILDREN_READ_MAX ? readSupervisor(process) : undefined;
  return new Map(view?.children.flatMap(({ pid, id }) => (pid instanceof Pid ? [[pid, id] as const] : [])));
}

function describe(node: Node, process: Process, childIds?: ReadonlyMap<Pid, Term>): Description {
  const parent = process.parent && node.find(process.parent);
  return {
    pid: String(process.pid),
    name: processName(process, (childIds ?? childIdsOf(parent)).get(process.pid)),
    isRuntime: isRuntimeProcess(process),
    isSupervisor: isSupervisor(process),
    registry: serverModuleOf(process) === "registry_partition" ? process.parent : undefined,
  };
}

function note({ identities }: Exchange, next: Description, now: EventId): void {
  const known = identities.get(next.pid) ?? [];
  const last = known.at(-1);
  if (
    last?.name !== next.name ||
    last.isRuntime !== next.isRuntime ||
    last.registry?.serial !== next.registry?.serial ||
    last.isSupervisor !== next.isSupervisor
  )
    identities.set(next.pid, [...known, { ...next, ...now }]);
}
