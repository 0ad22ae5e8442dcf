/**
 * Builds a run's history from its domain events, pairing each `client.invoked` with its `client.returned`.
 *
 * Invariants
 * - A pure fold: the same events give the same history, in the order of calls.
 * - Inconsistent client events (a return without a call, two operations at once) are programming errors.
 */

import { assert } from "../../engine/base/index.ts";
import type { ClientOutcome, Json } from "../../engine/world/client-events.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { Operation } from "./operation.ts";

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
