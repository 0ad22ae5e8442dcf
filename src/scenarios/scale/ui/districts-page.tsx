/** All districts under their supervisor, and one of them enlarged: a killed keeper takes only its own residents with it. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Branches } from "#dashboard/parts/picture/lifeline.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel, Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Queue } from "#dashboard/parts/picture/queue.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Town } from "../view/districts-view.ts";

type Focus = NonNullable<Town["focus"]>;

const PANEL = { width: 356, height: 236 } as const;
const GRID = { x: 10, y: 76, width: 336, height: 132 } as const;

const square = (tone: "accent" | "good", fill: "tint" | "solid"): ReactNode => (
  <Box at={{ x: -8, y: -8 }} width={16} height={16} radius={2} {...{ tone, fill }} />
);

function legendOf({ focus }: Town): readonly LegendEntry[] {
  return [
    { mark: square("accent", "tint"), text: "district: a keeper process and those that it started" },
    { mark: square(focus?.isReplaced ? "good" : "accent", "solid"), text: "the district shown enlarged" },
  ];
}

function outcomeOf({ processes, percents, focus }: Town): TopicOutcome {
  const total = counted(processes, "process", "processes");
  if (focus?.isReplaced) {
    const lost = `District ${focus.number} lost its keeper and every process linked to it`;
    return focus.residents < focus.houses
      ? {
          tone: "pending",
          text: `${lost}; a new keeper has started ${formatCount(focus.residents)} of ${formatCount(focus.houses)}.`,
        }
      : { tone: "good", text: `${lost}. The supervisor restarted it, and the node runs ${total} again.` };
  }
  const isBuilt = percents.every((percent) => percent === 100);
  return {
    tone: "neutral",
    text: `One node runs ${total}${isBuilt ? `, in ${percents.length} districts` : ", and is starting more"}.`,
  };
}

function Districts({ town: { processes, percents, focus } }: { readonly town: Town }): ReactNode {
  const columns = Math.ceil(Math.sqrt((percents.length * GRID.width) / GRID.height));
  const pitch = Math.min(GRID.width / columns, GRID.height / Math.ceil(percents.length / columns));
  const left = GRID.x + (GRID.width - columns * pitch) / 2;
  const cornerOf = (index: number): Point => ({
    x: left + (index % columns) * pitch,
    y: GRID.y + Math.floor(index / columns) * pitch,
  });
  const size = 0.82 * pitch;
  const others = percents.filter((percent, index) => percent !== null && index + 1 !== focus?.number).length;
  return (
    <Panel
      at={{ x: 1, y: 1 }}
      {...PANEL}
      title="One node"
      verdict={{ text: counted(processes, "process", "processes"), tone: "neutral" }}
    >
      <Branches
        from={{ x: PANEL.width / 2, y: 56 }}
        to={Array.from({ length: columns }, (_, i) => ({ x: cornerOf(i).x + size / 2, y: GRID.y }))}
      />
      <Pill at={{ x: PANEL.width / 2, y: 43 }} width={100} text="supervisor" />
      {percents.map((percent, index) => {
        const at = cornerOf(index);
        const isFocus = index + 1 === focus?.number;
        const tone = isFocus && focus.isReplaced ? "good" : "accent";
        const fill = percent === null ? "dashed" : isFocus ? "solid" : percent === 100 ? "tint" : "plain";
        return (
          <Box
            key={`${at.x} ${at.y}`}
            width={size}
            height={size}
            radius={2}
            tone={percent === null ? "quiet" : tone}
            {...{ at, fill }}
          />
        );
      })}
      <Label at={{ x: PANEL.width / 2, y: PANEL.height - 14 }} size={12} tone="neutral">
        {focus?.isReplaced
          ? `the other ${counted(others, "district")} kept running`
          : counted(percents.length, "district")}
      </Label>
    </Panel>
  );
}

function Generation(props: {
  readonly x: number;
  readonly focus: Focus;
  readonly kind: "first" | "dead" | "new";
}): ReactNode {
  const { x, focus, kind } = props;
  const tone = ({ first: "accent", dead: "bad", new: "good" } as const)[kind];
  const lines = {
    first: [`${formatCount(focus.residents)} processes,`, "each linked to the keeper"],
    dead: ["all linked processes", "exited with it"],
    new: [`${formatCount(focus.residents)} new processes`, "started"],
  }[kind];
  const perSquare = Math.ceil(focus.houses / 64);
  return (
    <>
      <Branches from={{ x, y: 70 }} to={[-33, -11, 11, 33].map((dx) => ({ x: x + dx, y: 96 }))} />
      <Pill
        at={{ x, y: 58 }}
        width={kind === "first" ? 84 : 110}
        tone={tone}
        fill="tint"
        text={{ first: "keeper", dead: "keeper killed", new: "new keeper" }[kind]}
      />
      <Queue
        head={{ x: x + 47, y: 143 }}
        width={94}
        rows={8}
        count={kind === "dead" ? focus.houses : focus.residents}
        caption=""
        {...{ tone, perSquare }}
      />
      {kind === "dead" ? <Badge at={{ x, y: 143 }} sign="cross" radius={16} /> : null}
      {lines.map((line, index) => (
        <Label
          key={line}
          at={{ x, y: 204 + 16 * index }}
          size={12}
          tone={kind === "first" ? "neutral" : tone}
        >
          {line}
        </Label>
      ))}
    </>
  );
}

function District({ focus, at }: { readonly focus: Focus; readonly at: Point }): ReactNode {
  const { number, isReplaced } = focus;
  return (
    <Panel
      at={at}
      {...PANEL}
      title={`District ${number}`}
      verdict={
        isReplaced
          ? { text: "restarted by the supervisor", tone: "good" }
          : { text: "running", tone: "neutral" }
      }
    >
      {isReplaced ? (
        <>
          <Generation x={84} focus={focus} kind="dead" />
          <Link from={{ x: 143, y: 58 }} to={{ x: 212, y: 58 }} tone="good" isDashed hasArrow />
          <Generation x={272} focus={focus} kind="new" />
        </>
      ) : (
        <Generation x={PANEL.width / 2} focus={focus} kind="first" />
      )}
    </Panel>
  );
}

export function topicOf({
  assigns: { town },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"districts">): TopicParts | null {
  if (town === null) return null;
  const { focus } = town;
  const outcome = outcomeOf(town);
  const draw = ({ isNarrow }: Canvas): ReactNode => (
    <>
      <Districts town={town} />
      {focus && (
        <District
          focus={focus}
          at={isNarrow ? { x: 1, y: PANEL.height + 6 } : { x: PANEL.width + 7, y: 1 }}
        />
      )}
    </>
  );
  return {
    outcome,
    action: {
      label: "Kill a district's keeper",
      onPress: focus ? () => act({ kind: "kill_process", target: focus.keeper, reason: "kill" }) : undefined,
    },
    picture: (
      <Picture
        label="Districts"
        description={outcome.text}
        legend={legendOf(town)}
        wide={{ width: 720, height: PANEL.height + 2 }}
        narrow={{ width: 360, height: 2 * PANEL.height + 8 }}
        {...{ playing, drawTimeUs }}
      >
        {draw}
      </Picture>
    ),
  };
}

export function PageComponent(page: PageProps<"districts">): ReactNode {
  return (
    <Page label="Districts">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
