/** The Nodes and names page: an Elixir cluster's connections, and the owner of one cluster-wide name. */

import type { ReactNode } from "react";
import { listedUpTo } from "#beam/base/index.ts";
import type { DistributionAssigns } from "#worker/assigns/distribution.ts";
import { isProjectScenario, TESTS_SCENARIO } from "#worker/user-code.ts";
import type { PageProps } from "../../../../page.ts";
import { Page } from "../../../../parts/page.tsx";
import type {
  TopicAction,
  TopicInput,
  TopicOutcome,
  TopicParts,
} from "../../../../parts/picture/contract.ts";
import { translate } from "../../../../parts/picture/geometry.ts";
import { Link } from "../../../../parts/picture/links.tsx";
import { PageTopic } from "../../../../parts/picture/page-topic.tsx";
import { type LegendEntry, Picture } from "../../../../parts/picture/picture.tsx";
import { counted, secondsText, shortened } from "../../../../parts/widgets/words.ts";
import { ExampleTwin } from "../../../shared/ui/example-twin.tsx";
import { captionOf, NodeRing } from "./node-ring.tsx";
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

// The outcome sentence and the primary button of the Nodes and names page.

type Input = TopicInput<"distribution">;

/** Well over a net tick, so that each side has time to act alone. */
const SPLIT_US = 3_000_000;
/** A takeover or a merge needs a few round trips. */
const SETTLING_US = 500_000;
const NAME_LENGTH_MAX = 48;
const VIOLATION_LENGTH_MAX = 200;

const list = (nodes: readonly string[]): string => listedUpTo(3, nodes);
const areText = (nodes: readonly string[], state: string): string =>
  `${list(nodes)} ${nodes.length === 1 ? "is" : "are"} ${state}`;

function clusterOutcome({
  nodeCount,
  down,
  paused,
  hasCut,
  sides,
  links,
  window,
}: DistributionAssigns): TopicOutcome {
  const count = sides.at(-1)?.value ?? 1;
  const warning = (text: string): TopicOutcome => ({ tone: "warning", text });
  if (nodeCount === 0) return { tone: "pending", text: "No node has a name" };
  if (paused.length > 0) return warning(areText(paused, "paused"));
  if (count > 1) return warning(`The cluster is split into ${count} sides`);
  if (down.length > 0) return warning(areText(down, "down"));
  if (links.some(({ isConnected }) => !isConnected))
    return warning("Some nodes are not connected to each other");
  if (hasCut) return { tone: "pending", text: "The nodes have not noticed the cut yet" };
  if (sides.length > 1 && window.outages.length > 0)
    return { tone: "good", text: "The nodes are connected again" };
  return {
    tone: "neutral",
    text: nodeCount === 1 ? "There is one node" : `All ${nodeCount} nodes are connected`,
  };
}

function nameOutcome(assigns: DistributionAssigns): TopicOutcome {
  const { chosen, sides, nodes, window } = assigns;
  const { tone, text } = clusterOutcome(assigns);
  if (chosen === null) return { tone, text: `${text}.` };
  const { owners, ownerCounts } = chosen;
  const name = shortened(chosen.label, NAME_LENGTH_MAX);
  const isWhole = tone === "good" || tone === "neutral";
  const changedUs = Math.max(ownerCounts.at(-1)?.fromUs ?? 0, sides.at(-1)?.fromUs ?? 0);
  const trouble = (problem: string): TopicOutcome => ({
    tone: isWhole && window.nowUs - changedUs >= SETTLING_US ? "bad" : "warning",
    text: `${text}, ${isWhole ? "but" : "and"} ${problem}.`,
  });
  if (owners.length === 0) return trouble(`${name} has no owner`);
  if (owners.length > 1) return trouble(`${name} has ${owners.length} owners: ${list(owners)}`);
  const mistaken = nodes.filter(({ resolvesTo }) => resolvesTo !== owners[0]).map(({ id }) => id);
  if (isWhole && mistaken.length > 0) return trouble(`${list(mistaken)} cannot find ${name} on ${owners[0]}`);
  return { tone, text: `${text}, and ${name} has one owner: ${owners[0]}.` };
}

const violationOf = ({ run }: Input): string | undefined =>
  Object.values(run.invariants).find(({ violation }) => violation !== null)?.violation?.text;

function outcomeOf(input: Input): TopicOutcome {
  const outcome = { ...nameOutcome(input.assigns), isSteady: true };
  const violation = violationOf(input);
  if (violation === undefined || outcome.tone === "bad") return outcome;
  return {
    ...outcome,
    tone: "bad",
    text: `Invariant violated: ${shortened(violation, VIOLATION_LENGTH_MAX)}`,
  };
}

function actionOf(input: Input): TopicAction {
  const { assigns, act, rerun } = input;
  const {
    nodeCount,
    hasCut,
    chosen,
    down: [down],
    paused: [paused],
  } = assigns;
  // A test makes its own faults.
  const isTest = input.run.scenario === TESTS_SCENARIO;
  if (nodeCount === 1 && !isTest)
    return { label: "Run on three nodes", onPress: () => rerun({ nodes: 3 }, {}), leavesClock: true };
  if (isTest || violationOf(input) !== undefined)
    return { label: "Start again", onPress: () => rerun({}, { inputs: [] }), leavesClock: true };
  if (hasCut) return { label: "Heal all links", onPress: () => act({ kind: "heal_all", target: "network" }) };
  if (down !== undefined)
    return { label: `Restart ${down}`, onPress: () => act({ kind: "restart_node", target: down }) };
  if (paused !== undefined)
    return { label: `Resume ${paused}`, onPress: () => act({ kind: "resume_node", target: paused }) };
  const node = chosen?.owners[0] ?? "n1";
  return {
    label: `Cut off ${node} for ${secondsText(SPLIT_US)}`,
    onPress: () => act({ kind: "partition", target: "network", group: [node] }, SPLIT_US),
  };
}
