/** Each run of the test as a bar: how long its service took to be ready, against how long the test waited. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { ValueAxis } from "#dashboard/parts/picture/axes.tsx";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Message } from "#dashboard/parts/picture/queue.tsx";
import { Badge, Label } from "#dashboard/parts/picture/shapes.tsx";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import type { TrueTestsParameters } from "../scenarios/true-tests.ts";
import type { Variant } from "../view/test-runs-view.ts";

const PANELS = [
  { y: 1, height: 146 },
  { y: 153, height: 132 },
] as const;
const HEIGHT = 286;
const LEFT = 54;
/** Bars stay in place and are overwritten from left to right, because dozens of tests a second would scroll too fast. */
const SLOTS = 40;
const BAR_HEIGHT = 86;
/** The button goes through them in turn. */
const SLEEPS_MS: readonly [number, ...number[]] = [25, 200, 50];

const LEGEND: readonly LegendEntry[] = [
  {
    mark: <Message tone="accent" />,
    text: `one of the last ${SLOTS} runs: how long the service took to start`,
  },
  {
    mark: <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone="neutral" isDashed />,
    text: "the test wakes up and checks",
  },
  { mark: <Badge at={{ x: 0, y: 0 }} sign="cross" />, text: "failed: not ready yet" },
];

const msText = (us: number | null): string => `${Math.round((us ?? 0) / 1_000)}\u00a0ms`;
const percentFailed = ({ failed, tests }: Variant): string => percentText(failed / Math.max(1, tests));

function verdictOf(variant: Variant): Verdict {
  const { tests, failed, meanUs } = variant;
  if (failed > 0)
    return {
      text: `${formatCount(failed)} of ${formatCount(tests)} fail (${percentFailed(variant)})`,
      tone: "bad",
    };
  return tests === 0
    ? { text: "no test yet", tone: "neutral" }
    : { text: `none fails, mean ${msText(meanUs)}`, tone: "good" };
}

function outcomeOf([sleeping, told]: readonly Variant[], sleepMs: number): TopicOutcome {
  if (!sleeping?.tests || !told?.tests)
    return {
      tone: "neutral",
      text: "Two tests run again and again: one sleeps, and one waits for a message.",
    };
  const other = `waiting for a message takes ${msText(told.meanUs)} on average and ${told.failed === 0 ? "has never failed" : `fails in ${percentFailed(told)}`}`;
  if (sleeping.failed === 0)
    return {
      tone: "neutral",
      text: `Sleeping has not failed yet, but costs ${sleepMs} ms every time; ${other}.`,
    };
  return {
    tone: "warning",
    text: `The test that sleeps ${sleepMs} ms fails in ${percentFailed(sleeping)} of its runs, although the service is correct; ${other}.`,
  };
}

interface BarsProps {
  readonly variant: Variant;
  readonly width: number;
  readonly bottom: number;
  /** The time at the top of the plot. */
  readonly topUs: number;
  readonly sleepUs: number | null;
}

function Bars({ variant: { readyUs, tests }, width, bottom, topUs, sleepUs }: BarsProps): ReactNode {
  const right = width - 10;
  const pitch = (right - LEFT) / SLOTS;
  const yOf = (us: number): number => bottom - BAR_HEIGHT * Math.min(1, us / topUs);
  const checkY = yOf(sleepUs ?? topUs);
  // A failed test stops its service, so all that is known is that it would have taken longer.
  const lateY = checkY - 11;
  return (
    <>
      <ValueAxis left={LEFT} top={yOf(topUs)} texts={["0", msText(topUs)]} {...{ right, bottom }} />
      {readyUs.map((us, index) => {
        const slot = (tests - readyUs.length + index) % SLOTS;
        const x = LEFT + (slot + 0.5) * pitch;
        return (
          <g key={slot}>
            <Link
              from={{ x, y: bottom }}
              to={{ x, y: us === null ? lateY : yOf(us) }}
              tone={us === null ? "bad" : "accent"}
              width={0.6 * pitch}
            />
            {us === null ? (
              <Badge at={{ x, y: lateY }} sign="cross" radius={Math.min(7, 0.6 * pitch)} />
            ) : null}
          </g>
        );
      })}
      {sleepUs === null ? null : (
        <>
          <Link from={{ x: LEFT, y: checkY }} to={{ x: right, y: checkY }} tone="neutral" isDashed />
          <Label at={{ x: LEFT - 4, y: checkY }} anchor="end" size={11} isBold>
            {msText(sleepUs)}
          </Label>
        </>
      )}
    </>
  );
}

function actionOf(sleepMs: number, rerun: TopicInput<"test-runs">["rerun"]): TopicAction {
  const next = SLEEPS_MS[SLEEPS_MS.indexOf(sleepMs) + 1] ?? SLEEPS_MS[0];
  return { label: `Sleep ${next} ms instead`, onPress: () => rerun({ sleepMs: next }) };
}

export function topicOf({
  assigns: { variants },
  run,
  rerun,
  playing,
  drawTimeUs,
}: TopicInput<"test-runs">): TopicParts | null {
  if (variants.length === 0) return null;
  const { sleepMs = 0 }: TrueTestsParameters = run.parameters;
  const titles = [`Sleep ${sleepMs} ms`, "Wait for a message"];
  const notes = ["then check that the service is ready", "in which the service says that it is ready"];
  const topUs = 1_000 * Math.max(80, Math.ceil(1.25 * sleepMs));
  const draw = ({ width, isNarrow }: Canvas): ReactNode =>
    PANELS.map(({ y, height }, index) => {
      const variant = variants[index] as Variant;
      return (
        <Panel
          key={y}
          at={{ x: 1, y }}
          width={width - 2}
          height={height}
          title={titles[index] ?? ""}
          note={isNarrow ? undefined : notes[index]}
          verdict={verdictOf(variant)}
        >
          <Bars
            {...{ variant, topUs }}
            width={width - 2}
            bottom={height - 12}
            sleepUs={index === 0 ? 1_000 * sleepMs : null}
          />
        </Panel>
      );
    });
  return {
    outcome: outcomeOf(variants, sleepMs),
    action: actionOf(sleepMs, rerun),
    picture: (
      <Picture
        label="Test runs"
        description={[
          ...variants.map((variant, node) => `${titles[node]}: ${verdictOf(variant).text}.`),
          `Runs with a sleep: ${variants[0]?.tests}, of which ${variants[0]?.failed} failed.`,
        ].join(" ")}
        legend={LEGEND}
        wide={{ width: 720, height: HEIGHT }}
        narrow={{ width: 360, height: HEIGHT }}
        {...{ playing, drawTimeUs }}
      >
        {draw}
      </Picture>
    ),
  };
}

export function PageComponent(page: PageProps<"test-runs">): ReactNode {
  return (
    <Page label="Test runs">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
