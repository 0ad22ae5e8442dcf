/** The Events page as it opens: what was done to the run and the domain events that followed, newest first. */

import type { Level } from "#analysis/narration/level.ts";
import { isRoutine } from "#analysis/narration/narrate.ts";
import type { Run } from "#analysis/run/run.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { EventRow } from "../assigns/events.ts";
import { domainRow, inputRow } from "./domain-rows.ts";
import { notableEvents } from "./why-subject.ts";

const INPUTS_MAX = 200;

/** Nodes that notice the same condition do so within this time of each other. */
const SAME_ALERT_US = 2_000_000;

/** Several nodes evaluate each rule. Only the first one's report is notable, and the others' are routine. */
export function createAlertFilter(): (event: DomainEvent) => boolean {
  const reported = new Map<string, DomainEvent>();
  return (event) => {
    if (event.name !== "alerts.raised" && event.name !== "alerts.resolved") return true;
    const key = `${event.data.rule} ${event.data.subject}`;
    const last = reported.get(key);
    if (last?.name === event.name && event.atUs - last.atUs < SAME_ALERT_US) return false;
    reported.set(key, event);
    return true;
  };
}

/** The list is the same object while nothing is new. A run without any notable event shows its routine ones. */
export function createDomainRows(): (run: Run, level: Level, withRoutine: boolean) => readonly EventRow[] {
  let key = "";
  let rows: readonly EventRow[] = [];
  let told = { level: "raw", rows: new WeakMap<DomainEvent, EventRow>() };
  return (run, level, withRoutine) => {
    const wanted = [run.domain.count, run.notes.length, level, withRoutine].join();
    if (wanted === key) return rows;
    if (told.level !== level) told = { level, rows: new WeakMap() };
    const notable = withRoutine
      ? []
      : notableEvents(run).filter((event) => !isRoutine(event, run.world.scenario.messages));
    const shown = notable.length > 0 ? notable.filter(createAlertFilter()) : run.domain.withArchive();
    const events = shown.map((event) => {
      const row = told.rows.get(event) ?? domainRow(run, event, level);
      told.rows.set(event, row);
      return row;
    });
    const inputs = run.notes.slice(-INPUTS_MAX).flatMap(({ number }) => inputRow(run, number) ?? []);
    const distinct = inputs.filter(
      ({ atUs, text }, place) => inputs[place - 1]?.atUs !== atUs || inputs[place - 1]?.text !== text,
    );
    key = wanted;
    rows = [...distinct, ...events].sort((a, b) => a.atUs - b.atUs).reverse();
    return rows;
  };
}
