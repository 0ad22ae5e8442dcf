/**
 * Pairs the recorded and actual state of a settled cluster: leader, term, commit index, last index, the terms of entries
 * that both have, and the configuration.
 */

import type { ObservedServer, ScriptAnswer } from "../../raft-scripts/index.ts";

/** A server as it stands in a recorded script. */
interface RecordedServer {
  readonly id: number;
  readonly lead: number;
  readonly term: number;
  readonly commit: number;
  readonly firstStable: number;
  readonly lastStable: number;
  readonly terms: readonly number[] | null;
  readonly config: string;
}

export interface RecordedLine {
  readonly file: string;
  readonly cmd: string;
  readonly args: string;
  readonly nodes?: readonly RecordedServer[];
}

type Settled = readonly [
  lead: number,
  term: number,
  commit: number,
  last: number,
  config: string,
  terms: string,
];

/** Per server what was recorded and what was found; empty when the line says nothing about a cluster at rest. */
export function settledPairs(
  { cmd, nodes = [] }: RecordedLine,
  answer: ScriptAnswer | undefined,
): readonly { readonly recorded: Settled; readonly found: Settled }[] {
  if (cmd !== "stabilize") return [];
  return nodes.map((recorded) => {
    const found = answer?.nodes?.find(({ id }) => id === recorded.id);
    const from = Math.max(recorded.firstStable, found?.firstIndex ?? 0);
    const { lead, term, commit, lastStable, config, terms } = recorded;
    return {
      recorded: [
        lead,
        term,
        commit,
        lastStable,
        config,
        (terms ?? []).slice(from - recorded.firstStable).join(),
      ],
      found: found === undefined ? [0, 0, 0, 0, "", "absent"] : settled(found, from),
    };
  });
}

function settled(server: ObservedServer, from: number): Settled {
  const { leader, term, commit, lastIndex, configuration, terms, firstIndex } = server;
  const { voters, outgoing, learners } = configuration;
  const joint = outgoing.length === 0 ? "" : `&&(${outgoing.join(" ")})`;
  const others = learners.length === 0 ? "" : ` learners=(${learners.join(" ")})`;
  const config = `voters=(${voters.join(" ")})${joint}${others}`;
  return [leader, term, commit, lastIndex, config, terms.slice(from - firstIndex).join()];
}
