/** The row above the agents: PBFT's coordinator with the replicas that check it. */
import type { ReactNode } from "react";
import { Control } from "../../../../../parts/picture/control.tsx";
import { Link } from "../../../../../parts/picture/links.tsx";
import { Box, Label } from "../../../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../../../parts/picture/tone.ts";
import type { CoordinationData } from "../../../view/proposals/assigns.ts";
import { isBelieved, LIE_TEXT, realFor, refusersText } from "../lie-text.ts";
import { fitted, type SceneProps } from "./parts.tsx";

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
