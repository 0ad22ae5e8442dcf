/** Weighted voting: the same ballots as two stacked bars, without and with the cap, against the 50% line. */
import type { ReactNode } from "react";
import { labelAgent, pluralize } from "#beam/base/index.ts";
import { Control } from "../../../../../parts/picture/control.tsx";
import { Label } from "../../../../../parts/picture/shapes.tsx";
import type { ShownProposal, Voter } from "../../../view/proposals/assigns.ts";
import {
  isLiar,
  isSwayed,
  isTurnedByWeights,
  percent,
  type Share,
  shareFor,
  sharesOf,
  type Verdict,
  verdictByShares,
  verdictOf,
  type Weights,
  wholePercents,
} from "../tally.ts";
import {
  Heading,
  MARGIN,
  Ribbon,
  type SceneProps,
  type Segment,
  SegmentBox,
  segmentsOf,
  Threshold,
  toneOf,
} from "./parts.tsx";

const HEIGHT = 72;

interface WeightsProps extends SceneProps {
  readonly shown: ShownProposal;
  readonly weights: Weights;
}

function linesOf({ voter, width }: Segment, weight: string, note: string | undefined): readonly string[] {
  const vote = { accept: "for", reject: "against", abstain: "abstains" }[voter.decision ?? "abstain"];
  const [name, side] = [
    labelAgent(voter.agent, width > 130 ? "words" : "number"),
    voter.decision === null ? "no vote" : vote,
  ];
  return [name, weight, note !== undefined && width > 150 ? `${side}, ${note}` : side];
}

/** What the agents on the left, who are in favour, and those on the right have to go on. */
function sideText(
  { voters, byInterest, needsNoTrial }: ShownProposal,
  decision: Voter["decision"],
  isNarrow: boolean,
): string {
  const side = voters.filter((voter) => voter.decision === decision);
  const liars = side.filter(isLiar).length;
  const lie = side.some(({ fault }) => fault === "equivocating") ? "false votes" : "false expertise";
  if (liars > 0)
    return `${liars} lying: ${lie}${isNarrow || lie === "false votes" ? "" : " and false votes"}`;
  if (side.length === 0) return "";
  const interests = byInterest?.sides.flatMap(({ ballot, title }) =>
    ballot.decision === decision ? title : [],
  );
  if (interests?.length === 1)
    return isNarrow ? `${interests[0]}` : `${interests[0]}: ${pluralize(side.length, "honest agent")}`;
  if (needsNoTrial) return `${side.length} ${decision === "accept" ? "for" : "against"}`;
  return `${side.length} ${isNarrow ? "see" : "honest, measured"} ${decision === "accept" ? "a gain" : "no gain"}`;
}

/** The cap in effect. The joint cap on fewer than a third of the agents can hold each of them below `capPercent`. */
function findCapPercent({ capped, isCapped }: Weights, capPercent: number): number {
  const largest = Math.round(100 * Math.max(...capped.map(({ share }) => share)));
  return isCapped ? Math.min(capPercent, largest) : capPercent;
}

function titlesOf(
  { capped, isCapped }: Weights,
  cap: number,
  isNarrow: boolean,
  isTurned: boolean,
): readonly string[] {
  if (isTurned && isCapped) return ["With one vote each", `By expertise, capped at ${cap}%`];
  const few = Math.floor(50 / cap);
  const purpose =
    few === 0
      ? ""
      : `, so ${few === 1 ? "one agent" : `${few} agents`} cannot win${isNarrow ? "" : " alone"}`;
  const capTitle =
    cap * capped.length <= 100
      ? "With the cap: equal shares"
      : `Cap ${isNarrow ? `${cap}%` : `of ${cap}% each`}${purpose}`;
  return isCapped
    ? ["Without the cap", capTitle]
    : [
        "With one vote each",
        cap < 100 ? `By expertise, none above the ${cap}% cap` : "By expertise, with no cap",
      ];
}

export function WeightsScene({ canvas, data, shown, weights, controlOf }: WeightsProps): ReactNode {
  const { width, isNarrow } = canvas;
  const { capped, uncapped, isCapped } = weights;
  const isTurned = isTurnedByWeights(shown);
  const isHeadCount = !isCapped || isTurned;
  const baseline = isHeadCount ? sharesOf(shown.voters) : uncapped;
  const [upper, lower] = [segmentsOf(baseline, canvas), segmentsOf(capped, canvas)];
  const [upperY, lowerY] = isNarrow ? [122, 268] : [96, 238];
  const cap = findCapPercent(weights, data.weightCapPercent);
  const titles = titlesOf(weights, cap, isNarrow, isTurned);
  const noteOf = (voter: Voter, at: number, isLower: boolean): string | undefined => {
    if (isLower && isCapped && (capped[at]?.share ?? 0) < (uncapped[at]?.share ?? 0)) return "capped";
    return isLiar(voter) ? "lying" : undefined;
  };
  const [upperPercents, lowerPercents] = [wholePercents(baseline), wholePercents(capped)];
  const upperText = (at: number): string => (isHeadCount ? "1 vote" : `${upperPercents[at]}%`);
  const lineX = width / 2;
  const below = lowerY + HEIGHT;
  return (
    <>
      <Heading {...{ canvas, shown }} />
      {upper.map((from, at) => (
        <Ribbon
          key={from.voter.agent}
          from={{ ...from, y: upperY + HEIGHT }}
          to={{ ...(lower[at] ?? from), y: lowerY - (isNarrow ? 44 : 26) }}
          tone={toneOf(from.voter)}
        />
      ))}
      <Label at={{ x: width / 2, y: 60 }} isBold>
        {isNarrow ? "The line marks 50%; more passes" : "over 50% passes"}
      </Label>
      <BarTitle {...{ canvas, shown }} y={upperY - 14} title={titles[0]} shares={baseline} />
      <BarTitle
        {...{ canvas, shown }}
        y={lowerY - 14}
        title={titles[1]}
        shares={capped}
        verdict={verdictOf(shown)}
      />
      {upper.map((segment, at) => {
        const { voter } = segment;
        const [fill, other] = [voter.decision === null ? "dashed" : "solid", lower[at] ?? segment] as const;
        return (
          <Control key={voter.agent} {...controlOf(voter.agent)}>
            <SegmentBox
              {...{ segment, fill, lineX }}
              y={upperY}
              height={HEIGHT}
              lines={linesOf(segment, upperText(at), noteOf(voter, at, false))}
            />
            <SegmentBox
              segment={other}
              lineX={lineX}
              fill={fill}
              y={lowerY}
              height={HEIGHT}
              lines={linesOf(other, `${lowerPercents[at]}%`, noteOf(voter, at, true))}
            />
          </Control>
        );
      })}
      <Threshold x={lineX} top={isNarrow ? upperY - 5 : 70} bottom={upperY + HEIGHT + 5} />
      <Threshold x={lineX} top={isNarrow ? lowerY - 5 : upperY + HEIGHT} bottom={below + 5} />
      <Sides {...{ canvas, shown }} y={below + 18} />
    </>
  );
}

function Sides({
  canvas: { width, isNarrow },
  shown,
  y,
}: Pick<WeightsProps, "canvas" | "shown"> & { readonly y: number }): ReactNode {
  return (["accept", "reject"] as const).map((decision) => (
    <Label
      key={decision}
      at={{ x: decision === "accept" ? MARGIN : width - MARGIN, y }}
      anchor={decision === "accept" ? "start" : "end"}
      tone={shown.voters.some((voter) => voter.decision === decision && isLiar(voter)) ? "bad" : "neutral"}
      isBold
    >
      {sideText(shown, decision, isNarrow)}
    </Label>
  ));
}

interface TitleProps extends Pick<WeightsProps, "canvas" | "shown"> {
  readonly y: number;
  readonly title: string | undefined;
  readonly shares: readonly Share[];
  /** Of the run. Without it, the bar is a comparison and says what would have happened. */
  readonly verdict?: Verdict;
}

function BarTitle({ canvas: { isNarrow, width }, shown, y, title, shares, verdict }: TitleProps): ReactNode {
  const result = verdict ?? verdictByShares(shares);
  const isWrong = isSwayed(shown, result);
  const isGood = result === "accepted" || (result === "rejected" && shown.voters.some(isLiar));
  const cause = isWrong ? ", liars win" : "";
  return (
    <>
      <Label at={{ x: MARGIN, y: isNarrow ? y - 19 : y }} anchor="start" size={isNarrow ? 14 : 16} isBold>
        {title}
      </Label>
      <Label
        at={{ x: isNarrow ? MARGIN : width - MARGIN, y }}
        anchor={isNarrow ? "start" : "end"}
        size={isNarrow ? 14 : 16}
        tone={isWrong ? "bad" : isGood ? "good" : "neutral"}
        isBold
      >
        {`${percent(shareFor(shares))} for: ${verdict === undefined ? "would be " : ""}${result}${cause}`}
      </Label>
    </>
  );
}
