/** What the register clients asked and got, read from their events, with the reads that are provably stale. */

import type { Invoked, Json } from "#beam/world/client-events.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";

export interface ClientCall {
  readonly node: number;
  /** A read of the node's own replica. Every other operation needs a majority. */
  readonly isLocal: boolean;
  readonly callUs: number;
  readonly returnUs: number;
  readonly outcome: "answered" | "stale" | "unanswered";
  /** Of a stale read: how long its value had been known. */
  readonly ageUs?: number;
}

interface Register {
  /** By value: when a client first knew that it had been written. */
  readonly knownUs: Map<Json, number>;
  /** When the latest of the acknowledged writes began. */
  lastWriteUs: number;
}

type Pending = Invoked & { readonly callUs: number; readonly lastWriteUs: number };

/**
 * The finished calls. A read is stale if a write began after its value was known and was acknowledged before the read
 * began. Values are written once, so no linearization explains such a read, even if earlier events are missing.
 */
export function clientCallsIn(events: readonly DomainEvent[]): readonly ClientCall[] {
  const registers = new Map<string, Register>();
  const registerOf = (key: string): Register => {
    const register = registers.get(key) ?? { knownUs: new Map([[null, -1]]), lastWriteUs: -1 };
    registers.set(key, register);
    return register;
  };
  const pending = new Map<string, Pending>();
  const calls: ClientCall[] = [];
  for (const { name, data, node, atUs } of events) {
    if (name === "client.invoked") {
      pending.set(data.client, { ...data, callUs: atUs, lastWriteUs: registerOf(data.key).lastWriteUs });
    }
    if (name !== "client.returned") continue;
    const call = pending.get(data.client);
    if (call === undefined) continue;
    const { outcome, result } = data;
    calls.push({
      ...{ node, isLocal: call.op === "read_stale", callUs: call.callUs, returnUs: atUs },
      ...(outcome === "ok"
        ? noteAnswer(registerOf(call.key), call, result, atUs)
        : { outcome: "unanswered" }),
    });
  }
  return calls;
}

function noteAnswer(
  register: Register,
  call: Pending,
  result: Json,
  atUs: number,
): Pick<ClientCall, "outcome" | "ageUs"> {
  const { op, value, callUs, lastWriteUs } = call;
  if (op === "cas" && result !== true) return { outcome: "answered" };
  const isWrite = op === "write" || op === "cas";
  const written = op === "cas" ? ((value as readonly Json[])[1] as Json) : value;
  const held = isWrite ? written : result;
  const knownUs = register.knownUs.get(held) ?? atUs;
  register.knownUs.set(held, knownUs);
  if (isWrite) register.lastWriteUs = Math.max(register.lastWriteUs, callUs);
  return !isWrite && knownUs < lastWriteUs
    ? { outcome: "stale", ageUs: atUs - Math.max(0, knownUs) }
    : { outcome: "answered" };
}
