/** Shows the teams' searches in place of the Tuning page. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import type { ExtensionProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { PlotPanel, Sections } from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Link, Polyline } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel } from "#dashboard/parts/picture/panel.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import { lossAt } from "../model/objective.ts";
import type { EightAgentsParameters } from "../scenarios/eight-agents.ts";
import type { SearchRow } from "../view/search-assigns.ts";
import { CLOSE_ENOUGH, searchOutcome, TEAM_TITLES, trialsNeeded } from "./search-messages.ts";

export function topicOf({ assigns, run, rerun, playing, drawTimeUs }: TopicInput<"tuning">): TopicParts {
  const { searches = {} } = assigns;
  const outcome = searchOutcome(searches);
  const agents = (run.parameters as EightAgentsParameters).agents === 8 ? 4 : 8;
  return {
    outcome,
    action: { label: `Search with teams of ${agents}`, onPress: () => rerun({ agents }) },
    picture: <SearchPicture description={outcome.text} {...{ searches, playing, drawTimeUs }} />,
  };
}

export function Extension(page: ExtensionProps<"tuning">): ReactNode {
  return (
    <Page label="Search">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(page.assigns.searches ?? {})} />
    </Page>
  );
}

// One panel for each team: the loss that it cannot see, and below it where it has looked, trial by trial.

const RULES: Readonly<Record<string, string>> = {
  random: "guess blindly",
  alone: "climb, each alone",
  together: "share their results",
};

const dot = ({ x, y }: Point, radius: number, key?: number): ReactNode => (
  <circle
    key={key}
    className="picture-dot"
    data-tone="accent"
    cx={x.toFixed(1)}
    cy={y.toFixed(1)}
    r={radius}
  />
);

const ORIGIN = { x: 0, y: 0 };
const LEGEND: readonly LegendEntry[] = [
  { mark: dot(ORIGIN, 4), text: "one trial" },
  {
    mark: <Link from={{ x: 0, y: -9 }} to={{ x: 0, y: 9 }} tone="good" isDashed />,
    text: "best learning rate, unknown to the agents",
  },
  { mark: <Badge at={ORIGIN} sign="tick" radius={7} />, text: "first trial close to it" },
];

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs" | "description"> {
  readonly searches: Readonly<Record<string, SearchRow>>;
}

/** Enough to see the pattern. More are drawn only as far as a team needed them. */
const TRIALS_MIN = 48;
const CURVE_POINTS = 80;

function SearchPicture({ searches, ...frame }: Props): ReactNode {
  const teams = Object.entries(searches);
  const needed = teams.map(([, search]) => trialsNeeded(search) ?? search.places.length);
  const shown = 16 * Math.ceil(Math.max(TRIALS_MIN, ...needed) / 16);
  const fewest = Math.min(...teams.flatMap(([, search]) => trialsNeeded(search) ?? []));
  const draw = ({ isNarrow }: Canvas): ReactNode =>
    teams.map(([team, search], index) => {
      const area = isNarrow
        ? { at: { x: 1, y: 1 + 160 * index }, width: 358, height: 154 }
        : { at: { x: 1 + 241.5 * index, y: 1 }, width: 235, height: 308 };
      return <Team key={team} {...area} {...{ team, search, shown, fewest, isNarrow }} />;
    });
  return (
    <Picture
      label="Trials of three teams"
      legend={LEGEND}
      wide={{ width: 720, height: 310 }}
      narrow={{ width: 360, height: 476 }}
      {...frame}
    >
      {draw}
    </Picture>
  );
}

interface TeamProps {
  readonly team: string;
  readonly search: SearchRow;
  /** How many trials the axis has room for. */
  readonly shown: number;
  /** The trials that the fastest team needed. */
  readonly fewest: number;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
}

function Team({ team, search, shown, fewest, at, width, height, isNarrow }: TeamProps): ReactNode {
  const { places, searchers, optimum, trials } = search;
  const [left, right] = [54, width - 12];
  const [curveTop, top, bottom] = isNarrow ? [42, 66, height - 20] : [46, 100, height - 44];
  const xOf = (place: number): number => left + (right - left) * place;
  const points = places
    .slice(0, shown)
    .map((place, index) => ({ x: xOf(place), y: top + ((bottom - top) * index) / (shown - 1) }));
  const curve = Array.from({ length: CURVE_POINTS + 1 }, (_, i) => ({
    x: xOf(i / CURVE_POINTS),
    y: curveTop + (top - curveTop - 10) * (1 - lossAt(i / CURVE_POINTS, optimum)),
  }));
  const needed = trialsNeeded(search);
  const found = needed === null ? undefined : points[needed - 1];
  const verdict = {
    text: needed === null ? `not found in ${trials}` : `found in ${counted(needed, "trial")}`,
    tone: needed === fewest ? "good" : "neutral",
  } as const;
  const side = (y: number, text: string): ReactNode => (
    <Label at={{ x: left - 6, y }} anchor="end" size={11} tone="quiet">
      {text}
    </Label>
  );
  return (
    <Panel
      {...{ at, width, height }}
      title={TEAM_TITLES[team] ?? team}
      verdict={{ text: "", tone: "neutral" }}
    >
      <Label at={{ x: 10, y: 31 }} anchor="start" size={12} tone="neutral">
        {`${counted(search.agents, "agent")} ${RULES[team]}`}
      </Label>
      <Polyline points={curve} tone="neutral" />
      {side(curveTop + 6, "loss")}
      {side(top, "trial 1")}
      {side(bottom, `trial ${shown}`)}
      <Link
        from={{ x: xOf(optimum), y: top - 10 }}
        to={{ x: xOf(optimum), y: bottom }}
        tone="good"
        isDashed
      />
      {team === "alone" && (
        <g opacity={0.35}>
          {[...new Set(searchers)].map((agent) => (
            <Polyline
              key={agent}
              points={points.filter((_, index) => searchers[index] === agent)}
              tone="accent"
              width={1}
            />
          ))}
        </g>
      )}
      {points.map((point, index) => dot(point, isNarrow ? 2.8 : 3.5, index))}
      {found && <Badge at={found} sign="tick" radius={7} />}
      <Label at={{ x: (left + right) / 2, y: bottom + 11 }} size={11} tone="quiet">
        low ← learning rate → high
      </Label>
      <Label
        at={isNarrow ? { x: right, y: 31 } : { x: width / 2, y: height - 14 }}
        anchor={isNarrow ? "end" : "middle"}
        tone={verdict.tone}
        isBold
      >
        {verdict.text}
      </Label>
    </Panel>
  );
}

// What the best value of each team loses against the optimum, trial by trial.

function declareDetails(searches: Readonly<Record<string, SearchRow>>): Sections {
  return { "Regret after each trial": () => [declareRegret(Object.entries(searches))] };
}

function declareRegret(teams: readonly (readonly [string, SearchRow])[]): PlotPanel {
  const trials = teams.flatMap(([, { regrets, trialsMax }]) => [regrets.length, Math.min(trialsMax, 160)]);
  return {
    title: "Regret",
    hint: "gap between the best value so far and the optimum",
    plot: {
      x: { title: "trial", domain: [0, Math.max(1, ...trials)] },
      y: {
        domain: [0, 1],
        ticks: [0, 0.5, 1],
        format: (regret) => (regret === 0 ? "0" : percentText(regret)),
      },
      series: teams.map(([team, { regrets }], index) => ({
        id: team,
        label: TEAM_TITLES[team] ?? team,
        kind: "step",
        colour: `var(--series-${index + 1})`,
        points: regrets.map((y, trial) => ({ x: trial + 1, y })),
      })),
      rules: [{ axis: "y", at: CLOSE_ENOUGH, label: "target", dashed: true }],
    },
  };
}
