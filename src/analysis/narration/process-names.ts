/**
 * Names of processes that may be dead by now: what their supervisors called them when they started them.
 *
 * Invariant: bounded; the oldest names are forgotten first.
 */

import { formatTerm, type Node, Pid } from "#beam/kernel/index.ts";
import type { DomainLog } from "#beam/world/domain-log.ts";
import { processName } from "#beam/world/process-name.ts";
import { field } from "./facts.ts";

const NAMES_MAX = 20_000;

export class ProcessNames {
  readonly #names = new Map<string, string>();
  #read = 0;

  /** Reads the events added since the last call. If the log was rewound, it continues from the log's new end. */
  read(domain: DomainLog, nodes: readonly Node[] = []): void {
    for (const event of domain.since(Math.min(this.#read, domain.count))) {
      if (event.name !== "otp.child_started" && event.name !== "otp.child_restarted") continue;
      const pid = field(event, "pid");
      if (!(pid instanceof Pid)) continue;
      const [process, id] = [nodes[pid.node]?.find(pid), field(event, "id")];
      this.#names.set(pid.toString(), process === undefined ? formatTerm(id, 60) : processName(process, id));
    }
    this.#read = domain.count;
    for (const pid of this.#names.keys()) {
      if (this.#names.size <= NAMES_MAX) break;
      this.#names.delete(pid);
    }
  }

  /** The id under which a supervisor started `pid` ("<n1.7>"). */
  of(pid: string): string | undefined {
    return this.#names.get(pid);
  }
}
