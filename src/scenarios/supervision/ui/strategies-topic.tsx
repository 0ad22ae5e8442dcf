/** Three supervisors side by side. Time runs downwards: each child before the last crash, in it, and now. */

import type { ReactNode } from "react";
import { listed } from "#beam/base/index.ts";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { Branches, Lifeline } from "#dashboard/parts/picture/lifeline.tsx";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Pill } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { StrategyChild, StrategyTree } from "../view/read-strategies.ts";
import { CRASHED, NEW_PROCESS, STOPPED } from "./legend.tsx";

const HEIGHT = 280;
const ROWS = { supervisor: 23, before: 82, crash: 132, now: 184, jobs: 216 } as const;
/** In the wide and the narrow layout. */
const ROW_NAMES: Readonly<Record<string, readonly string[]>> = {
  supervisor: ["supervisor", ""],
  jobs: ["jobs done", "jobs"],
};
const RULES: Readonly<Record<string, string>> = {
  one_for_one: "the child that crashed",
  one_for_all: "all children",
  rest_for_one: "that child and later ones",
};
/** Crashes this close together come from one press of the button. */
const TOGETHER_US = 500_000;

const crashedIn = ({ children }: StrategyTree): string | undefined =>
  children.find(({ fate }) => fate === "crashed")?.id;

function restartedIn({ children }: StrategyTree): string {
  const ids = children.filter(({ fate }) => fate !== "kept").map(({ id }) => id);
  return ids.length === 1 ? `only ${ids[0]}` : listed(ids);
}

function outcomeOf(trees: readonly StrategyTree[]): TopicOutcome {
  const down = trees.filter(({ isRunning }) => !isRunning).map(({ strategy }) => strategy);
  if (down.length === trees.length) return { tone: "neutral", text: "No supervisor is running." };
  const newestUs = Math.max(...trees.map(({ atUs }) => atUs ?? -1));
  const recent = trees.filter(({ atUs }) => atUs !== null && newestUs - atUs < TOGETHER_US);
  const [first] = recent;
  if (first === undefined)
    return {
      tone: "neutral",
      text: "Three supervisors run the same workers a, b and c, each with a different restart strategy.",
    };
  const replaced = recent.find(({ ownExit }) => ownExit !== null);
  if (replaced !== undefined) {
    const cause = replaced.ownExit === "gave up" ? "had too many crashes and gave up" : "crashed";
    return {
      tone: "warning",
      text: `The ${replaced.strategy} supervisor ${cause}, so it and all its workers are new.`,
    };
  }
  const same = recent.filter((tree) => crashedIn(tree) === crashedIn(first));
  if (same.some(({ children }) => children.some(({ pid }) => pid === null)))
    return {
      tone: "pending",
      text: `${crashedIn(first)} crashed, and its supervisor is restarting workers.`,
    };
  const effects = same.map((tree) => `${tree.strategy} restarted ${restartedIn(tree)}`);
  return { tone: "good", text: `${crashedIn(first)} crashed and is back: ${effects.join("; ")}.` };
}

interface ChildProps {
  readonly child: StrategyChild;
  readonly x: number;
  readonly radius: number;
}

function Worker({
  child,
  x,
  y,
  radius,
  isNew,
}: ChildProps & { readonly y: number; readonly isNew: boolean }): ReactNode {
  return (
    <NodeShape at={{ x, y }} radius={radius} tone={isNew ? "good" : "accent"} fill={isNew ? "solid" : "tint"}>
      <Label at={{ x: 0, y: 0 }} isBold>
        {child.id}
      </Label>
    </NodeShape>
  );
}

function ChildLife(props: ChildProps & { readonly label: string; readonly crash: () => void }): ReactNode {
  const { child, x, radius, label, crash } = props;
  const isNew = child.fate !== "kept";
  return (
    <>
      <Lifeline from={{ x, y: ROWS.before }} to={{ x, y: isNew ? ROWS.crash : ROWS.now }} life="first" />
      <Worker {...{ child, x, radius }} y={ROWS.before} isNew={false} />
      {isNew && child.pid !== null ? (
        <Link
          from={{ x, y: ROWS.crash }}
          to={{ x, y: ROWS.now - radius - 2 }}
          tone="good"
          isDashed
          hasArrow
        />
      ) : null}
      {isNew ? (
        <Badge at={{ x, y: ROWS.crash }} sign={child.fate === "crashed" ? "cross" : "stop"} radius={11} />
      ) : null}
      {child.pid === null ? (
        <NodeShape at={{ x, y: ROWS.now }} radius={radius} tone="bad" fill="dashed" />
      ) : (
        <Control label={label} onPress={crash}>
          <Worker {...{ child, x, radius, isNew }} y={ROWS.now} />
        </Control>
      )}
      <Label at={{ x, y: ROWS.jobs }} size={radius < 15 ? 11 : 13} tone={isNew ? "good" : "accent"} isBold>
        {formatCount(child.count)}
      </Label>
    </>
  );
}

function captionOf(tree: StrategyTree): readonly [string, string] {
  if (!tree.isRunning) return ["not running", ""];
  if (tree.ownExit !== null) return [tree.ownExit, "all are new"];
  return tree.atUs === null ? ["no crash yet", ""] : ["restarted", restartedIn(tree)];
}

interface TreesProps {
  readonly trees: readonly StrategyTree[];
  readonly canvas: Canvas;
  readonly crash: (child: StrategyChild | undefined) => void;
}

function Trees({ trees, canvas: { width, isNarrow }, crash }: TreesProps): ReactNode {
  const [left, gap] = isNarrow ? [42, 3] : [76, 12];
  const panel = (width - left - 1 - 2 * gap) / 3;
  const xOf = (index: number): number => panel / 2 + (index - 1) * Math.min(62, panel / 3.1);

  return (
    <>
      {Object.entries(ROWS).map(([name, y]) => (
        <Label key={name} at={{ x: 0, y }} anchor="start" size={12} tone="neutral">
          {ROW_NAMES[name]?.[isNarrow ? 1 : 0] ?? name}
        </Label>
      ))}
      {trees.map((tree, index) => {
        const [verb, whom] = captionOf(tree);
        return (
          <Box
            key={tree.strategy}
            at={{ x: left + index * (panel + gap), y: 1 }}
            width={panel}
            height={HEIGHT - 2}
            tone="quiet"
          >
            <Branches
              from={{ x: panel / 2, y: 36 }}
              to={tree.children.map((_, i) => ({ x: xOf(i), y: ROWS.before - 12 }))}
            />
            <Pill
              at={{ x: panel / 2, y: 23 }}
              width={Math.min(130, panel - 6)}
              text={tree.strategy}
              fill={tree.isRunning ? "plain" : "down"}
            />
            {tree.children.map((child, i) => (
              <ChildLife
                key={child.id}
                child={child}
                x={xOf(i)}
                radius={isNarrow ? 13 : 17}
                label={`Crash ${child.id} under ${tree.strategy}`}
                crash={() => crash(child)}
              />
            ))}
            <Label
              at={{ x: panel / 2, y: isNarrow ? 242 : 243 }}
              size={isNarrow ? 12 : 14}
              tone={tree.ownExit === null ? undefined : "warning"}
            >
              {verb}
              <tspan fontWeight={700} {...(isNarrow && { x: panel / 2, dy: 15 })}>
                {isNarrow ? whom : ` ${whom}`}
              </tspan>
            </Label>
            <Label at={{ x: panel / 2, y: 263 }} size={12} tone="neutral">
              {isNarrow ? "" : `rule: ${RULES[tree.strategy]}`}
            </Label>
          </Box>
        );
      })}
    </>
  );
}

export function strategiesTopic(trees: readonly StrategyTree[], input: TopicInput<"restarts">): TopicParts {
  const { act, playing, drawTimeUs } = input;
  const crash = (child: StrategyChild | undefined): void => {
    if (child?.pid) act({ kind: "kill_process", target: child.pid, reason: "crash" });
  };
  const middles = trees.map(({ children }) => children[1]).filter((child) => child?.pid);
  const outcome = outcomeOf(trees);
  const jobs = trees.map(
    ({ strategy, children }) =>
      `Jobs done under ${strategy}: ${children.map(({ id, count }) => `${id} ${formatCount(count)}`).join(", ")}.`,
  );
  return {
    outcome: { ...outcome, isSteady: true },
    action: {
      label: "Crash b in all three",
      onPress: middles.length > 0 ? () => middles.forEach(crash) : undefined,
    },
    picture: (
      <Picture
        label="Three restart strategies"
        description={[outcome.text, ...jobs].join(" ")}
        legend={[CRASHED, STOPPED, NEW_PROCESS]}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Trees {...{ trees, canvas, crash }} />}
      </Picture>
    ),
  };
}
