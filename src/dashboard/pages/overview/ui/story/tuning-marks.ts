/**
 * What the cluster picture marks of the tuning loop at one moment.
 *
 * Invariant: while the cards tell of a vote, a trial or a change, the picture has no ballots of another vote.
 */

import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { variableTitle } from "#analysis/narration/variable-wording.ts";
import { ballotOf } from "#analysis/narration/vote-wording.ts";
import type { TuningMarks } from "../../../../parts/picture/cluster/marks.ts";
import type { Note } from "../../../../parts/picture/cluster/wording.ts";
import { shortened } from "../../../../parts/widgets/words.ts";
import type { ChangeData, TuningData } from "../../view/tuning-data.ts";

/** At normal speed a vote is over within a frame, so its paths and its ballots stay this long. */
const SHOWN_US = { paths: 1_500_000, ballots: 4_000_000 } as const;
/** A score that is further below the one from before a drift is marked. */
const SCORE_TOLERANCE = 0.05;
const VALUE_LENGTH_MAX = 16;

/** `named` is the variable that the page names elsewhere, so that its values need no title here. */
export function marksOf(
  { nowUs, nodes, leader }: ClusterPictureData,
  loop: TuningData,
  named?: string,
): TuningMarks {
  const vote = loop.told ? loop.told.vote : (loop.vote ?? loop.lastVote);
  const ageUs = nowUs - (vote?.decidedUs ?? nowUs);
  // After a change of the data, the result comes from training and not from a vote.
  const isTold = loop.told !== null && loop.dip === null;
  // The ballots stay with the cards, unless a fault has followed or a rule has overruled them.
  const isCalm = nodes.every(({ status, isCutOff }) => status === "up" && !isCutOff);
  const isKept = isTold && isCalm && !vote?.byInterest?.isOverruled && vote?.state !== "rolled_back";
  const votes = vote !== null && (isCalm || isTold) && (isKept || ageUs < SHOWN_US.ballots) ? vote.votes : [];
  const noteOf = (
    verb: string,
    { variable, words }: ChangeData,
    value: string,
    isTitled = variable !== named,
  ): Note => {
    const short = shortened(value, VALUE_LENGTH_MAX) + (words.unit ? ` ${words.unit}` : "");
    const title = isTitled ? `${variableTitle(words)} ` : "";
    return { tone: "vote", text: `${verb} ${title}${short}`, short: `${title || `${verb} `}${short}` };
  };
  const tried = loop.agentTrial;
  const notesOn = (node: number): readonly Note[] => {
    if (vote !== null && votes.length > 0)
      return node === leader && !isTold ? [noteOf("vote:", vote, vote.candidate, true)] : [];
    if (tried?.node !== node) return [];
    const short = `${tried.title} ${shortened(tried.value, VALUE_LENGTH_MAX)}`;
    return [{ tone: "vote", text: `tried ${short}`, short }];
  };
  return {
    trials: loop.leases.map((trial) => ({
      nodes: trial.leased,
      note:
        trial.purpose === "holdback"
          ? noteOf("back on", trial, trial.current)
          : noteOf("trying", trial, trial.candidate),
    })),
    votes,
    ballots: Object.fromEntries(votes.map((one) => [one.agent, ballotOf(one, vote?.byInterest)])),
    interests: loop.interests,
    isVoting: ageUs < SHOWN_US.paths && votes.some(({ stage }) => stage !== "evaluating"),
    lowScore: loop.dip ? loop.dip.before - SCORE_TOLERANCE : null,
    notes: nodes.map((_, node) => notesOn(node)),
  };
}
