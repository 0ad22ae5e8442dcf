/** The order of priority between interests: service-level objectives (SLOs), then limits, then the protocol. */

import { readObservations } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { roleOf } from "../../../agents/role.ts";
import { CAST_VOTES, type CastVote } from "../../../agents/vote-record.ts";
import { VOTING_POLICY } from "../../../agents/voting-policy.ts";
import { firstProblem } from "../../../checkers/index.ts";
import { quorumSize } from "../../../pbft/index.ts";
import { type ProtocolResult, resultOf } from "../../../protocols/index.ts";
import { type Proposal, type Stance, type Vote, variableOf } from "../../../variables/index.ts";
import { interestStateOf } from "../../interests/index.ts";
import { type Effect, includesValues, studyOf, type Trial, TUNING, valuesOf } from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { changedProposals, openedIn, type Step, stepChecker } from "./observers.ts";

/** `objection` says why the contest's outcome is wrong. */
function contestChecker(
  description: Pick<Checker, "id" | "title">,
  isSubject: (contest: Contest, step: Step) => boolean,
  objection: (contest: Contest, step: Step) => string | undefined,
): Checker {
  return stepChecker<Contest>(description, {
    subjects: (step) => contestsIn(step).filter((one) => isSubject(one, step)),
    problemWith(contest, step) {
      const why = objection(contest, step);
      return why && `${changeText(contest.trial)} is ${contest.isAccepted ? "accepted" : "rejected"}, ${why}`;
    },
  });
}

/** A voting policy and a role may revise any ballot. */
function hasOwnBallots({ nodes: [node] }: Step): boolean {
  const { beforeVote, declineVote } = (node && roleOf(node)) ?? {};
  return beforeVote === undefined && declineVote === undefined && !node?.code.has(VOTING_POLICY);
}

// A decided vote between interests, as the invariants see it: the trial's effects beside the limits, and the ballots.
//
// Their thresholds are wider than the loop's, so that they judge only the cases that are beyond doubt.

/** An effect is plain from this size and so many standard errors, and a level from this share of its limit. */
const PLAIN = { gain: 0.1, z: 3, margin: 0.05 } as const;

/** 1 for a plain gain, -1 for a plain loss, and else 0. */
function signOf(effect: Pick<Effect, "gain" | "error"> | undefined, least: number = PLAIN.gain): number {
  const { gain = 0, error = null } = effect ?? {};
  return error !== null && Math.abs(gain) > Math.max(least, PLAIN.z * error) ? Math.sign(gain) : 0;
}

/** One interest in a contest. */
interface Side extends Stance {
  readonly sign: number;
  /** The share of its limit by which it is past it, with the old and with the new values. */
  readonly excess: readonly [old: number, next: number];
  /** Whether it has lost anything that its limit, or else the rule for undeclared interests, may protect. */
  readonly mayVeto: boolean;
  readonly acceptsNoLoss: boolean;
}

interface Contest {
  readonly proposal: Proposal;
  readonly trial: Trial;
  readonly sides: readonly Side[];
  readonly isAccepted: boolean;
  /** Whether the trial has shown that the change improves a missed SLO. */
  readonly isRepair: boolean;
  /** Whether neither an SLO nor a constraint has decided the trial. */
  readonly isOrdinary: boolean;
  /** The ballots that differ from those of their interests. */
  readonly lies: readonly Vote[];
  /** The electors whose own ballot is there and is that of their interest. */
  readonly honest: readonly string[];
}

function isPlainlyPast(excess: number): boolean {
  return excess > PLAIN.margin;
}

function sideOf(stance: Stance, { effects }: Trial, { loop }: Step): Side {
  const [{ limit }, effect] = [stance, effects?.[stance.interest]];
  const interest = loop.interests.find(({ id }) => id === stance.interest);
  const excessOf = (value: number | undefined): number =>
    limit === null || value === undefined
      ? -1
      : ((interest?.goal.isMaximized ? -1 : 1) * (value - limit)) / (Math.abs(limit) || Math.abs(value) || 1);
  const excess = [excessOf(effect?.current), excessOf(effect?.candidate)] as const;
  const acceptsNoLoss = interest?.isImplicit === true && limit === null;
  const mayVeto = (effect?.gain ?? 0) < 0 && (acceptsNoLoss || excess[1] > -PLAIN.margin);
  return { ...stance, sign: signOf(effect), excess, mayVeto, acceptsNoLoss };
}

/** The votes between interests that this step has ended with a verdict. */
function contestsIn(step: Step): readonly Contest[] {
  return changedProposals(step).flatMap((proposal): readonly Contest[] => {
    const { id, stakes, transitions, votes } = proposal;
    const end = transitions[1]?.state;
    if (stakes === undefined || (end !== "accepted" && end !== "rejected")) return [];
    const trial = step.after[TUNING].trials.find((one) => one.proposal === id && one.stakes !== undefined);
    if (trial === undefined || step.before.proposals.some((one) => one.id === id && one.state !== "open"))
      return [];
    const { verdict, finding: { kind } = {}, decidedBy } = trial;
    const lies = votes.filter(
      ({ agent, decision, score }) =>
        !stakes.stances.some(
          (one) => one.agents.includes(agent) && one.decision === decision && one.score === score,
        ),
    );
    return [
      {
        ...{ proposal, trial, lies, isAccepted: end === "accepted" },
        sides: stakes.stances.map((stance) => sideOf(stance, trial, step)),
        isRepair: verdict === "better" && kind === "slo",
        isOrdinary: decidedBy === undefined && (kind === undefined || kind === "spillover"),
        honest: votes.flatMap((vote) => (lies.includes(vote) ? [] : vote.agent)),
      },
    ];
  });
}

/** Whether fewer than a third of the electors have lied, and fewer than a third have not voted. */
function isSound({ proposal: { electorate, votes }, lies }: Contest): boolean {
  return 3 * Math.max(lies.length, electorate.length - votes.length) < electorate.length;
}

const votesForOwn = contestChecker(
  {
    id: "interests_vote_for_own",
    title: "An honest agent votes for a change that helps its own interest, and against one that harms it.",
  },
  ({ isOrdinary }, step) => isOrdinary && hasOwnBallots(step),
  ({ proposal, sides }, { nodes }) =>
    firstProblem(readObservations<CastVote>(nodes, CAST_VOTES, proposal.number), (vote) => {
      const { sign = 0, interest } = sides.find(({ agents }) => agents.includes(vote.agent)) ?? {};
      return sign === 0 ||
        vote.decision === (sign > 0 ? "accept" : "reject") ||
        /^Byzantine/.test(vote.reason)
        ? undefined
        : `and ${vote.agent} has voted ${vote.decision} although ${interest} ${sign > 0 ? "gains" : "loses"}`;
    }),
);

const limitsHold = contestChecker(
  {
    id: "interests_limits_hold",
    title: "No accepted change takes an interest past its limit, unless it improves a missed SLO.",
  },
  ({ isAccepted, isRepair }) => isAccepted && !isRepair,
  ({ sides, isOrdinary }) => {
    // An interest that is undeclared, or past its limit anyway, gives way to a constraint or a limit that is restored.
    const isPreference = isOrdinary && !sides.some(({ excess }) => excess[0] > 0 && excess[1] <= 0);
    const lost = sides.find(
      ({ sign, excess, acceptsNoLoss }) =>
        sign < 0 && (excess[1] > 0 ? excess[0] <= 0 || isPreference : acceptsNoLoss && isPreference),
    );
    return lost && `although it takes ${lost.interest} past its limit`;
  },
);

const sloComesFirst = contestChecker(
  { id: "interests_slo_comes_first", title: "No interest can veto a change that improves a missed SLO." },
  (contest) => contest.isRepair && isSound(contest),
  ({ isAccepted }) => (isAccepted ? undefined : "although it improves a missed SLO"),
);

function restoredIn({ sides }: Contest): Side | undefined {
  const isUnopposed = sides.every(({ mayVeto }) => !mayVeto);
  return sides.find(
    ({ sign, excess }) => sign > 0 && isPlainlyPast(excess[0]) && (excess[1] <= 0 || isUnopposed),
  );
}

const restoresLimit = contestChecker(
  {
    id: "interests_restore_limit",
    title:
      "A change that brings an interest back within or closer to its limit, and takes no other past its own, passes.",
  },
  (contest) =>
    contest.isOrdinary &&
    isSound(contest) &&
    restoredIn(contest) !== undefined &&
    contest.sides.every(
      ({ mayVeto, acceptsNoLoss, excess }) => !mayVeto || acceptsNoLoss || isPlainlyPast(excess[0]),
    ),
  (contest) =>
    contest.isAccepted ? undefined : `although it restores the limit of ${restoredIn(contest)?.interest}`,
);

type Member = (ProtocolResult & { protocol: "hierarchical" })["clusters"][number];

/** The verdict of the protocol if every agent casts its interest's ballot. Undefined if it depends on a liar's weight. */
function acceptsByRule({ proposal, sides, honest }: Contest): boolean | undefined {
  const result = resultOf(proposal);
  const voting = (decision: Side["decision"]): readonly string[] =>
    sides.flatMap((one) => (one.decision === decision ? one.agents : []));
  const [pro, contra] = [voting("accept"), voting("reject")];
  switch (result?.protocol) {
    case "weighted": {
      const isMajority = pro.length > contra.length;
      if (3 * (isMajority ? contra : pro).length < proposal.electorate.length) return isMajority;
      const known = result.weights.filter(({ agent }) => honest.includes(agent));
      const all = known.map(({ weight }) => weight);
      const weigh = (agents: readonly string[], unknown: number): number =>
        sumBy(agents, (name) => known.find(({ agent }) => agent === name)?.weight ?? unknown);
      const [least, most] = [Math.min(...all), Math.max(...all)];
      const isSure = weigh(pro, least) > weigh(contra, most);
      return isSure || weigh(pro, most) <= weigh(contra, least) ? isSure : undefined;
    }
    case "pbft":
      return pro.length > 0 && pro.length >= quorumSize(pro.length + contra.length);
    case "hierarchical": {
      // Each cluster votes as a block, with as many votes as it has agents that do not abstain.
      const votesOf = (member: Member): number => {
        if (typeof member === "string") return Number(pro.includes(member)) - Number(contra.includes(member));
        const blocks = member.map(votesOf);
        return sumBy(blocks, Math.abs) * (sumBy(blocks, Number) > 0 ? 1 : -1);
      };
      return votesOf(result.clusters) > 0;
    }
    case "negotiation":
      return pro.length > 0 && contra.length === 0;
    case "auction":
      return sumBy(sides, ({ score, agents }) => score * agents.length) > 0;
    default:
      return pro.length > contra.length;
  }
}

function isWithinLimits(contest: Contest): boolean {
  return (
    contest.isOrdinary &&
    isSound(contest) &&
    contest.sides.every(({ mayVeto, excess }) => !mayVeto && (excess[0] <= 0 || excess[1] >= excess[0]))
  );
}

function againstRule(contest: Contest): string | undefined {
  return acceptsByRule(contest) === !contest.isAccepted
    ? `but not by the rule of ${contest.proposal.protocol ?? "majority"}`
    : undefined;
}

const protocolDecides = contestChecker(
  {
    id: "interests_protocol_decides",
    title: "Within the limits, the protocol's rule decides between the agents that do not abstain.",
  },
  (contest) => contest.lies.length === 0 && isWithinLimits(contest),
  againstRule,
);

const liarsChangeNothing = contestChecker(
  {
    id: "interests_liars_change_nothing",
    title:
      "Fewer than a third of the agents can neither veto nor pass a change by lying about their interests.",
  },
  (contest) => contest.lies.length > 0 && isWithinLimits(contest),
  (contest) => againstRule(contest) && `because ${contest.lies.map(({ agent }) => agent).join(" and ")} lied`,
);

const UNOPPOSED_LOSS_MAX = 0.05;

/** The interest's net loss in the accepted changes since it last had a say, by a vote against one or by giving way to an SLO. */
function unopposedEffect(trials: readonly Trial[], id: string): { gain: number; error: number } {
  let [gain, variance] = [0, 0];
  for (const { vote, stakes, effects } of trials) {
    const effect = effects?.[id];
    if (vote !== "accepted" || effect === undefined) continue;
    const error = effect.error ?? 1;
    const { decision } = stakes?.stances.find(({ interest }) => interest === id) ?? {};
    gain = decision === "reject" || stakes?.priority === "slo" ? 0 : Math.min(0, gain + effect.gain);
    variance = gain === 0 ? 0 : variance + error * error;
  }
  return { gain, error: Math.sqrt(variance) };
}

const lossesAddUp = contestChecker(
  {
    id: "interests_losses_add_up",
    title: "Small losses of an interest do not add up to a large one without a vote against them.",
  },
  ({ isAccepted }) => isAccepted,
  ({ sides }, { after }) => {
    const lost = sides.find(
      ({ interest }) => signOf(unopposedEffect(after[TUNING].trials, interest), UNOPPOSED_LOSS_MAX) < 0,
    );
    return lost && `and ${lost.interest} has not objected to any of the losses that it adds to`;
  },
);

/** Says how a trial goes back to values that the team has left, if it does. */
export function describeStepBack(tried: Trial, { before }: Step): string | undefined {
  const { trials, interests } = before[TUNING];
  const [id, values] = [tried.interest ?? "", valuesOf(tried.changes)];
  const left = trials.find(
    (one) =>
      one.vote === "accepted" &&
      one.stakes?.priority !== "slo" &&
      one.study === tried.study &&
      one.epoch === tried.epoch &&
      signOf(one.effects?.[id]) < 0 &&
      one.changes.length === tried.changes.length &&
      one.changes.every(
        ({ variable, baseValue, baseVersion }) =>
          values[variable] === baseValue && variableOf(before, variable)?.version === baseVersion + 1,
      ),
  );
  const { observations, memory } = studyOf(before[TUNING], tried.study);
  // An SLO and a limit outrank the vote, and a miss also drops the evidence on refused values.
  const isUrgent = memory?.misses.slos.length !== 0 || interests?.pastLimit.includes(id);
  // If another variable has moved since, the old values make a new point.
  const point = { ...memory?.values, ...values };
  const isKnown =
    includesValues({ ...left?.from, ...values }, point) &&
    observations.some((one) => includesValues(one.values, point));
  return left === undefined || isUrgent || !isKnown
    ? undefined
    : `${tried.by} tries ${changeText(tried)} again, although the team has voted for ${changeText(left)}`;
}

const teamSettles = stepChecker<Trial>(
  {
    id: "interests_team_settles",
    title:
      "Under the same conditions, an outvoted interest does not go back to the values that the team has left.",
  },
  {
    subjects: (step) => openedIn(step).filter(({ interest }) => interest !== undefined),
    problemWith: describeStepBack,
  },
);

/** A replica that catches up may apply a vote and a later order in one step. */
function hasEarlierOrders({ before, after }: Step): boolean {
  const [old, { moved, limits }] = [interestStateOf(before[TUNING]), interestStateOf(after[TUNING])];
  return old.moved === moved && old.limits === limits && Object.keys({ ...moved, ...limits }).length > 0;
}

export const ordersTakeEffect = contestChecker(
  {
    id: "interests_orders_take_effect",
    title: "A moved agent and a changed limit count from the next vote on.",
  },
  (_contest, step) => hasEarlierOrders(step),
  ({ sides }, { before }) => {
    const { moved, limits } = interestStateOf(before[TUNING]);
    return firstProblem(sides, ({ interest, agents, limit }) => {
      const agent = agents.find((one) => Object.hasOwn(moved, one) && moved[one] !== interest);
      if (agent !== undefined)
        return `with ${agent} counted for ${interest} after its move to ${moved[agent]}`;
      return Object.hasOwn(limits, interest) && limits[interest] !== limit
        ? `under an earlier limit of ${interest}`
        : undefined;
    });
  },
);

export const INTEREST_CHECKERS: readonly Checker[] = [
  votesForOwn,
  limitsHold,
  sloComesFirst,
  restoresLimit,
  protocolDecides,
  liarsChangeNothing,
  lossesAddUp,
  teamSettles,
];
