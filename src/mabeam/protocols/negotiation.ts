/**
 * Negotiation by monotonic concession, with the coordinator as mediator. An offer is agreed when a majority accepts it
 * and nobody objects. Otherwise the next offer concedes half of the way back to the current values.
 */

import type { Blocking, Context } from "#beam/kernel/index.ts";
import { valuesAt } from "./amendment.ts";
import { keyOfValues, type Values, valuesOf } from "./messages.ts";
import { ballotsOf, isCutShort, poll } from "./poll.ts";
import type { Conclusion, Session } from "./session.ts";

export type Offer = {
  readonly values: Values;
  readonly accepts: number;
  readonly objectors: readonly string[];
};

export type NegotiationResult = { readonly protocol: "negotiation"; readonly offers: readonly Offer[] };

/** For the entry in the log. */
const RESERVE_US = 300_000;

export function* negotiation(ctx: Context, session: Session): Blocking<Conclusion<NegotiationResult>> {
  const offers: Offer[] = [];
  let values = valuesOf(session.proposal);
  let standing: Conclusion<NegotiationResult> | undefined;
  for (let position = 0.5; ; position /= 2) {
    const [startUs, offered] = [ctx.now(), values];
    const label = `Offer ${offers.length + 1}`;
    const answers = yield* poll(ctx, session, {
      label,
      kinds: ["offer", "response"],
      candidates: () => [offered],
      isOptional: standing !== undefined,
    });
    if (standing !== undefined && isCutShort(session, answers)) return standing;
    const ballots = ballotsOf(answers);
    const accepts = ballots.filter(({ decision }) => decision === "accept").length;
    const objectors = ballots.filter(({ objects }) => objects).map(({ agent }) => agent);
    offers.push({ values, accepts, objectors });
    const isAgreed = accepts >= session.majority && objectors.length === 0;
    const next = valuesAt(session, position);
    const isOver =
      offers.length >= session.settings.roundsMax || session.leftUs() < ctx.now() - startUs + RESERVE_US;
    const verdict = isAgreed ? "accepted" : "rejected";
    standing = { verdict, values, ballots, result: { protocol: "negotiation", offers } };
    if (isAgreed || isOver || next === undefined || keyOfValues(next) === keyOfValues(values))
      return standing;
    values = next;
  }
}
