/** The three algorithms side by side. */

import type { ReactNode } from "react";
import { pluralize } from "../../../../engine/base/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { defineTable, type Sections } from "../../../../web/parts/panel-types.ts";
import { PanelSections } from "../../../../web/parts/panels.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { GATEWAY } from "../model/names.ts";
import type { GatewayRow } from "../view/rate-limits-view.ts";
import { allowedIn, RateLimitsPicture } from "./rate-limits-picture.tsx";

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
