/** The register clients' latest calls, for the Client history page. */

import { recentEventsOfNames } from "#analysis/run/event-index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { type ClientCall, clientCallsIn } from "../model/client-calls.ts";

export interface ClientHistory {
  readonly fromUs: number;
  readonly toUs: number;
  /** `isCutOff`: it reaches no majority of the nodes. */
  readonly nodes: readonly { readonly name: string; readonly isCutOff: boolean }[];
  readonly calls: readonly ClientCall[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly "client-history": ClientHistory;
  }
}

const WINDOW_US = 7_000_000;
/** The calls are read again only so often, in virtual time. */
const STEP_US = 50_000;

export function createClientHistoryView(): LiveView<"client-history"> {
  let read: { readonly step: number; readonly calls: readonly ClientCall[] } | undefined;
  return {
    name: "client-history",
    render({ world: { nowUs, nodes, network }, domain }) {
      const step = Math.floor(nowUs / STEP_US);
      const fromUs = Math.max(0, step * STEP_US - WINDOW_US);
      if (read?.step !== step)
        read = {
          step,
          calls: clientCallsIn(recentEventsOfNames(domain, "client.invoked", "client.returned")).filter(
            ({ returnUs }) => returnUs > fromUs,
          ),
        };
      return {
        fromUs,
        toUs: fromUs + WINDOW_US,
        nodes: nodes.map(({ name, index }) => ({
          name,
          isCutOff: 2 * nodes.filter((other) => network.isCut(index, other.index)).length >= nodes.length,
        })),
        calls: read.calls,
      };
    },
  };
}
