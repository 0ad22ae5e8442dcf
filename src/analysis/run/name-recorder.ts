/** Fills an `OwnershipLog` from what the kernel reports, and from the events of the platform's process registry. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import { isOrderly } from "#beam/otp/index.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { World } from "#beam/world/world.ts";
import { PROCESS_REGISTRY, readRegistry } from "#foundation/registry/index.ts";
import { SERVICE_NAMES } from "#foundation/service-discovery/index.ts";
import type { OwnershipLog } from "./ownership-log.ts";

export class NameRecorder {
  readonly #world: World;
  readonly #log: OwnershipLog;
  /** Nodes whose process registry may have changed without reporting each name. Empty between events. */
  readonly #dirty = new Set<Node>();

  constructor(world: World, log: OwnershipLog) {
    this.#world = world;
    this.#log = log;
    for (const node of world.nodes) {
      const hasRegistry = node.code.has(PROCESS_REGISTRY);
      node.nameObserver = {
        changed: (change) => {
          log.change(node, change, change.isConflict ? "conflict" : "unregistered");
          // The legacy backend keeps services in two stores, so a removal may leave a holder.
          if (hasRegistry && !change.isHeld && change.registry === SERVICE_NAMES) this.#dirty.add(node);
        },
        exited: ({ pid, rare }, reason) => {
          log.exited(node, pid, isOrderly(reason) ? "stopped" : "crashed");
          if (hasRegistry && rare?.tables !== undefined) this.#dirty.add(node);
        },
        crashed: () =>
          log.end(
            node,
            log.capture(),
            ({ pid }, record) => [pid.node, record.node].includes(node.index) && "node_down",
          ),
      };
    }
  }

  addEvent({ name, node }: DomainEvent): void {
    if (name === "registry.recovered" || name === "registry.cut_over" || name === "registry.rolled_back")
      this.#dirty.add(this.#world.nodes[node] as Node);
  }

  afterEvent(): void {
    if (this.#dirty.size === 0) return;
    for (const node of this.#dirty) tryReading(this.#world, () => this.#reread(node));
    this.#dirty.clear();
  }

  #reread(node: Node): void {
    const entries = readRegistry(node)?.entries ?? [];
    const idOf = (namespace: string, key: unknown, pid: Pid): string => `${namespace} ${key} ${pid}`;
    const listed = new Set(entries.map(({ namespace, key, pid }) => idOf(namespace, key, pid)));
    const records = this.#log.capture().filter((one) => one.kind === "platform" && one.node === node.index);
    this.#log.end(
      node,
      records,
      ({ pid }, { registry, key }) => !listed.has(idOf(registry, key, pid)) && "table_lost",
    );
    // A replicated backend also lists the names of other nodes.
    for (const { namespace: registry, key, pid } of entries)
      if (pid.node === node.index)
        this.#log.change(node, { kind: "platform", registry, key, pid, isHeld: true });
  }
}
