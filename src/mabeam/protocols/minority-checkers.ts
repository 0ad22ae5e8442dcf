/** The invariants that neither a corrupt coordinator nor a minority of bidders has its way. */

import { readObservations } from "#beam/kernel/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { firstProblem, variablesChecker } from "../checkers/index.ts";
import type { Proposal } from "../variables/index.ts";
import { toleratedLiars } from "./bid-caps.ts";
import { SOURCE } from "./checkers.ts";
import { TALLY_FACTS, type TallyFact } from "./coordinator-lies.ts";
import { standbyTimeoutUs } from "./pbft-standby.ts";
import { acceptsIn, isConclusive, verdictByQuorum } from "./pbft-tally.ts";
import { hasSafeguards } from "./safeguards.ts";
import type { ProtocolName } from "./settings.ts";

/** How the vote on it has ended; undefined while it is open. */
function endOf({ transitions }: Proposal): string | undefined {
  return transitions[1]?.state;
}

/** Judges each vote under `protocol` with safeguards once, when it ends. `dueOf` gives the end that the invariant demands and why, if it demands one. */
function endChecker(
  { protocol, ...description }: Pick<Checker, "id" | "title"> & { readonly protocol: ProtocolName },
  dueOf: (proposal: Proposal, world: WorldView) => readonly [end: string, why: string] | undefined,
): Checker {
  return {
    ...description,
    source: SOURCE,
    create(world) {
      const judged = new AppendMap<string, boolean>();
      const problemWith = (proposal: Proposal): string | undefined => {
        const end = endOf(proposal);
        if (proposal.protocol !== protocol || end === undefined || judged.has(proposal.id)) return undefined;
        const due = proposal.stakes === undefined ? dueOf(proposal, world) : undefined;
        judged.set(proposal.id, due !== undefined);
        return due === undefined || due[0] === end
          ? undefined
          : `proposal ${proposal.number} is ${end}, although ${due[1]}`;
      };
      return variablesChecker(
        {
          ...description,
          source: SOURCE,
          appliesTo: ({ proposals }) => proposals.some(({ id }) => judged.get(id)),
        },
        () => ({
          memory: [judged],
          ofChange: ({ proposals }, node) =>
            hasSafeguards(node) ? firstProblem(proposals, problemWith) : undefined,
        }),
      ).create(world);
    },
  };
}

/** For the standby's two calls for votes, the agreement and the entry in the log. */
const TAKEOVER_US = 1_000_000;
/** Any other input may be a fault that keeps an honest coordinator from its verdict too. */
const JUDGED: readonly string[] = ["propose", "set_coordinator_behaviour"];

const honestVerdict = endChecker(
  {
    id: "pbft_honest_verdict",
    title:
      "PBFT coordinator: without other faults, a proposal gets the verdict of its real ballots in time, whatever the coordinator does.",
    protocol: "pbft",
  },
  (proposal, { nodes, nowUs, inputs }) => {
    const lie = readObservations<TallyFact>(nodes, TALLY_FACTS, proposal.number).find(
      (fact) => "lie" in fact,
    );
    const isExpired = endOf(proposal) === "expired";
    // A forging replica can hold up the agreement, but does not change what the ballots say.
    const isHarmless = ({ atUs, action }: InputRecord): boolean =>
      atUs >= nowUs ||
      JUDGED.includes(action.kind) ||
      (!isExpired && "behaviour" in action && action.behaviour === "forging");
    const isJudged = inputs?.every(isHarmless);
    if (lie === undefined || isJudged !== true) return undefined;
    const tally = { electors: proposal.electorate.length, votes: lie.real };
    const hadTime = nowUs - lie.atUs > 2 * standbyTimeoutUs(proposal) + TAKEOVER_US;
    const isDue = isExpired ? hadTime : proposal.result !== undefined;
    return isDue && isConclusive(tally)
      ? [
          verdictByQuorum(tally),
          `${acceptsIn(lie.real)} of ${tally.electors} agents had given the coordinator a vote in favour`,
        ]
      : undefined;
  },
);

const minorityBounded = endChecker(
  {
    id: "auction_minority_bounded",
    title:
      "Auction: a minority never passes a change, and f or fewer bidders cannot defeat one that a majority wants.",
    protocol: "auction",
  },
  ({ electorate: { length: electors }, votes, result }) => {
    if (result === undefined) return undefined;
    const [inFavour, against] = [
      acceptsIn(votes),
      votes.filter(({ decision }) => decision === "reject").length,
    ];
    const why = `${inFavour} of ${electors} agents bid for it and ${against} against it`;
    if (2 * inFavour <= electors) return ["rejected", why];
    return against <= toleratedLiars(electors) ? ["accepted", why] : undefined;
  },
);

export const MINORITY_CHECKERS: readonly Checker[] = [honestVerdict, minorityBounded];
