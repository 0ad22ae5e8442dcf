/** Puts findings in order, one for each place, and gives each the fingerprint by which a baseline knows it. */

import { keyOf, type Lines } from "./lines.ts";
import { FINDING_KINDS, type Finding, type Place } from "./report.ts";

/** It was observed if it has a moment. */
export type Draft = Omit<Finding, "observed" | "source" | "fingerprint">;

export const byPlace = (a: Place, b: Place): number =>
  a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1;

export function firstAtEachPlace<T extends Place>(all: readonly T[]): T[] {
  const seen = new Set<string>();
  return all.filter((one) => seen.size < seen.add(keyOf(one)).size);
}

export function findingsOf(drafts: readonly Draft[], lines: Lines): Finding[] {
  const counts = new Map<string, number>();
  return FINDING_KINDS.flatMap((kind) => {
    const own = drafts.filter((draft) => draft.kind === kind);
    // Two servers may block at one line of a function that both call.
    const ordered = kind === "bottleneck" ? own : firstAtEachPlace(own).sort(byPlace);
    return ordered.map(({ file, line, message, ...rest }) => {
      // It has no line and no measurement, so that edits elsewhere keep it. The subject names its module.
      const identity = `${kind} ${rest.subject}`;
      const count = (counts.get(identity) ?? 0) + 1;
      counts.set(identity, count);
      const head = { kind, file, line, observed: rest.moment !== undefined, message };
      return { ...head, ...rest, source: lines.textAt(head), fingerprint: `${identity} #${count}` };
    });
  });
}
