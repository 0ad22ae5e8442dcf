/** What the Events page gets on the platform: the digest, the errors, the replay and the event store. */

import { tellEvent } from "#analysis/narration/narrate.ts";
import {
  nameVariablesInFull,
  variableNames,
  withCapitalArticle,
} from "#analysis/narration/variable-wording.ts";
import { decidingRule } from "#analysis/narration/vote-wording.ts";
import { isYourProposal } from "#analysis/run/proposers.ts";
import type { Run } from "#analysis/run/run.ts";
import { formatTerm, type Term } from "#beam/kernel/index.ts";
import type { AnyEvent, DomainEvent } from "#beam/world/domain-log.ts";
import type { World } from "#beam/world/world.ts";
import {
  describeAgentEvent,
  type NodeEvent,
  ownTeamOf,
  readEventTotals,
  readInterestVote,
  readStoredEvents,
  readTeam,
} from "#mabeam/platform/index.ts";
import { textParam, type ViewExtension, type ViewParams } from "#worker/live-view.ts";
import { readErrorRows } from "../../shared/view/errors.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import { type Offers, readOffers } from "../../shared/view/offers.ts";
import { teamOffers } from "../../shared/view/team-offers.ts";
import type { StoreData, StoredEventRow } from "./assigns.ts";
import { readDigest, readIncidentSpans } from "./event-digest.ts";
import { readReplay } from "./replay.ts";

const EVENTS_SHOWN = 200;

/** A vote of the largest team leaves two events for each agent. */
const CORRELATED_EVENTS_SHOWN = 600;

declare module "#worker/assigns/events.ts" {
  interface EventsAssigns {
    readonly offers?: Offers;
  }
}

/** Parameter `correlation`: the id to follow. */
export function createEventsExtension(): ViewExtension<"events"> {
  return (run, params) => {
    if (!hasPlatform(run)) return { digest: null };
    const tab = params["tab"] ?? "digest";
    return {
      incidents: readIncidentSpans(run),
      offers: ownTeamOf(run.world.nodes[0]) ? teamOffers(run) : readOffers(run),
      ...(tab === "digest" && { digest: readDigest(run, params) }),
      ...(tab === "errors" && { errors: readErrorRows(run) }),
      ...(tab === "replay" && { replay: readReplay(run, params) }),
      ...(tab === "store" && { store: readStore(run, params) }),
    };
  };
}

function readStore(run: Run, params: ViewParams): StoreData {
  const { nodes } = run.world;
  const correlation = textParam(params, "correlation");
  const newest = readStoredEvents(nodes, {
    order: "descending",
    ...(correlation === "" ? { limit: EVENTS_SHOWN } : { limit: CORRELATED_EVENTS_SHOWN, correlation }),
  });
  return {
    totals: readEventTotals(nodes),
    correlation,
    isProposal: readTeam(nodes).proposals.some(({ id }) => id === correlation),
    rows: (correlation === "" ? newest : newest.toReversed()).map((event) =>
      storedEventRow(event, run.world, (id) => isYourProposal(run, id)),
    ),
  };
}

// An event of the event store as a row with a sentence.

export function storedEventRow(
  event: NodeEvent,
  world: World,
  isYours?: (proposal: string) => boolean,
): StoredEventRow {
  const { sequence, atUs, node, type, correlation } = event;
  const data = event.data as Readonly<Record<string, Term>> | null;
  // The store does not know whether a request from outside was the user's or the scenario's.
  const isScripted = data?.["proposer"] === "person" && isYours?.(String(correlation)) === false;
  const state = type === "variables.proposal_decided" && data?.["state"];
  const rule =
    (state === "accepted" || state === "rejected") &&
    decidingRule(readInterestVote(world.nodes, correlation), state);
  const added = { ...(isScripted && { proposer: "The script" }), ...(rule && { rule }) };
  const text =
    describeAgentEvent(
      isScripted || rule ? { ...event, data: { ...data, ...added } } : event,
      nameVariablesInFull(world.scenario).settings,
    ) ?? describeServiceEvent(event, world);
  return {
    id: `${node}/${sequence}`,
    atUs,
    node,
    type,
    correlation,
    belongsTo: ownerOf(event),
    text: withCapitalArticle(text),
  };
}

function ownerOf({ correlation, source, data }: NodeEvent): string {
  const { number, proposal } = (data ?? {}) as { readonly number?: Term; readonly proposal?: Term };
  if (proposal !== correlation) return source;
  return typeof number === "number" ? `Proposal ${number}` : "A proposal";
}

function describeServiceEvent({ type, source, node, atUs, data }: NodeEvent, world: World): string {
  const { messages } = world.scenario;
  const fields = data as Readonly<Record<string, Term>>;
  const event = {
    name: type,
    atUs,
    node: Number(node.slice(1)) - 1,
    seq: 0,
    data: { source, ...fields },
  } as AnyEvent as DomainEvent;
  if (event.name === "config.updated")
    return `Setting changed on ${node}: ${variableNames(world.scenario).setting(String(event.data.path))} = ${event.data.value}`;
  if (!Object.hasOwn(messages?.en ?? {}, type)) return `${source}: ${formatTerm(data)}`;
  return tellEvent(event, String, "operator", world);
}
