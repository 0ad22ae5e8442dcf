/** Makes `:telemetry` events visible: each is a domain event, and the node keeps a count and the last measurements of each name. */

import { emit, type Term } from "#beam/kernel/index.ts";
import { TELEMETRY_TOTALS } from "#beam/world/telemetry-totals.ts";
import { hostOf } from "../runtime/execution.ts";
import { MACHINE } from "../runtime/machine.ts";
import { type ElixirMap, isAtom, isNumber } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";
import { toNumber } from "../terms/numbers.ts";
import type { NativeModule } from "./native-module.ts";

/** Its data is `{event, measurements, metadata}`, with the parts of the event's name joined by dots. */
export const TELEMETRY_EVENT = "elixir.telemetry";

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents {
    [TELEMETRY_EVENT]: { readonly event: Term; readonly measurements: Term; readonly metadata: Term };
  }
}

/** Its only row lists a `TelemetryRow` for each of the first names. */
export const TELEMETRY_TABLE = "$telemetry";
export type TelemetryRow = readonly [
  event: string,
  count: number,
  numbers: readonly (readonly [key: string, value: number])[],
];

const NAMES_MAX = 50;

function numbersIn(measurements: Term): TelemetryRow[2] {
  return entriesOf(measurements as ElixirMap).flatMap(([key, value]) =>
    typeof key === "string" && isNumber(value) ? [[key, toNumber(value)] as const] : [],
  );
}

function record(name: Term, measurements: Term, metadata: Term): Term {
  const ctx = MACHINE.context;
  if (ctx === undefined) return "ok";
  const event = (itemsOf(name) ?? []).filter(isAtom).join(".");
  if (hostOf(ctx)?.takeTelemetry(ctx, event, new Map(numbersIn(measurements)))) return "ok";
  emit(ctx, TELEMETRY_EVENT, { event, measurements, metadata });
  ctx.observe(TELEMETRY_TOTALS, 0, [event, numbersIn(measurements)]);
  ctx.tableNew(TELEMETRY_TABLE, { access: "public", outlivesOwner: true });
  const rows = (ctx.tableGet(TELEMETRY_TABLE, 0) ?? []) as readonly TelemetryRow[];
  const index = rows.findIndex(([known]) => known === event);
  const row: TelemetryRow = [event, (rows[index]?.[1] ?? 0) + 1, numbersIn(measurements)];
  if (index >= 0) ctx.tablePut(TELEMETRY_TABLE, 0, rows.with(index, row));
  else if (rows.length < NAMES_MAX) ctx.tablePut(TELEMETRY_TABLE, 0, [...rows, row]);
  return "ok";
}

export const TELEMETRY_MODULE: NativeModule = {
  name: "elixir_process",
  functions: { "record_telemetry/3": record },
};
