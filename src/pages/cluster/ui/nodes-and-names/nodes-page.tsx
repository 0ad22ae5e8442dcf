/** The Nodes and names page: an Elixir cluster's connections, and the owner of one cluster-wide name. */

import type { ReactNode } from "react";
import type { DistributionAssigns } from "../../../../host/assigns/distribution.ts";
import { isProjectScenario } from "../../../../host/user-code.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { translate } from "../../../../web/picture/geometry.ts";
import { Link } from "../../../../web/picture/links.tsx";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { type LegendEntry, Picture } from "../../../../web/picture/picture.tsx";
import { counted, shortened } from "../../../../web/widgets/words.ts";
import { ExampleTwin } from "../../../shared/ui/example-twin.tsx";
import { captionOf, NodeRing } from "./node-ring.tsx";
import { actionOf, outcomeOf } from "./outcome.ts";
import { OwnershipLanes } from "./ownership-lanes.tsx";
import "./distribution.css";

const FRAME = {
  label: "Nodes and names",
  wide: { width: 880, height: 310 },
  narrow: { width: 360, height: 440 },
};
const RING_WIDTH = 340;
const NARROW_RING_HEIGHT = 240;
const SAMPLE = { from: { x: -10, y: 0 }, to: { x: 10, y: 0 } };

const LEGEND: readonly LegendEntry[] = [
  { mark: <Link {...SAMPLE} tone="neutral" width={2.5} />, text: "connected" },
  { mark: <Link {...SAMPLE} tone="warning" isDashed />, text: "not connected" },
  { mark: <Link {...SAMPLE} isBroken />, text: "link cut" },
  { mark: null, text: "Click a link to cut it, or a node to inspect it", isHint: true },
];

function describe({ nodes, links, chosen }: DistributionAssigns): string {
  return [
    ...nodes.map((node) => `${node.id}: ${captionOf(node, chosen !== null)}.`),
    ...links.flatMap(({ ends, isConnected }) =>
      isConnected ? [] : `${ends.join(" and ")} are not connected.`,
    ),
  ].join(" ");
}

export function topicOf(input: TopicInput<"distribution">): TopicParts | null {
  const { assigns, act, select, playing, drawTimeUs, run } = input;
  if (!isProjectScenario(run.scenario)) return null;
  const names = assigns.nodes.flatMap(({ id, name }) =>
    name === id ? [] : { mark: null, text: `${id} = ${shortened(name, 30)}` },
  );
  return {
    outcome: outcomeOf(input),
    action: actionOf(input),
    picture: (
      <Picture
        {...FRAME}
        {...{ playing, drawTimeUs }}
        legend={[...names, ...LEGEND]}
        description={describe(assigns)}
      >
        {({ isNarrow, width, height }) => {
          const ring = isNarrow ? { width, height: NARROW_RING_HEIGHT } : { width: RING_WIDTH, height };
          const lanes = isNarrow ? { x: 0, y: ring.height } : { x: ring.width + 10, y: 0 };
          return (
            <>
              <NodeRing {...{ assigns, act, select }} {...ring} />
              <g transform={translate(lanes)}>
                <OwnershipLanes assigns={assigns} width={width - lanes.x} height={height - lanes.y} />
              </g>
            </>
          );
        }}
      </Picture>
    ),
  };
}

function NameChoice({
  assigns: { names, nameCount, chosen },
  params,
  setParams,
}: PageProps<"distribution">): ReactNode {
  if (chosen === null || nameCount < 2) return null;
  const choices = names.some(({ label }) => label === chosen.label) ? names : [chosen, ...names];
  return (
    <label className="name-choice">
      {counted(nameCount, "name")}
      <select value={chosen.label} onChange={({ target }) => setParams({ ...params, name: target.value })}>
        {choices.map(({ label, owners }) => (
          <option
            key={label}
            value={label}
          >{`${shortened(label, 60)} (${owners.join(", ") || "no owner"})`}</option>
        ))}
        {choices.length < nameCount && <option disabled>{`and ${nameCount - choices.length} more`}</option>}
      </select>
    </label>
  );
}

export function PageComponent(page: PageProps<"distribution">): ReactNode {
  const controls = (
    <>
      <NameChoice {...page} />
      <ExampleTwin />
    </>
  );
  return (
    <Page label="Nodes and names">
      <PageTopic of={topicOf} {...{ page, controls }} />
    </Page>
  );
}
