/**
 * The events that followed the newest input, kept for describing its outcome, because a busy cluster overwrites the event log
 * within seconds.
 *
 * Invariant: bounded; the earliest events are kept, since the outcome depends on them.
 */

import type { EventName } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";

/** The event groups that outcome texts use, and how many events of each are kept. */
const KEPT: Readonly<Record<string, number>> = {
  otp: 500,
  election: 200,
  registry: 200,
  placement: 500,
  trainer: 200,
  variables: 500,
  "variables.proposal_refused": 500,
  raft: 200,
  "raft.committed": 500,
  "sync.write_refused": 1,
  "sync.model_overwritten": 1,
} satisfies Partial<Record<EventName | NamespaceOf<EventName>, number>>;

type NamespaceOf<Name> = Name extends `${infer Namespace}.${string}` ? Namespace : never;

/** Frequent events that no outcome text uses, so they are not kept. */
const BACKGROUND: ReadonlySet<string> = new Set<EventName>([
  "otp.child_started",
  "raft.entry_applied",
  "raft.pre_vote_started",
  "raft.snapshot_taken",
  "registry.registered",
  "registry.metadata_updated",
  "variables.vote_cast",
]);

export class InputEffects {
  #events: DomainEvent[] = [];
  #counts = new Map<string, number>();
  /** The last capture, while nothing has been added since. */
  #captured: readonly DomainEvent[] | undefined;

  /** Oldest first. */
  get events(): readonly DomainEvent[] {
    return this.#events;
  }

  /** Called when an input takes effect. Discards the effects of the previous one. */
  begin(): void {
    this.restore([]);
  }

  add(event: DomainEvent): void {
    if (BACKGROUND.has(event.name)) return;
    const group = groupOf(event.name);
    const count = this.#counts.get(group) ?? 0;
    if (count >= (KEPT[group] ?? 0)) return;
    this.#counts.set(group, count + 1);
    this.#events.push(event);
    this.#captured = undefined;
  }

  capture(): readonly DomainEvent[] {
    this.#captured ??= this.#events.slice();
    return this.#captured;
  }

  restore(events: readonly DomainEvent[]): void {
    this.#events = events.slice();
    this.#captured = events;
    this.#counts = new Map();
    for (const { name } of events) {
      const group = groupOf(name);
      this.#counts.set(group, (this.#counts.get(group) ?? 0) + 1);
    }
  }
}

/** Commits and refusals come in floods: each has its own bound, so that it never crowds out an election or a decision. */
function groupOf(name: string): string {
  return name in KEPT ? name : name.slice(0, name.indexOf("."));
}
