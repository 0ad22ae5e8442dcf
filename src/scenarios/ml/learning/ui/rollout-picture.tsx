/** The values of the variable in a row, above the two tests of a change: the vote, and the probation under the guard. */

import type { ReactNode } from "react";
import { labelAgent, percentText, pluralize } from "../../../../engine/base/index.ts";
import type { Point } from "../../../../web/picture/geometry.ts";
import { Link, Polyline } from "../../../../web/picture/links.tsx";
import { Panel, Pill, type Verdict } from "../../../../web/picture/panel.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "../../../../web/picture/picture.tsx";
import { AgentShape, Badge, type Fill, Label } from "../../../../web/picture/shapes.tsx";
import type { Tone } from "../../../../web/picture/tone.ts";
import { secondsText, spelled } from "../../../../web/widgets/words.ts";
import type { RolloutAssigns, ShownProposal } from "../view/rollout-view.ts";
import { accuracyOf, complainersIn, valueText, votesFor } from "./outcome.ts";

const ORIGIN = { x: 0, y: 0 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <Badge at={ORIGIN} sign="tick" radius={7} />, text: "measured a gain" },
  { mark: <Badge at={ORIGIN} sign="cross" tone="neutral" radius={7} />, text: "measured none" },
  { mark: <AgentShape at={ORIGIN} radius={8} tone="neutral" fill="plain" />, text: "not counted" },
  {
    mark: <Link from={{ x: -9, y: -4 }} to={{ x: 9, y: 4 }} tone="accent" />,
    text: "one agent's loss (lower is better)",
  },
  { mark: <Badge at={ORIGIN} sign="alert" tone="bad" radius={7} />, text: "over the limit" },
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly assigns: RolloutAssigns;
}

interface Area {
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

const WIDE = {
  vote: { at: { x: 1, y: 78 }, width: 236, height: 221 },
  probation: { at: { x: 245, y: 78 }, width: 474, height: 221 },
};
const NARROW = {
  vote: { at: { x: 1, y: 78 }, width: 358, height: 118 },
  probation: { at: { x: 1, y: 202 }, width: 358, height: 217 },
};

export function RolloutPicture({ assigns, ...frame }: Props): ReactNode {
  const draw = ({ width, isNarrow }: Canvas): ReactNode => {
    const { vote, probation } = isNarrow ? NARROW : WIDE;
    return (
      <>
        <Values assigns={assigns} width={width} />
        <Vote {...vote} assigns={assigns} />
        <Probation {...probation} shown={assigns.shown} />
      </>
    );
  };
  return (
    <Picture
      label="Vote and probation"
      legend={LEGEND}
      wide={{ width: 720, height: 300 }}
      narrow={{ width: 360, height: 420 }}
      {...frame}
    >
      {draw}
    </Picture>
  );
}

interface ValueBox {
  readonly value: number | string | boolean;
  readonly note: string;
  readonly tone: Tone;
  readonly fill: Fill;
}

/** The value before, the proposed one, and the one that followed it, as far as the proposal has come. */
function boxesOf(
  shown: ShownProposal | null,
  current: number | undefined,
): readonly (ValueBox | undefined)[] {
  const [change] = shown?.changes ?? [];
  const [active, restored] = shown?.versions ?? [];
  const next = restored ?? shown?.successor ?? undefined;
  const isKept = shown?.status === "settled";
  return [
    {
      value: change?.from ?? current ?? "–",
      note: change ? "before" : "now",
      tone: "neutral",
      fill: "plain",
    },
    change && {
      value: change.to,
      note: active
        ? `from ${secondsText(active.atUs)}`
        : shown?.status === "rejected"
          ? "rejected"
          : "proposed",
      tone: restored?.rollback?.reason === "guard" ? "bad" : isKept ? "good" : "accent",
      fill: active ? "tint" : "dashed",
    },
    next && {
      value: next.value,
      note: `${restored ? "rolled back" : "replaced"} at ${secondsText(next.atUs)}`,
      tone: restored ? "warning" : "neutral",
      fill: "tint",
    },
  ];
}

function Values({
  assigns: { shown, learningRate, study },
  width,
}: Pick<Props, "assigns"> & Pick<Area, "width">): ReactNode {
  const [change] = shown?.changes ?? [];
  const boxes = boxesOf(shown, learningRate?.value);
  const accuracy = shown?.status === "settled" ? accuracyOf(shown) : null;
  const step = width / 3;
  const pillWidth = Math.min(120, step - 36);
  const others = (shown?.changes ?? [])
    .slice(1)
    .map(({ variable, from, to }) => `, and ${spelled(variable)} ${valueText(from)} → ${valueText(to)}`);
  const origin =
    study && (shown === null ? `; study: ${study.text.split(";")[0]}` : ", from the study's best trial");
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start">
        <tspan fontWeight={700}>
          {spelled(change?.variable ?? "learning_rate").replace(/^./, (first) => first.toUpperCase())}
        </tspan>
        {width < 400 && others.length > 0 ? others : [...others, origin]}
      </Label>
      {boxes.map((box, index) => {
        const x = (index + 0.5) * step;
        return (
          box && (
            <g key={x}>
              {index > 0 && (
                <Link
                  from={{ x: x - step + pillWidth / 2 + 4, y: 38 }}
                  to={{ x: x - pillWidth / 2 - 4, y: 38 }}
                  tone={box.tone}
                  hasArrow
                />
              )}
              <Pill
                at={{ x, y: 38 }}
                width={pillWidth}
                text={valueText(box.value)}
                tone={box.tone}
                fill={box.fill}
              />
              <Label at={{ x, y: 62 }} size={width < 400 ? 11 : 12} tone={box.tone}>
                {box.note}
              </Label>
            </g>
          )
        );
      })}
      {accuracy && (
        <>
          <Label at={{ x: 2.5 * step, y: 38 }} tone="good" size={15} isBold>
            {[accuracy.before, accuracy.now]
              .flatMap((one) => (one === null ? [] : percentText(one)))
              .join(" → ")}
          </Label>
          <Label at={{ x: 2.5 * step, y: 62 }} size={12} tone="neutral">
            {accuracy.before === null ? "accuracy now" : "accuracy"}
          </Label>
        </>
      )}
    </>
  );
}

function Vote({ assigns: { shown, agents }, ...area }: Pick<Props, "assigns"> & Area): ReactNode {
  const votes = shown?.votes ?? agents.map((agent) => ({ agent, decision: null }));
  const isWide = area.width > area.height * 2;
  const columns = isWide ? 10 : votes.length > 12 ? 5 : 4;
  const rows = Math.max(1, Math.ceil(votes.length / columns));
  const cell = { x: (area.width - 12) / columns, y: (area.height - 68) / rows };
  const verdict: Verdict = shown
    ? {
        text: `${votesFor(shown, "accept")} for, ${votesFor(shown, "reject")} against`,
        tone: shown.versions.length > 0 ? "good" : "neutral",
      }
    : { text: "no proposal", tone: "quiet" };
  return (
    <Panel {...area} title="1. Vote" verdict={verdict}>
      <Label at={{ x: 10, y: 34 }} anchor="start" size={12} tone="neutral">
        Each agent tries it for a few steps
      </Label>
      {votes.map(({ agent, decision }, index) => {
        const at = {
          x: 6 + ((index % columns) + 0.5) * cell.x,
          y: 46 + (Math.floor(index / columns) + 0.5) * cell.y,
        };
        const radius = Math.min(19, cell.x / 2 - 1, cell.y / 2);
        return (
          <AgentShape
            key={agent}
            {...{ at, radius }}
            tone={decision === null ? "neutral" : "accent"}
            fill={decision === null ? "plain" : "tint"}
          >
            <Label at={ORIGIN} size={11} isBold>
              {labelAgent(agent)}
            </Label>
            {decision === "accept" || decision === "reject" ? (
              <Badge
                at={{ x: radius * 0.7, y: -radius * 0.7 }}
                radius={7}
                sign={decision === "accept" ? "tick" : "cross"}
                tone={decision === "accept" ? "good" : "neutral"}
              />
            ) : null}
          </AgentShape>
        );
      })}
      <Label at={{ x: 10, y: area.height - 12 }} anchor="start" size={11} tone="quiet">
        Counting stops once it is decided
      </Label>
    </Panel>
  );
}

function probationVerdict(shown: ShownProposal | null): Verdict {
  if (!shown?.watch)
    return { text: shown?.status === "rejected" ? "not reached" : "after the vote", tone: "quiet" };
  const count = complainersIn(shown).length;
  if (shown.versions.at(-1)?.rollback?.reason === "guard")
    return { text: `${count} over the limit: rolled back`, tone: "bad" };
  if (shown.status === "settled") return { text: "passed", tone: "good" };
  return { text: `${count} over the limit`, tone: count > 0 ? "warning" : "neutral" };
}

function Probation({ shown, ...area }: Area & Pick<RolloutAssigns, "shown">): ReactNode {
  const watch = shown?.watch;
  const frame = { ...area, title: "2. Probation", verdict: probationVerdict(shown) };
  if (!watch)
    return (
      <Panel {...frame}>
        <Label at={{ x: area.width / 2, y: area.height / 2 }} size={12} tone="quiet">
          A guard watches the loss after each accepted change
        </Label>
      </Panel>
    );
  const { limit, complaints, reports, agents } = watch;
  const all = Object.values(agents).flat();
  const [low, high] = [Math.min(-2 * limit, ...all), Math.min(6 * limit, Math.max(2.5 * limit, ...all))];
  const [left, right, top, bottom] = [52, area.width - 16, 54, area.height - 26];
  const yOf = (rise: number): number =>
    bottom - ((bottom - top) * (Math.min(rise, high) - low)) / (high - low);
  const placeOf = (rise: number, index: number): Point => ({
    x: left + ((right - left) * index) / reports,
    y: yOf(rise),
  });
  const rule = (rise: number, text: string, tone: "bad" | "quiet"): ReactNode => (
    <>
      <Link
        from={{ x: left, y: yOf(rise) }}
        to={{ x: right, y: yOf(rise) }}
        tone={tone}
        isDashed={tone === "bad"}
      />
      <Label at={{ x: left - 5, y: yOf(rise) }} anchor="end" size={11} tone={tone}>
        {text}
      </Label>
    </>
  );
  return (
    <Panel {...frame}>
      {rule(0, "before", "quiet")}
      {rule(limit, "limit", "bad")}
      <Label
        at={{ x: 10, y: 34 }}
        anchor="start"
        size={12}
        tone="neutral"
      >{`If ${pluralize(complaints, "agent goes", "agents go")} over the limit, the change is undone`}</Label>
      {Object.entries(agents).map(([agent, rises]) => {
        const points = [0, ...rises].map(placeOf);
        const over = points[1 + rises.findIndex((rise) => rise > limit)];
        const isOver = over !== undefined && over !== points[0];
        return (
          <g key={agent} opacity={isOver ? 1 : 0.5}>
            <Polyline points={points} tone={isOver ? "bad" : "accent"} width={isOver ? 2 : 1.25} />
            {isOver && <Badge at={over} sign="alert" tone="bad" radius={7} />}
          </g>
        );
      })}
      <Label at={{ x: right, y: area.height - 12 }} anchor="end" size={11} tone="quiet">
        {`each agent's loss in its next ${reports} training tasks →`}
      </Label>
    </Panel>
  );
}
