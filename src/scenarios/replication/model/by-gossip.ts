/**
 * Sells from local state and gossips later: available on every side of a partition, but oversells near the end of the stock.
 * Further losses depend on the merge function.
 */

import { err, nodeName, ok } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { GROWING_COUNTER, type Mergeable } from "#foundation/shared-data/index.ts";
import type { Book } from "./ledger.ts";
import type { AgreementConfig, AgreementInput, AgreementProtocol } from "./protocol.ts";
import type { ProtocolName } from "./protocol-names.ts";
import { anyOther, type Turn, takeTurn } from "./turn.ts";

export type GossipState<D extends Term> = {
  readonly config: AgreementConfig;
  readonly known: D;
  /** When the next gossip message is due. */
  readonly dueUs: number;
};

const NO_BOOK: Book = [];

function byGossip<D extends Term>(name: ProtocolName, kind: Mergeable<D>): AgreementProtocol<GossipState<D>> {
  const soldOf = ({ known }: Pick<GossipState<D>, "known">): number => Number(kind.valueOf(known));

  function act(turn: Turn<GossipState<D>>, input: AgreementInput): void {
    const { next, moment, messages, answers } = turn;
    const { config, known } = next;
    if (input.kind === "message") next.known = kind.merge(known, input.body[0] as D);
    else if (input.kind === "sell") {
      const sold = kind.apply(known, nodeName(config.node), ["add", 1, moment.clockUs]);
      const isLeft = sold.ok && soldOf(next) < config.stock;
      if (isLeft) next.known = sold.value;
      answers.push([input.request, isLeft ? "sold" : "sold_out"]);
    } else if (input.kind !== "withdraw" && next.dueUs <= moment.nowUs) {
      next.dueUs = moment.nowUs + config.beatUs;
      const to = anyOther(config, moment.random);
      if (to !== undefined) messages.push({ to, body: [known] });
    }
  }

  return {
    name,
    create: (config, durable, nowUs) => ({
      config,
      known: durable === undefined ? kind.initial : (durable as D),
      dueUs: nowUs + config.beatUs,
    }),
    step: (state, input, moment) => takeTurn(state, moment, (turn) => act(turn, input)),
    soldOf,
    bookOf: () => NO_BOOK,
    durableOf: ({ known }) => known,
    dueUs: ({ dueUs }) => dueUs,
  };
}

type Written = { readonly value: number; readonly atUs: number; readonly by: string };

/**
 * A last-writer-wins number: merging discards the older version. Timestamps decide, and names break ties.
 *
 * Operation: `["add", n, clockUs]`.
 */
const LAST_WRITE: Mergeable<Written> = {
  initial: { value: 0, atUs: 0, by: "" },
  apply({ value, atUs }, by, [verb, n, clockUs]) {
    if (verb !== "add" || typeof n !== "number" || typeof clockUs !== "number")
      return err("add, a number, and the time by the clock on the wall");
    // A clock that is behind must not make this write lose to the one that it follows.
    return ok({ value: value + n, atUs: Math.max(clockUs, atUs + 1), by });
  },
  merge: (a, b) => (b.atUs > a.atUs || (b.atUs === a.atUs && b.by > a.by) ? b : a),
  valueOf: ({ value }) => value,
};

/** All replicas increment one shared number; of two concurrent updates, one is lost. */
export const LAST_WRITE_WINS = byGossip("last_write_wins", LAST_WRITE);

/** Each replica counts its own sales, so no update is lost (a grow-only counter CRDT). */
export const MERGED_COUNTERS = byGossip("merged_counters", GROWING_COUNTER);
