/** The three kinds of message that the overview tells apart: votes, model weights, and everything else. */

import { isTagged } from "../../../engine/kernel/index.ts";
import type { Flight } from "../../../engine/world/flights.ts";
import { FLIGHT_CLASS } from "../../../host/assigns/views.ts";
import { MODELS } from "../../../platform/cluster/index.ts";

/** Deep enough for a command inside an entry inside a Raft message inside a cast. */
const DEPTH_MAX = 8;

/** A message is drawn in many frames, and looked into only once. */
const classes = new WeakMap<Flight, number>();

export function messageClassOf(flight: Flight): number {
  const known = classes.get(flight) ?? classify(flight.signal.kind === 0 ? flight.signal.body : null);
  classes.set(flight, known);
  return known;
}

function classify(body: unknown): number {
  if (Array.isArray(body) && isTagged(body[1], MODELS)) return FLIGHT_CLASS.append;
  return carriesVote(body, DEPTH_MAX) ? FLIGHT_CLASS.vote : FLIGHT_CLASS.heartbeat;
}

function carriesVote(term: unknown, depth: number): boolean {
  if (depth === 0 || typeof term !== "object" || term === null || ArrayBuffer.isView(term)) return false;
  if ("kind" in term && term.kind === "vote") return true;
  return Object.values(term).some((part) => carriesVote(part, depth - 1));
}
