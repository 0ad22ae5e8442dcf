/**
 * The history of the variables as events in the event store, and its reconstruction from them.
 *
 * The Raft leader's node writes an event for every new version. A store forgets old events, and all of them when it
 * crashes, so that node also keeps a snapshot of the whole history among its recent events.
 */

import type { Context } from "#beam/kernel/index.ts";
import { queryEvents, type StoreEvent } from "#foundation/event-store/index.ts";
import {
  type Notice,
  type Proposal,
  type Variable,
  type VariablesState,
  type VariableValue,
  variablesOf,
} from "../../variables/index.ts";
import type { Operation } from "../calls/hot-call.ts";
import { PROPOSAL_OPENED, type Publication } from "./publish.ts";

const SOURCE = "variables";
export const VERSION_CREATED = "variables.version_created";
export const SNAPSHOT = "variables.snapshot";

/** A snapshot is renewed after this many events, or at half the retention if that is smaller. */
const SNAPSHOT_EVERY_EVENTS = 500;
/** The smallest retention that a store can have. */
const RETENTION_MIN = 100;

export type Version = { readonly variable: string; readonly version: number; readonly value: VariableValue };

export const PUBLISHED_NOTICES: readonly Notice["event"][] = [
  "declared",
  "opened",
  "decided",
  "closed",
  "activated",
  "rolled_back",
];

/** The events for a notice of the log. */
export function publicationsOf({
  event,
  proposal,
  variable,
  variables = [],
}: Notice): readonly Publication[] {
  if (event === "declared" && variable !== undefined) return [versionCreated(variable, null)];
  if (proposal === undefined) return [];
  switch (event) {
    case "activated":
    case "rolled_back":
      return variables.map((one) => versionCreated(one, proposal.id));
    case "opened":
      return [aboutProposal(PROPOSAL_OPENED, proposal)];
    case "decided":
    case "closed":
      return [aboutProposal("variables.proposal_decided", proposal)];
    default:
      return [];
  }
}

function versionCreated({ spec, version, value }: Variable, proposal: string | null): Publication {
  return { type: VERSION_CREATED, source: SOURCE, proposal, data: { variable: spec.name, version, value } };
}

function aboutProposal(type: string, { id, number, changes, proposer, state, votes }: Proposal): Publication {
  const count = (decision: string): number => votes.filter((vote) => vote.decision === decision).length;
  const wanted = changes.map(({ variable, value }) => ({ variable, value }));
  const data = { number, changes: wanted, proposer, state, for: count("accept"), against: count("reject") };
  return { type, source: SOURCE, proposal: id, data };
}

export const NEEDS_SNAPSHOT: Operation<null, boolean> = { id: "events_read_table", run: needsSnapshot };

/** Whether this node's store is running and has no recent snapshot. */
function needsSnapshot(ctx: Context): boolean {
  const page = queryEvents(ctx, { order: "descending", limit: SNAPSHOT_EVERY_EVENTS });
  if (!page.ok) return false;
  const { events, hasMore } = page.value;
  const age = events.findIndex(({ type }) => type === SNAPSHOT);
  const isEvicting = !hasMore && events.length >= RETENTION_MIN;
  return age < 0 || (isEvicting && age > events.length / 2);
}

export function snapshotOf(view: VariablesState): Publication {
  const data = variablesOf(view).map(({ spec, history }) => {
    return [spec.name, history.map(({ version, value }) => [version, value])];
  });
  return { type: SNAPSHOT, source: SOURCE, data };
}

type SnapshotData = readonly (readonly [string, readonly (readonly [number, VariableValue])[]])[];

/** All versions that these events tell of, by variable and version. Their order and repeats do not matter. */
export function rebuildHistory(events: readonly StoreEvent[]): readonly Version[] {
  const versions = events.flatMap(({ type, data }): Version[] => {
    if (type === VERSION_CREATED) return [data as Version];
    if (type !== SNAPSHOT) return [];
    return (data as SnapshotData).flatMap(([variable, history]) =>
      history.map(([version, value]) => ({ variable, version, value })),
    );
  });
  const unique = new Map(versions.map((one) => [`${one.variable}:${one.version}`, one]));
  return [...unique.values()].sort((a, b) => {
    return a.variable === b.variable ? a.version - b.version : a.variable < b.variable ? -1 : 1;
  });
}
