/** Log rows as sentences at the requested narration level, cached with the record. */

import type { Level } from "#analysis/narration/level.ts";
import { tellRecord } from "#analysis/narration/tell-record.ts";
import type { NameOf } from "#analysis/narration/template.ts";
import type { Run } from "#analysis/run/run.ts";
import type { TraceRecord } from "#beam/kernel/index.ts";
import type { EventRow } from "../assigns/views.ts";
import { eventRow } from "./event-rows.ts";

const rows: Readonly<Record<Level, WeakMap<TraceRecord, EventRow>>> = {
  novice: new WeakMap(),
  operator: new WeakMap(),
  raw: new WeakMap(),
};

export function toldRow(run: Run, record: TraceRecord, level: Level, nameOf: NameOf): EventRow {
  const known = rows[level].get(record);
  if (known !== undefined) return known;
  const row = {
    ...eventRow(run.world.nodes, record),
    text: tellRecord(record, nameOf, level, run.world.scenario.messages),
  };
  rows[level].set(record, row);
  return row;
}
