/** Records a history by collecting client events while the run advances, because a run keeps only its newest events. */

import { assert } from "#beam/base/index.ts";
import { CLIENT_EVENTS, type ClientOutcome, type Json } from "#beam/world/client-events.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Run } from "../run/run.ts";
import type { Operation } from "./operation.ts";

/** Runs from the start to `untilUs` and returns the clients' operations in call order. */
export function recordHistory(run: Run, untilUs: number): readonly Operation[] {
  const heard: DomainEvent[] = [];
  assert(run.domain.count === 0, "a history is recorded from the beginning of a run");
  const { onDomainEvent } = run;
  run.onDomainEvent = (event) => {
    if (isOfHistory(event.name)) heard.push(event);
    onDomainEvent?.(event);
  };
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  run.onDomainEvent = onDomainEvent;
  const operations = historyOf(heard);
  return [...freedLocks(heard, operations), ...operations];
}

function isOfHistory(name: string): boolean {
  return name === LOCK_FREED || Object.hasOwn(CLIENT_EVENTS, name);
}

// Builds a run's history from its domain events, pairing each `client.invoked` with its `client.returned`.
//
// Invariants
// - A pure fold: the same events give the same history, in the order of calls.
// - Inconsistent client events (a return without a call, two operations at once) are programming errors.

/** The operations of a run's clients. Other events are ignored, and operations that certainly failed are left out. */
export function historyOf(events: readonly DomainEvent[]): readonly Operation[] {
  const operations: (Operation | undefined)[] = [];
  /** Per client the operation that is under way: its number and its place in the list. */
  const open = new Map<string, { readonly id: number; readonly place: number }>();
  for (const { name, data, atUs } of events) {
    if (name === "client.invoked") {
      const { client, id, op, key, value } = data;
      assert(!open.has(client), `${client} invokes operation ${id} before its previous one has returned`);
      open.set(client, { id, place: operations.length });
      operations.push({ client, op, key, value, result: null, call: atUs });
    } else if (name === "client.returned") {
      const { client, id, outcome, result } = data;
      const asked = open.get(client);
      assert(asked?.id === id, `${client} has a response to operation ${id}, which is not pending`);
      open.delete(client);
      operations[asked.place] = ended(operations[asked.place] as Operation, outcome, { result, atUs });
    }
  }
  return operations.filter((operation) => operation !== undefined);
}

function ended(
  operation: Operation,
  outcome: ClientOutcome,
  { result, atUs }: { readonly result: Json; readonly atUs: number },
): Operation | undefined {
  if (outcome === "failed") return undefined;
  return outcome === "ok" ? { ...operation, result, return: atUs } : operation;
}

// Adds lock expiries to a history. A lock freed by lease expiry or client death is an `expire` operation without a client, which
// happened before the first server reported it.

/** The domain event that reports a freed lock. */
const LOCK_FREED = "lock.freed";

/** One operation for each token that its client did not release. `operations` are the clients' own. */
function freedLocks(events: readonly DomainEvent[], operations: readonly Operation[]): readonly Operation[] {
  const isReleased = (token: number): boolean =>
    operations.some(({ op, value, result }) => op === "release" && value === token && result === true);
  const freed = new Map<number, Operation>();
  for (const { name, data, atUs } of events) {
    if (name !== LOCK_FREED) continue;
    const { lock, token } = data;
    if (freed.has(token) || isReleased(token)) continue;
    const about = { client: `lease ${token}`, key: lock, value: token };
    freed.set(token, { ...about, op: "expire", result: true, call: 0, return: atUs });
  }
  return Array.from(freed.values());
}
