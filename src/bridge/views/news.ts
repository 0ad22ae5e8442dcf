/**
 * The lines of the ticker and its History. Each kind of event has its own bound, so routine lines never push out an election
 * or a decision, however long the run goes and whether it was played or sought.
 */

import { lastOfEachName } from "../../sim/domain-log.ts";
import { type DomainEvent, eventIdText, type Level, narrate, type Run } from "../../sim/index.ts";
import type { NarrationLine } from "../assigns.ts";
import { namesOf } from "./names.ts";

interface Entry {
  /** Name of the event. */
  readonly name: string;
  readonly line: NarrationLine;
}

/** A reader that keeps up with one run; the list is the same object while nothing is new. */
export function createNews(): (run: Run, level: Level) => readonly NarrationLine[] {
  let read = 0;
  let told: Level | undefined;
  let entries: readonly Entry[] = [];
  let lines: readonly NarrationLine[] = [];
  return (run, level) => {
    const unread = run.domain.since(read);
    const isContinued = level === told && read + unread.length === run.domain.count;
    const fresh = entriesOf(run, isContinued ? unread : run.domain.withArchive(), level);
    read = run.domain.count;
    told = level;
    if (isContinued && fresh.length === 0) return lines;
    entries = lastOfEachName(isContinued ? [...entries, ...fresh] : fresh);
    lines = entries.map(({ line }) => line);
    return lines;
  };
}

function entriesOf(run: Run, events: readonly DomainEvent[], level: Level): Entry[] {
  const { nameOf } = namesOf(run);
  return events.flatMap((event) => {
    const narration = narrate(event, nameOf, level);
    if (narration === undefined) return [];
    const id = eventIdText(event.node, event.seq);
    return [{ name: event.name, line: { id, atUs: event.atUs, ...narration, event: id } }];
  });
}
