/**
 * An incident's progress as the URL parameter `incident` (`7!open!0!calls!n3.mail`), and the link to a new incident.
 *
 * Invariants
 * - parse(write(place)) equals the place.
 * - It includes the seed, because the recorded looks and the answer are valid only for that run.
 * - While an incident is open its link hides and locks whatever would give the answer away.
 */

import type { Display } from "./display.ts";
import { storedRecord } from "./storage/stored-record.ts";
import { type Address, writeAddress } from "./url-state.ts";

export interface IncidentPlace {
  readonly seed: number;
  /** Null while the incident is unanswered. */
  readonly answer: string | null;
  /** Virtual seconds from the call to the answer. */
  readonly lostS: number;
  readonly looks: readonly string[];
}

/** The scenario whose runs hold incidents. */
const ON_CALL = "on-call";

const OPEN = "open";
const lastIncident = storedRecord("mabeam.incident", (json) =>
  Number.isSafeInteger(json) ? (json as number) : undefined,
);

const CLOSED_BOOKS: Display = {
  frame: "page",
  lock: ["time", "speed", "faults", "seed", "scenario", "lens", "tools"],
  hide: ["headline", "inspector", "narration", "transport"],
  theme: null,
};

export function writeIncident({ seed, answer, lostS, looks }: IncidentPlace): string {
  return [seed, answer ?? OPEN, lostS, ...looks].join("!");
}

/** The progress in this run's incident; null if there is none, or if the text describes another, answered incident. */
export function incidentIn(
  text: string | undefined,
  scenario: string | null,
  seed: number | null,
): IncidentPlace | null {
  const place = parseIncident(text);
  if (place === null || seed === null || scenario !== ON_CALL) return null;
  if (place.seed === seed) return place;
  return place.answer === null ? { seed, answer: null, lostS: 0, looks: [] } : null;
}

/** Null where the text names no incident. */
export function parseIncident(text: string | undefined): IncidentPlace | null {
  const [seed = "", answer = OPEN, lostS = "0", ...looks] = (text ?? "").split("!");
  if (!/^\d+$/.test(seed)) return null;
  return { seed: Number(seed), answer: answer === OPEN ? null : answer, lostS: Number(lostS) || 0, looks };
}

/** The seed after that of the last incident completed in this browser. */
function nextIncident(): number {
  return (lastIncident.read() ?? 0) + 1;
}

export function keepIncident(seed: number): void {
  lastIncident.write(seed);
}

/** The URL hash that opens an incident, by default the next one. It includes the seed, so it is the same for everybody. */
export function incidentHash(seed: number = nextIncident()): string {
  const address: Address = {
    scenario: ON_CALL,
    seed,
    lens: "telemetry",
    selection: null,
    atUs: null,
    untilUs: null,
    speed: null,
    inputs: [],
    display: CLOSED_BOOKS,
    carried: { incident: writeIncident({ seed, answer: null, lostS: 0, looks: [] }) },
  };
  return writeAddress(address);
}
