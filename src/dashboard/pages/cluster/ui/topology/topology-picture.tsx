/** The picture that every run has: its nodes with their processes, the links, and the messages on them. */
import { memo, type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { StageAssigns, StageNode } from "#worker/assigns/views.ts";
import type { Action } from "#worker/protocol.ts";
import type { PageProps } from "../../../../page.ts";
import { lazyComponent } from "../../../../parts/loading/lazy-component.tsx";
import { actionOf, crossedBy } from "../../../../parts/picture/cluster/cuts.ts";
import { Ring } from "../../../../parts/picture/gauges.tsx";
import { type Point, translate } from "../../../../parts/picture/geometry.ts";
import { Link } from "../../../../parts/picture/links.tsx";
import { type LegendEntry, Picture } from "../../../../parts/picture/picture.tsx";
import type { Segment } from "../../../../parts/picture/segments.ts";
import { Badge, Box, type Fill, Label } from "../../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../../parts/picture/tone.ts";
import { actionsFor, findProcess, nodeOf } from "./actions.ts";
import { type EntityState, entityProps } from "./entity.ts";
import { type Layout, layoutNodes, linkPath, type Size } from "./layout.ts";
import type { LinkPlace, Neighbourhood } from "./neighbourhood.ts";
import { Links, MESSAGE_MARKS, Messages, SideGrounds, Tags } from "./network.tsx";
import { HEADER_HEIGHT, hasRoomForProcesses, layoutProcesses } from "./process-layout.ts";
import { Processes, ProcessShape } from "./processes.tsx";
import { useFocus } from "./use-focus.ts";
import { useInput } from "./use-input.ts";
import {
  CHARACTER_WIDTH,
  cutWords,
  describeTopology,
  nodesOf,
  nodeWords,
  progressWords,
  roleWord,
  sidesOf,
  tooltipWords,
} from "./words.ts";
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

// What can be done to an entity, after a right click, a long press or M.

const ContextMenu = lazyComponent(
  async () => (await import("../../../../parts/aria/context-menu.tsx")).ContextMenu,
  {
    subject: "The menu",
    place: "floating",
    close: ({ onClose }) => onClose(),
  },
);

interface MenuPlace {
  /** Null for the network. */
  readonly target: string | null;
  /** In the window's pixels. */
  readonly at: Point;
}

interface ActionMenuProps extends MenuPlace {
  readonly stage: StageAssigns;
  readonly act: (action: Action) => void;
  readonly onClose: () => void;
}

/** When the menu has closed, the focus returns to where it was. */
function useMenu(): readonly [MenuPlace | null, (place: MenuPlace | null) => void] {
  const [menu, setMenu] = useState<MenuPlace | null>(null);
  const opener = useRef<Element | null>(null);
  // React Aria restores the focus only a frame later, and a key pressed meanwhile would be lost.
  useEffect(() => {
    if (menu === null && opener.current instanceof SVGElement) opener.current.focus();
  }, [menu]);
  const show = (place: MenuPlace | null): void => {
    if (place !== null) opener.current = document.activeElement;
    setMenu(place);
  };
  return [menu, show];
}

function ActionMenu({ target, at, stage, act, onClose }: ActionMenuProps): ReactNode {
  const label = target === null ? undefined : findProcess(target, stage)?.label;
  const title = label === undefined ? (target ?? "the network") : `${label} ${target}`;
  const entries = actionsFor(target, stage).map((entry) => ({ ...entry, run: () => act(entry.action) }));
  return createPortal(
    <div className="topology-menu">
      <ContextMenu {...{ title, entries, at, onClose }} />
    </div>,
    document.body,
  );
}

// One node of the topology: a box with its name, role and election timer, and its processes inside.

interface NodeBoxProps extends EntityState {
  readonly node: StageNode;
  readonly centre: Point;
  readonly box: Size;
  readonly hasConsensus: boolean;
  /** The letter of its side of a partition. */
  readonly side: string | null;
}

function lookOf({ status, role }: StageNode): readonly [Tone, Fill] {
  if (status === "down") return ["bad", "down"];
  if (status === "paused") return ["warning", "tint"];
  if (role === "leader") return ["accent", "tint"];
  return role === "candidate" ? ["vote", "tint"] : ["neutral", "plain"];
}

/** `selection` and `tabStop` are null unless they are this node or one of its processes. */
const NodeBox = memo(function NodeBox(props: NodeBoxProps): ReactNode {
  const { node, centre, box, hasConsensus, side, selection, tabStop } = props;
  const { id, status, processes, processCount } = node;
  const [tone, fill] = lookOf(node);
  const isRoomy = hasRoomForProcesses(box);
  const sign = status === "down" ? "cross" : "pause";
  return (
    <g data-node={id} transform={translate({ x: centre.x - box.width / 2, y: centre.y - box.height / 2 })}>
      <g {...entityProps(id, nodeWords(node, side, hasConsensus), props)}>
        <Box at={ORIGIN} {...box} radius={Math.min(10, box.height / 2)} {...{ tone, fill }}>
          {isRoomy ? <Header {...props} /> : <Name {...props} />}
          {status === "up" ? null : isRoomy && status === "down" ? (
            <Badge
              at={{ x: box.width / 2, y: (box.height + HEADER_HEIGHT) / 2 - 3 }}
              sign={sign}
              radius={12}
            />
          ) : (
            <Badge at={{ x: box.width - 2, y: 2 }} sign={sign} radius={Math.min(9, box.height / 3)} />
          )}
        </Box>
      </g>
      <Processes node={id} {...{ processes, processCount, box, selection, tabStop }} />
    </g>
  );
});

const TIMER_WIDTH = 24;

function Header({ node, box, hasConsensus }: NodeBoxProps): ReactNode {
  const { id, label = id, electionShare } = node;
  const [role, progress, y] = [
    roleWord(node, hasConsensus),
    progressWords(node, hasConsensus),
    HEADER_HEIGHT / 2 + 1,
  ];
  const right = box.width - 8 - (electionShare === null ? 0 : TIMER_WIDTH);
  const room = (right - 8) / CHARACTER_WIDTH - label.length - 1;
  const detail = [progress, progress.split(" · ")[0] ?? ""].find(
    (text) => role.length + text.length + 2 <= room,
  );
  const isProminent = node.status !== "up" || node.role === "leader" || node.role === "candidate";
  return (
    <>
      <Label at={{ x: 8, y }} anchor="start">
        <tspan fontWeight={700}>{label}</tspan>{" "}
        <tspan fontWeight={isProminent ? 700 : undefined}>{role.length <= room ? role : ""}</tspan>
      </Label>{" "}
      {detail === undefined ? null : (
        <Label at={{ x: right, y }} anchor="end" size={12}>
          {detail}
        </Label>
      )}
      {electionShare === null ? null : (
        <Ring
          at={{ x: box.width - 16, y }}
          radius={6}
          share={1 - electionShare}
          tone={node.role === "candidate" ? "vote" : "quiet"}
        />
      )}
    </>
  );
}

/** In a large cluster a box holds only the name, and at last not even that. */
function Name({ node, box, hasConsensus }: NodeBoxProps): ReactNode {
  const { id, label = id } = node;
  const size = Math.min(13, box.height - 3, (box.width - 4) / (0.62 * label.length));
  const role = roleWord(node, hasConsensus);
  const hasRole = role !== "" && box.height >= 32 && 5.6 * role.length <= box.width;
  const [x, y] = [box.width / 2, box.height / 2];
  return size < 8 ? null : (
    <>
      <Label at={{ x, y: hasRole ? y - 7 : y }} size={size} isBold>
        {label}
      </Label>{" "}
      {hasRole ? (
        <Label at={{ x, y: y + 7 }} size={10}>
          {role}
        </Label>
      ) : null}
    </>
  );
}
