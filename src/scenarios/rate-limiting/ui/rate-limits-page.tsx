/** The three algorithms side by side. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { defineTable, type Sections } from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { GATEWAY } from "../model/names.ts";
import type { GatewayRow } from "../view/rate-limits-view.ts";

function outcomeOf(rows: readonly GatewayRow[]): TopicOutcome {
  const [worst] = rows.toSorted((a, b) => allowedIn(b) - allowedIn(a));
  if (worst === undefined) return { tone: "neutral", text: "No gateway is running." };
  const { algorithm, policy, burst, limit } = worst;
  if (burst.length === 0)
    return {
      tone: "neutral",
      text: `Each algorithm allows ${pluralize(limit, "request")} a second. No burst has come yet.`,
    };
  if (allowedIn(worst) <= limit)
    return {
      tone: "neutral",
      text: `No algorithm allowed more than ${pluralize(limit, "request")} of the last burst.`,
    };
  const cause =
    policy === "tokenBucket" ? "it spent its saved tokens" : "its count started again with the new second";
  const text = `${algorithm} allowed ${pluralize(allowedIn(worst), "request")} of one burst with a limit of ${limit} a second, because ${cause}.`;
  return { tone: "warning", text };
}

export function topicOf({
  assigns,
  run,
  act,
  playing,
  drawTimeUs,
}: TopicInput<"rate-limits">): TopicParts | null {
  if (run.scenario !== "rate-limiting") return null;
  const { limit = 0, burstSize = 0 } = assigns.rows[0] ?? {};
  const requests = burstSize > limit ? limit : 4 * limit;
  const resize = (): void => {
    for (const { node } of assigns.rows)
      act({ kind: "set_burst_size", target: `${node}:${GATEWAY}`, requests });
  };
  return {
    outcome: { ...outcomeOf(assigns.rows), isSteady: true },
    action: { label: `Send bursts of ${requests}`, onPress: assigns.rows.length > 0 ? resize : undefined },
    picture: <RateLimitsPicture {...{ assigns, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"rate-limits">): ReactNode {
  return (
    <Page label="Rate limits">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={declareDetails(page)} />
    </Page>
  );
}

function declareDetails({ assigns, selection, select }: PageProps<"rate-limits">): Sections {
  return {
    Totals: () => [
      {
        title: "Gateways",
        table: defineTable({
          rows: assigns.rows,
          id: (row) => row.node,
          selected: selection,
          onSelect: (row) => select(row.node),
          columns: {
            Algorithm: (row) => row.algorithm,
            Node: (row) => row.node,
            "Burst size": (row) => row.burstSize,
            Allowed: (row) => row.allowed,
            Refused: (row) => row.refused,
            "Most allowed within 1 s": (row) => row.peak,
          },
          empty: "No gateway is running.",
        }),
      },
    ],
  };
}

// The last burst on a time axis: which of its requests each algorithm allowed, and by what rule.

type Assigns = TopicInput<"rate-limits">["assigns"];

const PANEL = 80;
const HEIGHT = 3 * (PANEL + 5) + 18;
const REQUESTS_Y = 41;

function Request({
  x = 0,
  y = 0,
  radius = 6,
  isAllowed,
}: {
  readonly x?: number;
  readonly y?: number;
  readonly radius?: number;
  readonly isAllowed: boolean;
}): ReactNode {
  return isAllowed ? (
    <NodeShape at={{ x, y }} radius={radius} tone="accent" fill="solid" />
  ) : (
    <Badge at={{ x, y }} radius={radius + 1} sign="cross" tone="quiet" />
  );
}

const LEGEND: readonly LegendEntry[] = [
  { mark: <Request isAllowed />, text: "request allowed" },
  { mark: <Request isAllowed={false} />, text: "refused" },
];

const allowedIn = ({ burst }: Pick<GatewayRow, "burst">): number =>
  burst.filter(({ isAllowed }) => isAllowed).length;

function verdictOf(row: GatewayRow): Verdict {
  const { burst, limit } = row;
  if (burst.length === 0) return { text: "no burst yet", tone: "neutral" };
  return {
    text: `allowed ${allowedIn(row)} of ${burst.length}, limit ${limit}/s`,
    // A token bucket is meant to allow its saved tokens on top of the rate.
    tone: allowedIn(row) > limit && row.policy !== "tokenBucket" ? "warning" : "neutral",
  };
}

/** The spans of time over which the algorithm counts, each with its rule. */
function spansOf(row: GatewayRow, fromUs: number, { windowUs, burstUs }: Assigns) {
  const { policy, limit, burst } = row;
  const toUs = fromUs + burstUs;
  if (policy === "slidingLog") return [{ fromUs, toUs, text: `at most ${limit} in any one second` }];
  if (policy === "tokenBucket")
    return [
      {
        fromUs,
        toUs,
        text: `${limit} saved tokens, then one more every ${Math.round(windowUs / limit / 1_000)} ms`,
      },
    ];
  const resetUs = Math.min(toUs, Math.ceil(fromUs / windowUs) * windowUs);
  const first = allowedIn({ burst: burst.filter(({ atUs }) => atUs < resetUs) });
  return [
    { fromUs, toUs: resetUs, text: `${first} in this second` },
    { fromUs: resetUs, toUs, text: `new second: ${allowedIn(row) - first} more` },
  ].filter((span) => span.toUs - span.fromUs > burstUs / 10);
}

function Lane({
  row,
  assigns,
  width,
}: {
  readonly row: GatewayRow;
  readonly assigns: Assigns;
  readonly width: number;
}): ReactNode {
  const fromUs = row.burst[0]?.atUs;
  if (fromUs === undefined) return null;
  const xOf = (us: number): number => 12 + ((width - 28) * (us - fromUs)) / assigns.burstUs;
  const radius = Math.max(1.5, Math.min(6, (0.33 * width) / row.burst.length));
  return (
    <>
      {spansOf(row, fromUs, assigns).map((span) => (
        <Box
          key={span.fromUs}
          at={{ x: xOf(span.fromUs) - 2, y: 29 }}
          width={xOf(span.toUs) - xOf(span.fromUs) + (span.toUs - fromUs === assigns.burstUs ? 9 : 0)}
          height={44}
          radius={4}
          tone="accent"
          fill="tint"
        >
          <Label at={{ x: (xOf(span.toUs) - xOf(span.fromUs)) / 2, y: 33 }} size={width < 400 ? 11 : 12}>
            {span.text}
          </Label>
        </Box>
      ))}
      {row.burst.map(({ atUs, isAllowed }) => (
        <Request key={atUs} x={xOf(atUs) + radius + 1} y={REQUESTS_Y} {...{ radius, isAllowed }} />
      ))}
    </>
  );
}

function RateLimitsPicture({
  assigns,
  ...clock
}: Pick<TopicInput<"rate-limits">, "assigns" | "playing" | "drawTimeUs">): ReactNode {
  const draw = ({ width }: Canvas): ReactNode => (
    <>
      {assigns.rows.map((row, index) => (
        <Panel
          key={row.node}
          at={{ x: 1, y: 1 + index * (PANEL + 5) }}
          width={width - 2}
          height={PANEL}
          title={row.algorithm}
          verdict={verdictOf(row)}
        >
          <Lane {...{ row, assigns }} width={width - 2} />
        </Panel>
      ))}
      <Label at={{ x: 10, y: HEIGHT - 8 }} anchor="start" size={12} tone="neutral">
        {`the last burst, ${assigns.burstUs / 1_000} ms long`}
      </Label>
      <Link from={{ x: 180, y: HEIGHT - 8 }} to={{ x: width - 10, y: HEIGHT - 8 }} width={1} hasArrow />
    </>
  );
  return (
    <Picture
      label="Rate limiters"
      description={assigns.rows.map((row) => `${row.algorithm}: ${verdictOf(row).text}.`).join(" ")}
      legend={LEGEND}
      wide={{ width: 720, height: HEIGHT }}
      narrow={{ width: 360, height: HEIGHT }}
      {...clock}
    >
      {draw}
    </Picture>
  );
}
