/** A vote as agents above a bar that fills towards its threshold. An auction's bar has the widths of the bids. */

import type { ReactNode } from "react";
import { isByInterest, tallyText } from "#analysis/narration/vote-wording.ts";
import type { InterestSide } from "#mabeam/platform/index.ts";
import { Link } from "../../../../../parts/picture/links.tsx";
import { Box, type Fill, Label } from "../../../../../parts/picture/shapes.tsx";
import { formatDuration } from "../../../../../parts/widgets/format.ts";
import type { ShownProposal, Voter } from "../../../view/proposals/assigns.ts";
import { isBelieved } from "../lie-text.ts";
import { neededIn, otherRuleOf, ruleText } from "../outcome.ts";
import { bidsOf, isLiar, isSwayed, percent, shareFor, sharesOf, splitOutcome, verdictOf } from "../tally.ts";
import {
  fitted,
  Heading,
  MARGIN,
  Ribbon,
  type SceneProps,
  SegmentBox,
  segmentsOf,
  Threshold,
  toneOf,
  VoterShape,
} from "./parts.tsx";
import { CoordinatorRow } from "./safeguards.tsx";

const BAR_HEIGHT = 48;
const VOTES = { accept: "for", reject: "against", abstain: "abstains" } as const;

function measuredText(measured: number | null): string {
  if (measured === null) return "";
  const size = Math.abs(100 * measured);
  return `${measured < 0 ? "−" : "+"}${size > 999 ? "999" : size.toFixed(size < 9.95 ? 1 : 0)}%`;
}

function voteText({ agent, decision }: Voter, shown: ShownProposal | null): string {
  const hasVeto = shown?.byInterest?.sides.some(
    ({ agents, ballot }) => ballot.isVeto && agents.includes(agent),
  );
  return decision === null ? "" : decision === "reject" && hasVeto ? "veto" : VOTES[decision];
}

function fillOf({ stage, decision, isMisreported }: Voter): Fill {
  if (isMisreported) return "solid";
  return decision === null ? "dashed" : stage === "counted" ? "solid" : "tint";
}

export function TallyScene(props: SceneProps): ReactNode {
  const { canvas, data, voters, controlOf } = props;
  const { shown } = data;
  const bids = shown === null ? undefined : bidsOf(shown);
  const segments = segmentsOf(bids ?? sharesOf(voters), canvas);
  const pitch = (canvas.width - 2 * MARGIN) / voters.length;
  const radius = Math.min(28, 0.44 * pitch);
  const [agentY, barY] = canvas.isNarrow ? [170, 258] : [150, 238];
  // On a phone, a label of size 10 makes the picture scroll sideways, so it is used only where a larger one has no room.
  const size = pitch > 55 ? 13 : pitch > 40 ? 12 : 10;
  const isLoss = shown?.metricName.endsWith("loss") === true;
  // Weights and bids are known only once the vote is decided.
  const hasBar =
    shown !== null &&
    (bids !== undefined ||
      shown.byInterest !== undefined ||
      (data.protocol !== "weighted" && data.protocol !== "auction"));
  return (
    <>
      <Heading {...{ canvas, shown }} />
      <TopRow {...props} voters={segments.map(({ voter }) => voter)} />
      {segments.map((segment, at) => {
        const { voter, share } = segment;
        const x = MARGIN + pitch * (at + 0.5);
        const vote = voteText(voter, shown);
        const note = bids
          ? percent(share)
          : voter.stage === "late"
            ? "late"
            : voter.isCorrected
              ? "corrected"
              : "";
        const lines = voter.isMisreported ? ["falsely", "for"] : [vote, note].filter(Boolean);
        return (
          <g key={voter.agent}>
            {hasBar ? (
              <>
                <Ribbon
                  from={{ x: x - radius / 2, width: radius, y: agentY + radius + 22 }}
                  to={{ ...segment, y: barY }}
                  tone={toneOf(voter)}
                />
                <SegmentBox {...{ segment, lines }} y={barY} height={BAR_HEIGHT} fill={fillOf(voter)} />
              </>
            ) : null}
            <VoterShape {...{ voter, radius, controlOf }} at={{ x, y: agentY }} />
            {pitch < 30 ? null : (
              <>
                <Label at={{ x, y: agentY + radius + 11 }} size={size}>
                  {shown?.source === "live"
                    ? ""
                    : `${isLoss && pitch > 90 && voter.measured !== null ? "loss " : ""}${measuredText(voter.measured)}`}
                </Label>
                <Label at={{ x, y: agentY - radius - 12 }} size={size} tone="bad" isBold>
                  {isLiar(voter) ? "lying" : fitted(voter.fault ?? "", pitch, size)}
                </Label>
              </>
            )}
          </g>
        );
      })}
      {hasBar ? <Result {...props} shown={shown} barY={barY} /> : null}
    </>
  );
}

function TopRow(props: SceneProps): ReactNode {
  const { protocol, shown } = props.data;
  if (protocol === "pbft") return <CoordinatorRow {...props} />;
  if (shown === null) return null;
  if (isByInterest(shown.byInterest)) return <InterestTitles {...props} sides={shown.byInterest.sides} />;
  if (shown.byInterest !== undefined) return null;
  return <Rounds {...props} shown={shown} />;
}

/** Each interest's title, above those of its agents that stand together. */
function InterestTitles({
  canvas,
  voters,
  sides,
}: SceneProps & { readonly sides: readonly InterestSide[] }): ReactNode {
  const pitch = (canvas.width - 2 * MARGIN) / voters.length;
  const [y, size] = canvas.isNarrow ? [122, 11] : [82, 15];
  return sides.map(({ ballot, title, agents }) => {
    const from = voters.findIndex(({ agent }) => agents.includes(agent));
    const end = voters.findIndex(({ agent }, at) => at > from && !agents.includes(agent));
    const width = pitch * ((end < 0 ? voters.length : end) - from);
    const x = MARGIN + pitch * from;
    return from < 0 ? null : (
      <g key={ballot.interest}>
        <Label at={{ x: x + width / 2, y }} size={size} isBold>
          {fitted(title, width, size)}
        </Label>
        <Link from={{ x: x + 6, y: y + 13 }} to={{ x: x + width - 6, y: y + 13 }} tone="neutral" />
      </g>
    );
  });
}

type ShownProps = SceneProps & { readonly shown: ShownProposal };

function Result({ canvas, data, shown, barY }: ShownProps & { readonly barY: number }): ReactNode {
  const { voters, state, durationUs, lie } = shown;
  // While a lie is being refused, the Raft log has no ballots yet.
  const [inFavour = 0, against = 0] =
    lie && shown.result === null
      ? ["accept", "reject"].map((side) => lie.real.filter(({ decision }) => decision === side).length)
      : [shown.for, shown.against];
  const [bids, needed, verdict] = [bidsOf(shown), neededIn(shown, data), verdictOf(shown)];
  const hasThreshold = bids !== undefined || otherRuleOf(shown, data) === undefined;
  const x = MARGIN + (canvas.width - 2 * MARGIN) * (bids || !hasThreshold ? 0.5 : needed / voters.length);
  const rule = bids ? "the larger sum of bids wins" : ruleText(shown, data);
  const tally = bids
    ? `${percent(shareFor(bids))} of the bids for`
    : tallyText({ ...shown, for: inFavour, against });
  // A vote is decided as soon as enough ballots are in, so its count leaves out the rest.
  const late = bids || shown.byInterest ? 0 : voters.filter(({ stage }) => stage === "late").length;
  const { ofVote, since } = splitOutcome(shown);
  const lateText = late > 0 ? `, ${late} came later` : "";
  const end =
    since === undefined ? lateText : `${canvas.isNarrow ? "" : lateText}. Now ${since.toLowerCase()}.`;
  const took =
    durationUs === null || (end !== "" && canvas.isNarrow) ? "" : ` after ${formatDuration(durationUs)}`;
  const isTrouble = state === "expired" || state === "rolled_back";
  const isWrong = isSwayed(shown) || isBelieved(shown);
  const tone = isWrong ? "bad" : isTrouble ? "warning" : verdict === "accepted" ? "good" : "neutral";
  const bottom = barY + BAR_HEIGHT;
  return (
    <>
      {hasThreshold ? <Threshold x={x} top={barY - 8} bottom={bottom + 8} /> : null}
      <Label at={{ x: Math.min(x, canvas.width - 60), y: bottom + 18 }} isBold>
        {rule}
      </Label>
      <Label at={{ x: canvas.width / 2, y: bottom + 46 }} size={canvas.isNarrow ? 13 : 18} tone={tone} isBold>
        {shown.refinement?.isVoting === false
          ? "The vote follows the last round"
          : `${ofVote}${took}: ${tally}${end}`}
      </Label>
    </>
  );
}

interface Round {
  readonly values: readonly unknown[];
  readonly note: string;
  readonly isBlocked?: boolean;
  /** It has not ended, and has no values yet. */
  readonly isRunning?: boolean;
}

function roundsIn({ result, refinement, needsNoTrial }: ShownProposal): readonly Round[] {
  if (needsNoTrial) return [];
  const ended = result?.protocol === "refinement" ? result.rounds : refinement?.rounds;
  if (ended !== undefined)
    return [
      ...ended.map(({ values, quality }) => ({ values, note: `gain ${percent(quality)}` })),
      ...(refinement?.isVoting === false ? [{ values: ["…"], note: "measuring", isRunning: true }] : []),
    ];
  if (result?.protocol !== "negotiation") return [];
  return result.offers.map(({ values, accepts, objectors: { length } }) => ({
    values,
    note: length > 0 ? `${length} object` : `${accepts} for`,
    isBlocked: length > 0,
  }));
}

/** The values that refinement or negotiation has gone through before the vote; otherwise what the agents measure. */
function Rounds({ canvas: { width, isNarrow }, shown }: ShownProps): ReactNode {
  const { result, metricName, voters, source, changes } = shown;
  const all = roundsIn(shown);
  if (all.length === 0)
    return voters.every(({ measured }) => measured === null) ? null : (
      <Label at={{ x: width / 2, y: isNarrow ? 100 : 80 }} tone="neutral" size={isNarrow ? 12 : 14}>
        {fitted(
          source === "live"
            ? "All agents vote on one trial"
            : `Each agent measures the change in ${metricName}`,
          width,
          isNarrow ? 11 : 14,
        )}
      </Label>
    );
  const steps = all.map((step, at) => ({ ...step, number: at + 1 })).slice(isNarrow ? -3 : -7);
  const pitch = isNarrow ? 116 : 134;
  const left = (width - pitch * steps.length + 20) / 2;
  const asked = result === null ? changes[0]?.value : changes[0]?.proposedValue;
  const isOffer = result?.protocol === "negotiation";
  const newest = all.findLastIndex(({ isRunning }) => !isRunning) + 1;
  const boxes = steps.map(({ values, note, isBlocked, isRunning, number }, at) => (
    <Box
      key={number}
      at={{ x: left + pitch * at, y: 47 }}
      width={pitch - 20}
      height={52}
      tone={isBlocked ? "warning" : number === newest ? "accent" : "neutral"}
      fill={isRunning ? "dashed" : isBlocked || number === newest ? "tint" : "plain"}
    >
      {at === 0 ? null : <Link from={{ x: -19, y: 26 }} to={{ x: -2, y: 26 }} tone="neutral" hasArrow />}
      {[`${isOffer ? "offer" : "round"} ${number}`, values.join(", "), note].map((line, row) => (
        <Label key={line} at={{ x: pitch / 2 - 10, y: 11 + 15 * row }} isBold={row === 1}>
          {fitted(line, pitch - 24, 12)}
        </Label>
      ))}
    </Box>
  ));
  if (left < 200 || isOffer) return boxes;
  const lines = [
    asked === undefined ? "In each round," : `Proposed: ${asked}. In each round,`,
    "the agents try it and amend it",
  ];
  return (
    <>
      {lines.map((line, row) => (
        <Label key={line} at={{ x: left - 10, y: 65 + 16 * row }} anchor="end" tone="neutral">
          {line}
        </Label>
      ))}
      {boxes}
    </>
  );
}
