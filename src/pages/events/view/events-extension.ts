/** What the Events page gets on the platform: the digest, the errors, the replay and the event store. */

import { isYourProposal } from "../../../analysis/run/proposers.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { textParam, type ViewExtension, type ViewParams } from "../../../host/live-view.ts";
import { readEventTotals, readStoredEvents, readTeam } from "../../../platform/cluster/index.ts";
import { readErrorRows } from "../../shared/view/errors.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import type { StoreData } from "./assigns.ts";
import { readDigest } from "./event-digest.ts";
import { readReplay } from "./replay.ts";
import { storedEventRow } from "./stored-event-row.ts";

const EVENTS_SHOWN = 200;

/** A vote of the largest team leaves two events for each agent. */
const CORRELATED_EVENTS_SHOWN = 600;

/** Parameter `correlation`: the id to follow. */
export function createEventsExtension(): ViewExtension<"events"> {
  return (run, params) => {
    const isThere = hasPlatform(run);
    if ((params["tab"] ?? "digest") === "digest") return { digest: isThere ? readDigest(run, params) : null };
    if (params["tab"] === "errors") return { errors: isThere ? readErrorRows(run) : null };
    if (params["tab"] === "replay") return { replay: isThere ? readReplay(run, params) : null };
    return params["tab"] === "store" ? { store: isThere ? readStore(run, params) : null } : {};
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
