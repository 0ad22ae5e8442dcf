/** Votes between interests for table tests, with one character for each elector. */

import type { Priority, Proposal, Stakes, Stance } from "../../variables/index.ts";

const SIDES = [
  { mark: "+", decision: "accept", cause: "gain" },
  { mark: "-", decision: "reject", cause: "loss" },
  { mark: "0", decision: "abstain", cause: "unaffected" },
] as const;

/** Six agents gain, and four lose. */
export const SPEED_WINS = "++++++----";

/**
 * `due` has the votes that the evidence gives, and `cast` the ballots: `+` for, `-` against, `0` an abstention and `.` none.
 * `sizes` are the measured gain and loss.
 */
export function contestOf(
  priority: Priority,
  due: string,
  cast = due,
  sizes = { gain: 100, loss: 100 },
): Pick<Proposal, "electorate" | "votes"> & { readonly stakes: Stakes } {
  const electorate = [...due].map((_, at) => ({ agent: `a${at}`, incarnation: 1, weight: 1, node: at }));
  const scores = { accept: sizes.gain, reject: -sizes.loss, abstain: 0 };
  const stances = SIDES.map(({ mark, decision, cause }): Stance => {
    const agents = electorate.flatMap(({ agent }, at) => (due[at] === mark ? agent : []));
    return {
      interest: cause,
      agents,
      decision,
      cause,
      score: scores[decision],
      current: 1,
      candidate: 1,
      limit: null,
    };
  });
  const votes = electorate.flatMap(({ agent, incarnation }, at) => {
    const { decision } = SIDES.find(({ mark }) => mark === cast[at]) ?? {};
    return decision
      ? { agent, incarnation, decision, score: scores[decision], reason: "measured", index: 1 }
      : [];
  });
  return { electorate, votes, stakes: { priority, stances } };
}
