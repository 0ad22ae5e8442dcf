/**
 * Notes on silent mistakes: code of a user's agents that runs without an error, but probably does not do what its author meant.
 * A note is written with `ctx.observe`, so it is rewound with the run, and changes neither the run nor its exit code.
 */

import { type Context, type ObservationLog, readObservations } from "#beam/kernel/index.ts";
import { listResultFailures, type MeasuredCluster } from "./model-results.ts";

const NOTES_MAX = 5;

type Note = readonly [key: string, text: string, atUs: number];

/** Each node's first note with each key. */
const NOTES: ObservationLog = {
  name: "agent_notes",
  keysKept: 1,
  reduce(summary, fact, atUs) {
    const [notes, [key, text]] = [(summary ?? []) as readonly Note[], fact as readonly [string, string]];
    const isNew = notes.length < NOTES_MAX && notes.every(([other]) => other !== key);
    return isNew ? [...notes, [key, text, atUs]] : notes;
  },
};

/** Of several notes with one key, such as the same mistake in each agent of a kind, only the first is kept. */
export function recordNote(ctx: Context, key: string, text: string): void {
  ctx.observe(NOTES, 0, [key, text]);
}

/** The run's notes so far, as plain text: the first few on the agents' callbacks, and then those on results that have failed. */
export function readTeamNotes(world: MeasuredCluster): readonly string[] {
  const notes = readObservations<readonly Note[]>(world.nodes, NOTES, 0)
    .flat()
    .toSorted((a, b) => a[2] - b[2]);
  const firsts = notes.filter(([key], at) => notes.findIndex(([other]) => other === key) === at);
  return [...firsts.slice(0, NOTES_MAX).map(([, text]) => text), ...listResultFailures(world)];
}
