/** The picture that every run has: its nodes with their processes, the links, and the messages on them. */
import { type ReactNode, useMemo, useRef } from "react";
import type { StageAssigns, StageNode } from "../../../../host/assigns/views.ts";
import type { PageProps } from "../../../../web/page.ts";
import { actionOf, crossedBy } from "../../../../web/picture/cluster/cuts.ts";
import { Ring } from "../../../../web/picture/gauges.tsx";
import type { Point } from "../../../../web/picture/geometry.ts";
import { Link } from "../../../../web/picture/links.tsx";
import { type LegendEntry, Picture } from "../../../../web/picture/picture.tsx";
import type { Segment } from "../../../../web/picture/segments.ts";
import { Box, Label } from "../../../../web/picture/shapes.tsx";
import { ActionMenu, useMenu } from "./action-menu.tsx";
import { nodeOf } from "./actions.ts";
import { type Layout, layoutNodes, linkPath, type Size } from "./layout.ts";
import type { LinkPlace, Neighbourhood } from "./neighbourhood.ts";
import { Links, MESSAGE_MARKS, Messages, SideGrounds, Tags } from "./network.tsx";
import { NodeBox } from "./node-box.tsx";
import { hasRoomForProcesses, layoutProcesses } from "./process-layout.ts";
import { ProcessShape } from "./processes.tsx";
import { useFocus } from "./use-focus.ts";
import { useInput } from "./use-input.ts";
import { CHARACTER_WIDTH, cutWords, describeTopology, nodesOf, sidesOf, tooltipWords } from "./words.ts";
import "./topology.css";

type Props = Pick<PageProps<"stage">, "assigns" | "selection" | "select" | "act" | "playing" | "drawTimeUs">;

const WIDE: Size = { width: 720, height: 400 };
const NARROW: Size = { width: 360, height: 440 };

export function TopologyPicture(props: Props): ReactNode {
  const { assigns: stage, playing, drawTimeUs } = props;
  return (
    <Picture
      label="Nodes, processes and links"
      description={describeTopology(stage)}
      legend={legendOf(stage)}
      wide={WIDE}
      narrow={NARROW}
      isFluid
      {...{ playing, drawTimeUs }}
    >
      {({ width, height }) => <Topology {...props} {...{ width, height }} />}
    </Picture>
  );
}

function Topology({ assigns: stage, selection, select, act, width, height }: Props & Size): ReactNode {
  const { order, links, hasConsensus, flights, trailUs } = stage;
  const [tree, ground] = [useRef<SVGGElement>(null), useRef<SVGRectElement>(null)];
  const [menu, setMenu] = useMenu();
  const layout = useMemo(() => layoutNodes({ width, height }, order.length), [width, height, order.length]);
  const { cuts, linksOf } = useMemo(() => indexLinks(order, links), [order, links]);
  const [nodes, sides] = [nodesOf(stage), sidesOf(stage)];
  const processes = nodes.map(
    (node) => [node.id, layoutProcesses(node, layout.box, selection).cells] as const,
  );
  const focus = useFocus(
    tree,
    { order, links: linksOf, processes: Object.fromEntries(processes) },
    selection,
  );
  const { stroke, pointed, handlers } = useInput({
    ...{ stage, ground, focus, selection, select, act },
    onCut(line) {
      const action = actionOf(line, layout.points, cuts);
      if (action !== undefined) act(action);
    },
    openMenu: (target, at) => setMenu({ target, at }),
  });
  const tabStop = focus.spot?.id ?? null;
  const ofLinks = (id: string | null): string | null => (id !== null && id in links ? id : null);
  const [selectedNode, focusedNode] = [nodeOf(selection, stage), nodeOf(tabStop, stage)];
  const isSelfExplaining = (id: string): boolean => id in stage.nodes && hasRoomForProcesses(layout.box);
  const down = nodes.flatMap(({ id, status }) => (status === "down" ? id : [])).join(" ");
  return (
    <>
      <g ref={tree} className="topology-tree" role="tree" aria-label={TREE_LABEL} {...handlers}>
        <rect ref={ground} className="topology-ground" {...{ width, height }} />
        <SideGrounds {...{ sides, layout }} />
        <Links
          {...{ order, links, layout, down }}
          selection={ofLinks(selection)}
          tabStop={ofLinks(tabStop)}
        />
        <Messages {...{ flights, trailUs, layout }} />
        {nodes.map((node, index) => (
          <NodeBox
            key={node.id}
            {...{ node, hasConsensus }}
            centre={layout.points[index] as Point}
            box={layout.box}
            side={sides.find(({ indices }) => indices.includes(index))?.letter ?? null}
            selection={selectedNode === node.id ? selection : null}
            tabStop={focusedNode === node.id ? tabStop : null}
          />
        ))}
      </g>
      <g className="topology-texts">
        <Tags {...{ nodes, sides, layout }} />
        {stroke && <Stroke {...{ stroke, layout, cuts }} />}
        {!stroke && pointed && !isSelfExplaining(pointed.id) && (
          <g data-hint="true">
            <Tooltip at={pointed.at} text={tooltipWords(pointed.id, stage)} layout={layout} />
          </g>
        )}
      </g>
      {menu && <ActionMenu {...menu} {...{ stage, act }} onClose={() => setMenu(null)} />}
    </>
  );
}

const TREE_LABEL =
  "Nodes, processes and links. Arrow keys move from node to node, down into processes and up to links. Enter selects, and M opens the actions.";

type Cuts = readonly (readonly [number, number])[];

function indexLinks(
  order: readonly string[],
  links: StageAssigns["links"],
): { readonly cuts: Cuts; readonly linksOf: Neighbourhood["links"] } {
  const linksOf = Object.fromEntries(order.map((id) => [id, [] as LinkPlace[]]));
  const cuts: [number, number][] = [];
  for (const { id, from, to, cut } of Object.values(links)) {
    linksOf[from]?.push({ id, other: to });
    linksOf[to]?.push({ id, other: from });
    if (cut) cuts.push([order.indexOf(from), order.indexOf(to)]);
  }
  return { cuts, linksOf };
}

/** The stroke that is being dragged, and what it will cut. */
function Stroke(props: {
  readonly stroke: Segment;
  readonly layout: Layout;
  readonly cuts: Cuts;
}): ReactNode {
  const { stroke, layout, cuts } = props;
  return (
    <g className="topology-stroke">
      {crossedBy(stroke, layout.points, cuts).map(([a, b]) => (
        <Link key={`${a} ${b}`} {...linkPath(layout, a, b)} tone="bad" width={2} />
      ))}
      <Link from={stroke.a} to={stroke.b} tone="bad" width={3} />
      <Tooltip at={stroke.b} text={cutWords(actionOf(stroke, layout.points, cuts))} layout={layout} />
    </g>
  );
}

function Tooltip({
  at,
  text,
  layout,
}: {
  readonly at: Point;
  readonly text: string;
  readonly layout: Size;
}): ReactNode {
  if (text === "") return null;
  const scale = Math.min(1, (layout.width - 16) / (CHARACTER_WIDTH * text.length));
  const width = scale * CHARACTER_WIDTH * text.length + 12;
  const x = Math.max(1, Math.min(at.x - width / 2, layout.width - width - 1));
  return (
    <Box at={{ x, y: at.y < 34 ? at.y + 26 : at.y - 32 }} width={width} height={22} radius={4} fill="solid">
      <Label at={{ x: width / 2, y: 11 }} size={12 * scale}>
        {text}
      </Label>
    </Box>
  );
}

const ORIGIN: Point = { x: 0, y: 0 };
const IDLE = { kind: "worker", status: "waiting", restarts: 0, mailbox: 0 } as const;

/** It depends only on the kind of run, so that the picture above it keeps its size. */
function legendOf(stage: StageAssigns): readonly LegendEntry[] {
  const { hasConsensus, order } = stage;
  const hasAgents = nodesOf(stage).some(({ processes }) => processes.some(({ kind }) => kind === "agent"));
  const process = (text: string, change: Partial<StageNode["processes"][number]>): LegendEntry => ({
    text,
    mark: (
      <>
        <ProcessShape {...IDLE} {...change} at={{ x: change.mailbox ? -3 : 0, y: 0 }} radius={8} />
        {change.restarts && (
          <Label at={ORIGIN} size={12} isBold>
            {change.restarts}
          </Label>
        )}
      </>
    ),
  });
  const messages = MESSAGE_MARKS.filter(({ tone }) => hasConsensus || tone !== "vote").map(
    ({ text, tone, shape }) => ({
      text,
      mark: <path className="picture-dot" data-tone={tone} d={`M0 0${shape}`} />,
    }),
  );
  const cut = <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} isBroken />;
  return [
    process("supervisor", { kind: "supervisor" }),
    process("worker", {}),
    ...(hasAgents ? [process("agent", { kind: "agent" })] : []),
    process("busy", { status: "running" }),
    process("waits for a reply", { status: "blocked" }),
    process("restart count", { restarts: 1 }),
    process("mailbox", { mailbox: 8 }),
    ...(hasConsensus
      ? [{ text: "election timer", mark: <Ring at={ORIGIN} radius={6} share={0.7} tone="quiet" /> }]
      : []),
    ...(order.length > 1 ? [...messages, { text: "cut (drag across links)", mark: cut }] : []),
  ];
}
