/**
 * What the pictures of earlier releases would say about the current run. Teachers' chapters quote those words in their checks.
 *
 * Invariants: an entry is never removed, and no page shows its words.
 */

import type { AssignsByView, ViewName } from "../../../../host/assigns/views.ts";
import { loadCode } from "../../../../host/load-code.ts";
import type { TopicInput } from "../../../../web/picture/contract.ts";
import type { FormerWording } from "../../model/facts.ts";

export interface FormerInput<V extends ViewName> extends Pick<TopicInput<V>, "assigns" | "run" | "params"> {
  readonly facts: AssignsByView["facts"];
}

/** It leaves out the outcome and the labels that today's picture still has. */
export type FormerWords = Pick<FormerWording, "outcome" | "shows">;

type Loader<V extends ViewName> = () => Promise<{
  readonly formerWords: (input: FormerInput<V>) => FormerWords;
}>;

interface Release extends Pick<FormerWording, "release" | "edition"> {
  readonly pages: { readonly [V in ViewName]?: Loader<V> };
}

/** Oldest first. Each has pages that the next release reworded. A release has a second entry where two files share a page. */
const RELEASES: readonly Release[] = [
  {
    release: "0.4.0",
    edition: 3,
    pages: {
      coordination: () => loadCode(() => import("./decisions-0-4.ts")),
      overview: () => loadCode(() => import("./overview-0-4.ts")),
    },
  },
  {
    release: "0.5.0",
    edition: 4,
    pages: {
      alarms: () => loadCode(() => import("./alarms-0-5.ts")),
      failover: () => loadCode(() => import("./failover-0-5.ts")),
      fencing: () => loadCode(() => import("./fencing-0-5.ts")),
      messages: () => loadCode(() => import("./messages-0-5.ts")),
      primitives: () => loadCode(() => import("./primitives-0-5.ts")),
      raft: () => loadCode(() => import("./raft-0-5.ts")),
      "raft-messages": () => loadCode(() => import("./raft-messages-0-5.ts")),
      pbft: () => loadCode(() => import("./pbft-0-5.ts")),
      pools: () => loadCode(() => import("./pools-0-5.ts")),
      queues: () => loadCode(() => import("./queues-0-5.ts")),
      "test-runs": () => loadCode(() => import("./test-runs-0-5.ts")),
      restarts: () => loadCode(() => import("./restarts-0-5.ts")),
      seats: () => loadCode(() => import("./seats-0-5.ts")),
      coordination: () => loadCode(() => import("./tallies-0-5.ts")),
      market: () => loadCode(() => import("./market-0-5.ts")),
      "compute-market": () => loadCode(() => import("./compute-market-0-5.ts")),
      devices: () => loadCode(() => import("./devices-0-5.ts")),
      pipelines: () => loadCode(() => import("./pipelines-0-5.ts")),
      serving: () => loadCode(() => import("./serving-0-5.ts")),
      boosting: () => loadCode(() => import("./boosting-0-5.ts")),
      rollout: () => loadCode(() => import("./rollout-0-5.ts")),
      security: () => loadCode(() => import("./security-0-5.ts")),
      python: () => loadCode(() => import("./python-0-5.ts")),
      policy: () => loadCode(() => import("./python-0-5.ts")),
    },
  },
  {
    release: "0.5.0",
    edition: 4,
    pages: {
      coordination: () => loadCode(() => import("./decisions-0-5.ts")),
      overview: () => loadCode(() => import("./overview-0-5.ts")),
    },
  },
  {
    release: "0.6.0",
    edition: 5,
    pages: { coordination: () => loadCode(() => import("./decisions-0-6.ts")) },
  },
];

/** It rejects if a page's wording cannot be fetched, because a verdict without it could be wrong. */
export function formerWordingsOf<V extends ViewName>(
  page: V,
  input: FormerInput<V>,
): Promise<readonly FormerWording[]> {
  return Promise.all(
    RELEASES.flatMap(({ pages, ...release }) => {
      const load: Loader<V> | undefined = pages[page];
      return load ? load().then(({ formerWords }) => ({ ...release, ...formerWords(input) })) : [];
    }),
  );
}
