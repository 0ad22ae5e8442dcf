/** The nodes and variables at one moment, as the Telemetry page draws them. */

import { readQuorumStatus } from "#foundation/consensus/index.ts";
import type { VariableValue } from "../../variables/index.ts";
import { readValuesInForce } from "./control.ts";
import { type NodeState, nodeStatesOf, type Observed } from "./status.ts";
import { readTeam } from "./team.ts";

export interface TelemetrySample {
  /** By index, without features' extra nodes. */
  readonly nodes: readonly NodeState[];
  /** Null unless it reaches a quorum. */
  readonly leader: number | null;
  /** Those in force. */
  readonly values: Readonly<Record<string, VariableValue>>;
  /** Of the newest proposal that was put to a vote. */
  readonly ballots: Readonly<Record<"for" | "against" | "voters", number>>;
}

export function takeTelemetrySample(world: Observed): TelemetrySample {
  const quorum = readQuorumStatus(world);
  const { votes = [], electorate = [] } =
    readTeam(world.nodes).proposals.findLast((one) => one.electorate.length > 0) ?? {};
  const countOf = (wanted: string): number => votes.filter(({ decision }) => decision === wanted).length;
  return {
    nodes: nodeStatesOf(world, quorum),
    leader: quorum?.leader ?? null,
    ballots: { for: countOf("accept"), against: countOf("reject"), voters: electorate.length },
    values: readValuesInForce(world.nodes),
  };
}
