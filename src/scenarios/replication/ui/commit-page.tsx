/** The two-phase commit page: the messages and locks of one sale, and the sales so far beside those of Raft. */

import type { ReactNode } from "react";
import { listed, nodeName } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { Bars } from "#dashboard/parts/picture/bars.tsx";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label } from "#dashboard/parts/picture/shapes.tsx";
import { Lane, Span } from "#dashboard/parts/picture/time-lanes.tsx";
import { secondsText } from "#dashboard/parts/widgets/words.ts";
import type { Sale } from "../readings/sale-record.ts";
import type { CommitAssigns } from "../view/replica-views.ts";
import type { SalesAssigns } from "../view/sales-assigns.ts";
import { NoSales } from "./no-sales.tsx";

export function topicOf(input: TopicInput<"two-phase-commit">): TopicParts | null {
  const { assigns, run, playing, drawTimeUs } = input;
  const { sales } = assigns;
  if (sales === null) return null;
  const outcome = outcomeOf(assigns);
  return {
    outcome,
    action: actionOf(input),
    picture: (
      <CommitPicture
        {...{ assigns, sales, playing, drawTimeUs }}
        nowUs={run.nowUs}
        description={outcome.text}
      />
    ),
  };
}

/** The moment after the votes lasts a few milliseconds, so the button goes back to the latest one. */
function actionOf({ assigns: { down, inDoubt }, act, plan }: TopicInput<"two-phase-commit">): TopicAction {
  const target = nodeName(down.indexOf(true));
  if (down.includes(true))
    return { label: `Restart ${target}`, onPress: () => act({ kind: "restart_node", target }) };
  const label = "Crash the coordinator after the votes";
  if (inDoubt === null) return { label, onPress: undefined };
  const crash = { kind: "crash_node", target: nodeName(inDoubt.coordinator) } as const;
  return { label, onPress: () => plan([{ atUs: inDoubt.atUs + 1, action: crash }]) };
}

function outcomeOf(assigns: CommitAssigns): TopicOutcome {
  const { down, cuts, sale } = assigns;
  const blocked = blockedOf(assigns).map(nodeName);
  if (blocked.length > 0)
    return {
      tone: "bad",
      text: `${listed(blocked)} voted yes and cannot reach the coordinator, so the seats stay locked.`,
    };
  if (down.includes(true) || cuts.some((cut) => cut.length > 0))
    return { tone: "warning", text: "Not every replica can vote, so every transaction aborts." };
  if (sale?.decision === "abort" && !sale.lockedUs.includes(null))
    return {
      tone: "warning",
      text: `All had voted yes, but ${nodeName(sale.coordinator)} had not decided, so the sale was aborted.`,
    };
  return {
    tone: "neutral",
    text: "The box office that has a buyer coordinates the sale, and needs a yes from all the others.",
  };
}

export function PageComponent(page: PageProps<"two-phase-commit">): ReactNode {
  if (page.assigns.sales === null) return <NoSales />;
  return (
    <Page label="Two-phase commit">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

// One two-phase commit as a message sequence. Its steps have fixed places, and only those that have happened are drawn.

const [TOP, PITCH, BARS_Y] = [62, 38, 262];
/** Where the steps stand, as shares of a lane. */
const STEPS = { prepare: 0.02, locked: 0.2, voted: 0.4, decided: 0.62, told: 0.9 };

const COMPARED = [
  ["two_phase_commit", "Two-phase commit"],
  ["raft_log", "Raft"],
] as const;

const holdsLock = ({ lockedUs, unlockedUs }: Sale, node: number): boolean =>
  lockedUs[node] !== null && unlockedUs[node] === null;

/** The participants that have voted yes to a coordinator that they cannot ask for the decision. */
function blockedOf({ sale, down, cuts }: CommitAssigns): readonly number[] {
  if (sale === null) return [];
  const { coordinator } = sale;
  return down.flatMap((isDown, node) => {
    const isCutOff = down[coordinator] === true || cuts[node]?.includes(coordinator) === true;
    return !isDown && holdsLock(sale, node) && isCutOff ? node : [];
  });
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly assigns: CommitAssigns;
  readonly sales: SalesAssigns;
  readonly nowUs: number;
}

function CommitPicture({ assigns, sales, nowUs, ...rest }: Props): ReactNode {
  const { sale } = assigns;
  const rows = COMPARED.map(([id, label]) => ({ label, sold: 0, left: 0, ...sales.protocols[id] }));
  const bars = rows.map(({ label, sold, left }) => ({
    label,
    value: `${sold} sold, ${left} timed out`,
    share: sold / Math.max(1, ...rows.map((row) => row.sold + row.left)),
    tone: "accent" as const,
  }));
  return (
    <Picture
      label="The messages and locks of one sale"
      wide={{ width: 720, height: 322 }}
      narrow={{ width: 360, height: 356 }}
      {...rest}
    >
      {(canvas) => (
        <>
          {sale === null ? (
            <Label at={{ x: canvas.width / 2, y: BARS_Y / 2 }} tone="neutral">
              No buyer has come yet.
            </Label>
          ) : (
            <Sequence {...{ assigns, sale, nowUs, canvas }} />
          )}
          <Bars
            at={{ x: 6, y: BARS_Y }}
            width={canvas.width - 12}
            title="All sales so far, for the same buyers"
            bars={bars}
            columns={canvas.isNarrow ? 1 : 2}
          />
        </>
      )}
    </Picture>
  );
}

interface SequenceProps extends Pick<Props, "assigns" | "nowUs"> {
  readonly sale: Sale;
  readonly canvas: Canvas;
}

function Sequence({ assigns, sale, nowUs, canvas: { width, isNarrow } }: SequenceProps): ReactNode {
  const { coordinator, decision } = sale;
  const [left, right] = [32, width - 6];
  const xOf = (share: number): number => left + share * (right - left);
  const participants = assigns.down.flatMap((_, node) => (node === coordinator ? [] : node));
  const heading = { size: isNarrow ? 11 : 13, isBold: true };
  return (
    <>
      <Label at={{ x: xOf(0), y: 10 }} anchor="start" {...heading}>
        {isNarrow ? "1. Prepare, vote" : "Phase 1: prepare and vote"}
      </Label>
      <Label at={{ x: xOf(0.54), y: 10 }} anchor="start" {...heading}>
        {isNarrow ? "2. Decide, tell" : "Phase 2: decide and tell everybody"}
      </Label>
      <Link from={{ x: xOf(0.52), y: 2 }} to={{ x: xOf(0.52), y: TOP - 24 }} isDashed />
      <Label at={{ x: xOf(0), y: TOP - 14 }} anchor="start" size={12} tone="neutral">
        coordinator
      </Label>
      <Lane name={nodeName(coordinator)} y={TOP} {...{ left, right }} />
      {participants.map((node, row) => (
        <Lock key={node} {...{ assigns, sale, node, nowUs, xOf }} y={TOP + 20 + (row + 1) * PITCH} />
      ))}
      {participants.map((node, row) => (
        <Exchange key={node} {...{ sale, node, row, xOf }} y={TOP + 20 + (row + 1) * PITCH} />
      ))}
      {decision === null ? (
        <Undecided isDown={assigns.down[coordinator] === true} {...{ xOf }} />
      ) : (
        <Pill
          at={{ x: xOf(STEPS.decided), y: TOP }}
          width={64}
          text={decision}
          tone={decision === "commit" ? "good" : "warning"}
          fill="solid"
        />
      )}
    </>
  );
}

type Scale = (share: number) => number;

function Undecided({ isDown, xOf }: { readonly isDown: boolean; readonly xOf: Scale }): ReactNode {
  const span = { left: xOf(STEPS.voted + 0.09), right: xOf(1), y: TOP, height: 24 };
  if (!isDown) return <Span {...span} tone="vote" fill="tint" texts={["awaits the votes"]} />;
  return (
    <>
      <Span {...span} tone="bad" fill="down" texts={["crashed before it decided", "crashed, no decision"]} />
      <Badge at={{ x: span.left, y: TOP }} sign="cross" radius={11} />
    </>
  );
}

interface RowProps {
  readonly sale: Sale;
  readonly node: number;
  readonly y: number;
  readonly xOf: Scale;
}

function Lock({
  assigns,
  sale,
  node,
  nowUs,
  y,
  xOf,
}: RowProps & Pick<Props, "assigns" | "nowUs">): ReactNode {
  const [lockedUs = null, unlockedUs = null] = [sale.lockedUs[node], sale.unlockedUs[node]];
  const lane = <Lane name={nodeName(node)} y={y} left={xOf(0)} right={xOf(1)} />;
  const span = { left: xOf(STEPS.locked), right: xOf(unlockedUs === null ? 1 : STEPS.told), y: y + 5 };
  if (lockedUs === null) {
    const isOutOfReach = assigns.cuts[node]?.includes(sale.coordinator) === true;
    const why = assigns.down[node]
      ? "crashed: no vote"
      : isOutOfReach
        ? "cut off: no vote"
        : "has not voted yes";
    return (
      <>
        {lane}
        <Span {...span} tone="warning" fill="dashed" texts={[why]} />
      </>
    );
  }
  const heldUs = (unlockedUs ?? nowUs) - lockedUs;
  const held = `locked for ${heldUs < 1_000_000 ? `${Math.round(heldUs / 1_000)} ms` : secondsText(heldUs)}`;
  const isBlocked = blockedOf(assigns).includes(node);
  // The words end with the bar, clear of the votes that cross its start.
  const why = span.right - span.left > 400 ? ": voted yes, so it must wait" : ": must wait";
  return (
    <>
      {lane}
      <Span {...span} tone={isBlocked ? "bad" : "accent"} fill="tint" />
      <Label at={{ x: span.right - 6, y: span.y }} anchor="end" size={11}>
        {isBlocked ? held + why : held}
      </Label>
    </>
  );
}

/** A yes that has not reached the coordinator is dashed, and ends short of it. */
function Exchange({ sale, node, row, y, xOf }: RowProps & { readonly row: number }): ReactNode {
  if (sale.lockedUs[node] === null) return null;
  const hasArrived = sale.votes.includes(node);
  const [top, bottom] = [TOP + 2, y - 4];
  const label = (share: number, text: string): ReactNode =>
    row === 0 ? (
      <Label at={{ x: xOf(share), y: (top + bottom) / 2 }} anchor="start" size={11}>
        {text}
      </Label>
    ) : null;
  return (
    <>
      <Link
        from={{ x: xOf(STEPS.prepare), y: top }}
        to={{ x: xOf(STEPS.locked), y: bottom }}
        tone="neutral"
        width={1}
        hasArrow
      />
      {label(STEPS.prepare + 0.115, "prepare")}
      <Link
        from={{ x: xOf(STEPS.locked + 0.03), y: bottom }}
        to={{ x: xOf(STEPS.voted + 0.022 * row), y: top + (hasArrived ? 0 : 10) }}
        tone="vote"
        width={1}
        isDashed={!hasArrived}
        hasArrow
      />
      {label(STEPS.voted + 0.06, "yes")}
      {sale.unlockedUs[node] === null || sale.decision === null ? null : (
        <Link
          from={{ x: xOf(STEPS.decided + 0.04), y: TOP + 13 }}
          to={{ x: xOf(STEPS.told), y: bottom }}
          tone={sale.decision === "commit" ? "good" : "warning"}
          width={1}
          hasArrow
        />
      )}
    </>
  );
}
