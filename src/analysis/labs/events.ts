/**
 * The events through which a lab's processes tell the checks what they have observed.
 *
 * Invariant: an event counts only if `report` made its data, so a solution gains nothing by emitting one of the same name.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import type { AnyEvent } from "#beam/world/domain-log.ts";
import type { EventMessages } from "#beam/world/messages.ts";
import type { Conversions, Pending } from "./lab.ts";

export type Report =
  | { readonly is: "started"; readonly stage: string; readonly servers: number }
  | { readonly is: "recorded"; readonly name: string; readonly data: Term }
  | ({ readonly is: "invoked"; readonly value: Term } & Pending)
  | ({ readonly is: "completed"; readonly result: Term } & Pending)
  | { readonly is: "failed"; readonly check: string; readonly text: string }
  | { readonly is: "finished" };

const GENUINE = new WeakSet<object>();

export function report(ctx: Context, data: Report): void {
  GENUINE.add(data);
  ctx.emit(`lab.${data.is}`, data);
}

export function reportIn({ data }: AnyEvent): Report | undefined {
  return GENUINE.has(data as object) ? (data as Report) : undefined;
}

export function messagesOf({ format, fromLab }: Conversions): EventMessages {
  // Plain data does not tell a list from a tuple. `fromLab` takes every outermost array for a message, which has a tag.
  const convert = (term: Term): Term =>
    Array.isArray(term) && typeof term[0] !== "string"
      ? (fromLab([term]) as readonly Term[])[0]
      : fromLab(term);
  const showing = (field: string) => (event: AnyEvent) => {
    const data = event.data as Readonly<Record<string, Term>> | undefined;
    const term = data?.[field] ?? null;
    return { ...data, shown: term === null ? "" : ` ${format(convert(term))}` };
  };
  return {
    "lab.started": "The stage {stage} has begun.",
    "lab.recorded": { operator: "{node}: {name}{shown}", importance: 1, fields: showing("data") },
    "lab.invoked": { operator: "{node} invoked {op} {key}{shown}", fields: showing("value") },
    "lab.completed": {
      operator: "{node}: {op} {key} returned{shown}",
      importance: 1,
      fields: showing("result"),
    },
    "lab.failed": { operator: "{text}", importance: 3 },
    "lab.finished": "The stage has ended, and its progress and budget checks have run.",
  };
}
