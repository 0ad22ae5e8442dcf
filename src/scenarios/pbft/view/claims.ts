/** Which value each replica has backed for one request, as the correct replicas have witnessed it. */

import { lowWatermark, type Slot, slotAt } from "#mabeam/pbft/index.ts";
import { replicaName } from "../model/names.ts";
import { isModelVersion } from "../model/registry.ts";
import type { ReplicaServer } from "../model/replica-server.ts";
import type { Submission } from "../model/trainer.ts";

/** A is the trainer's request. B is anything else: a no-op, a forgery, or a digest of nothing. */
export type Value = "A" | "B";

export interface Claims {
  /** Of the model; 0 before the first request. */
  readonly version: number;
  /** The replicas that have proposed or voted for each value, in the newest view. Only a liar is in both. */
  readonly backers: Readonly<Record<Value, readonly string[]>>;
  /** The correct replicas that have committed each value. */
  readonly committed: Readonly<Record<Value, readonly string[]>>;
  /** What each correct replica has heard from those that back both values. Empty in a large group. */
  readonly lies: readonly { readonly from: string; readonly to: string; readonly value: Value }[];
  /** The primary that made the proposals. */
  readonly proposer: string | null;
  /** A checkpoint has replaced the votes. */
  readonly isDiscarded: boolean;
}

/** With more witnesses, lines between the replicas would hide them. */
const LIE_WITNESSES_MAX = 10;

type Witness = { readonly name: string; readonly slot: Slot };

export function readClaims(
  servers: readonly ReplicaServer[],
  submissions: readonly Submission[],
  version = 0,
): Claims {
  const correct = servers.filter(({ fault }) => fault === null).map(({ replica }) => replica);
  const witnessesOf = (sequence: number): readonly Witness[] =>
    correct.flatMap((replica) => {
      const slot = slotAt(replica, sequence);
      return slot === undefined ? [] : { name: replicaName(replica.self), slot };
    });
  const at = submissions.findIndex((one) => one.version === version);
  const proposed = correct.flatMap(({ log }) => log.flatMap((slot) => slot?.proposal?.sequence ?? []));
  const sequence =
    submissions[at]?.answer?.sequence ??
    Math.max((submissions[at - 1]?.answer?.sequence ?? 0) + 1, ...proposed);
  const isDiscarded = correct.some((replica) => lowWatermark(replica) >= sequence);
  return { version, isDiscarded, ...claimsIn(isDiscarded ? [] : witnessesOf(sequence), version) };
}

function claimsIn(witnesses: readonly Witness[], version: number): Omit<Claims, "version" | "isDiscarded"> {
  const proposals = witnesses.flatMap(({ slot }) => slot.proposal ?? []);
  const view = Math.max(0, ...proposals.map((one) => one.view));
  const request = [...proposals, ...witnesses.flatMap(({ slot }) => slot.decided ?? [])].find(
    ({ request }) => {
      const operation = request?.operation;
      return isModelVersion(operation) && operation.version === version;
    },
  );
  const sideOf = ({ digest }: { readonly digest: string }): Value => (digest === request?.digest ? "A" : "B");
  const backers = { A: new Set<string>(), B: new Set<string>() };
  const committed: Record<Value, string[]> = { A: [], B: [] };
  const heard = new Map<string, Claims["lies"][number]>();
  for (const { name, slot } of witnesses) {
    const { proposal, prepares, commits, decided } = slot;
    if (decided !== null) committed[sideOf(decided)].push(name);
    for (const vote of [...(proposal === null ? [] : [proposal]), ...prepares, ...commits]) {
      if (vote.view !== view) continue;
      const [from, value] = [replicaName(vote.from), sideOf(vote)];
      backers[value].add(from);
      if (witnesses.length <= LIE_WITNESSES_MAX) heard.set(`${from} ${name}`, { from, to: name, value });
    }
  }
  const primary = proposals.find((one) => one.view === view)?.from;
  return {
    backers: { A: [...backers.A].sort(), B: [...backers.B].sort() },
    committed,
    lies: [...heard.values()].filter(({ from }) => backers.A.has(from) && backers.B.has(from)),
    proposer: primary === undefined ? null : replicaName(primary),
  };
}
