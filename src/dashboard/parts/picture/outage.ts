/** Puts an outage of the cluster before the sentence of a page that is about something else. */

import type { Outage } from "#mabeam/platform/index.ts";
import type { TopicOutcome } from "./topic.tsx";

/** `blocked` says what cannot happen without a quorum. It replaces the page's own sentence, which is then out of date. */
export function withOutage(outcome: TopicOutcome, outage: Outage | null, blocked: string): TopicOutcome {
  if (outage === null) return outcome;
  // The name of a node keeps its case.
  const initial = outage.kind === "nodes" ? outage.cause.charAt(0) : outage.cause.charAt(0).toUpperCase();
  const cause = `${initial}${outage.cause.slice(1)}.`;
  if (!outage.hasQuorum)
    return { tone: "bad", text: `${cause} ${blocked} until a majority of the nodes is back.` };
  return { tone: outcome.tone === "bad" ? "bad" : "warning", text: `${cause} ${outcome.text}` };
}
