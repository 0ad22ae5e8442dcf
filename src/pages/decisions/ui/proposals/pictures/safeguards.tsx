/** The row above the agents: PBFT's coordinator with the replicas that check it, or the budgets of an auction. */
import type { ReactNode } from "react";
import { INITIAL_BUDGET } from "../../../../../platform/mabeam/protocols/index.ts";
import { Control } from "../../../../../web/picture/control.tsx";
import { Gauge } from "../../../../../web/picture/gauges.tsx";
import { Link } from "../../../../../web/picture/links.tsx";
import { Box, Label } from "../../../../../web/picture/shapes.tsx";
import type { Tone } from "../../../../../web/picture/tone.ts";
import type { CoordinationData } from "../../../view/proposals/assigns.ts";
import { isBelieved, LIE_TEXT, realFor, refusersText } from "../lie-text.ts";
import { type Budget, budgetText, isLiar } from "../tally.ts";
import { fitted, MARGIN, type SceneProps } from "./parts.tsx";

export const COORDINATOR_CONTROL = "coordinator";

interface Party {
  readonly title: string;
  readonly lines: readonly [wide: string, narrow: string];
  readonly tone: Tone;
}

function coordinatorOf({ shown }: CoordinationData): Party {
  if (!shown?.lie)
    return {
      title: "Coordinator",
      lines: ["hands the ballots to the replicas", "hands on the ballots"],
      tone: "neutral",
    };
  const { lie, voters } = shown;
  const title = lie.isReplaced ? "Coordinator replaced" : "Coordinator lies";
  if (lie.lie === "stall")
    return {
      title: lie.isReplaced ? title : "Coordinator stalls",
      lines: [LIE_TEXT.stall, LIE_TEXT.stall],
      tone: "bad",
    };
  const claim = lie.lie === "ignore" ? "claims it passed" : `claims ${lie.claimed.length} for`;
  const lines = [
    `${LIE_TEXT[lie.lie]}: ${claim}, really ${realFor(lie)} of ${voters.length} for`,
    `${claim}, not ${realFor(lie)}`,
  ] as const;
  return { title, lines: lie.lie === "ignore" ? [lines[0], claim] : lines, tone: "bad" };
}

function checkersOf({ shown, hasSafeguards }: CoordinationData): Party {
  const lie = shown?.lie ?? null;
  if (shown !== null && isBelieved(shown))
    return {
      title: "The lie is believed",
      lines:
        lie?.lie === "withhold"
          ? ["withheld ballots pass for silent agents", "taken for silence"]
          : ["nobody has verified the ballots", "nothing was verified"],
      tone: "bad",
    };
  if (lie?.reason) {
    const short = {
      ignore: "no replica vouches",
      duplicate: "ballot listed twice",
      withhold: "ballots are missing",
    }[lie.lie as string];
    return {
      title: `Refused by ${refusersText(lie)}`,
      lines: [lie.reason, short ?? "invalid authenticator"],
      tone: "good",
    };
  }
  const lines = hasSafeguards
    ? (["verify each ballot's authenticator", "verify each ballot"] as const)
    : (["take the coordinator's word for them", "do not verify them"] as const);
  return { title: "Agents as replicas", lines, tone: "neutral" };
}

export function CoordinatorRow({ canvas, data, controlOf }: SceneProps): ReactNode {
  const [width, gap, y, height] = canvas.isNarrow ? [162, 20, 50, 56] : [420, 56, 48, 46];
  const left = canvas.width / 2 - gap / 2 - width;
  const [titleSize, size] = canvas.isNarrow ? [12, 12] : [15, 13];
  const box = ({ title, lines, tone }: Party, x: number): ReactNode => (
    <Box at={{ x, y }} {...{ width, height, tone }} fill={tone === "neutral" ? "plain" : "tint"}>
      <Label at={{ x: width / 2, y: height / 2 - 9 }} size={titleSize} isBold>
        {title}
      </Label>
      <Label at={{ x: width / 2, y: height / 2 + 10 }} size={size}>
        {fitted(lines[canvas.isNarrow ? 1 : 0], width, size - 1)}
      </Label>
    </Box>
  );
  const [coordinator, checkers] = [coordinatorOf(data), checkersOf(data)];
  return (
    <>
      <Control {...controlOf(COORDINATOR_CONTROL)}>{box(coordinator, left)}</Control>
      <Link
        from={{ x: left + width + 3, y: y + height / 2 }}
        to={{ x: left + width + gap - 3, y: y + height / 2 }}
        tone={coordinator.tone}
        width={2}
        hasArrow
      />
      {box(checkers, left + width + gap)}
    </>
  );
}

/** `voters` are in the order in which they are drawn. */
export function BudgetRow({
  canvas,
  voters,
  budgets,
}: SceneProps & { readonly budgets: readonly Budget[] }): ReactNode {
  const pitch = (canvas.width - 2 * MARGIN) / voters.length;
  const largest = Math.max(INITIAL_BUDGET, ...budgets.map(({ after }) => after));
  const [width, y, isRoomy] = [Math.min(110, 0.8 * pitch), canvas.isNarrow ? 104 : 86, pitch > 84];
  return (
    <>
      <Label at={{ x: canvas.width / 2, y: y - 31 }} tone="neutral" size={13}>
        {isRoomy ? "Budgets, before and after paying the bids" : "Budgets after paying the bids"}
      </Label>
      {voters.map((voter, at) => {
        const budget = budgets.find(({ agent }) => agent === voter.agent);
        if (budget === undefined) return null;
        const x = MARGIN + pitch * (at + 0.5);
        const tone = isLiar(voter) ? "bad" : undefined;
        return (
          <g key={voter.agent}>
            {pitch < 30 ? null : (
              <Label at={{ x, y: y - 10 }} size={pitch > 55 ? 12 : 10} tone={tone} isBold={isLiar(voter)}>
                {`${isRoomy ? `${budgetText(budget.before)} → ` : ""}${budgetText(budget.after)}`}
              </Label>
            )}
            <Gauge
              at={{ x: x - width / 2, y }}
              share={budget.after / largest}
              width={width}
              tone={tone ?? "accent"}
            />
          </g>
        );
      })}
    </>
  );
}
