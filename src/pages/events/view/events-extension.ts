/** What the Events page gets on the platform: the digest, the errors, the replay and the event store. */

import { isYourProposal } from "../../../analysis/run/proposers.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { textParam, type ViewExtension, type ViewParams } from "../../../host/live-view.ts";
import { ownTeamOf, readEventTotals, readStoredEvents, readTeam } from "../../../platform/cluster/index.ts";
import { readErrorRows } from "../../shared/view/errors.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import { type Offers, readOffers } from "../../shared/view/offers.ts";
import { teamOffers } from "../../shared/view/team-offers.ts";
import type { StoreData } from "./assigns.ts";
import { readDigest, readIncidentSpans } from "./event-digest.ts";
import { readReplay } from "./replay.ts";
import { storedEventRow } from "./stored-event-row.ts";

const EVENTS_SHOWN = 200;

/** A vote of the largest team leaves two events for each agent. */
const CORRELATED_EVENTS_SHOWN = 600;

declare module "../../../host/assigns/events.ts" {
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
