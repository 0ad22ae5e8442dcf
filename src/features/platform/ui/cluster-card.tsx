/** The cluster: links, the messages on them, and a card for each node. A line drawn across links cuts them. */
import { memo, type ReactNode, useCallback, useMemo, useRef } from "react";
import type { StageAssigns } from "../../../host/assigns/views.ts";
import type { LensProps } from "../../../web/lens.ts";
import { crossedLinks, cutActions, placesOf, segmentOf } from "../../../web/pages/stage/cutting.ts";
import { FlightCanvas } from "../../../web/pages/stage/flight-canvas.tsx";
import type { Point, Segment } from "../../../web/pages/stage/plane.ts";
import type { Size } from "../../../web/pages/stage/ring-layout.ts";
import { actionsFor } from "../../../web/pages/stage/stage-actions.ts";
import { useCutDrag } from "../../../web/pages/stage/use-cut-drag.ts";
import { useRoomSize } from "../../../web/pages/stage/use-room-size.ts";
import { Card } from "../../../web/parts/page.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { useMedia } from "../../../web/widgets/use-media.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import type { OverviewData } from "../view/assigns.ts";
import { METRICS } from "../view/messages.ts";
import { layoutCluster } from "./cluster-layout.ts";
import { NodeCard } from "./node-card.tsx";
import "./cluster.css";

type ClusterProps = LensProps<"overview"> &
  Pick<OverviewData, "nodes" | "leaderPid"> &
  Pick<OverviewData["figures"], "metric">;

export function ClusterCard(props: ClusterProps): ReactNode {
  const { assigns, act, leaderPid } = props;
  const room = useRef<HTMLDivElement>(null);
  const size = useRoomSize(room, true);
  const [heal] = actionsFor(null, assigns.stage, null);
  const buttons = (
    <>
      {heal && <Button onPress={() => act(heal.action)}>{heal.label}</Button>}
      {/* Not `disabled` during the election that it causes: the button would lose the focus. */}
      <button
        type="button"
        className="button button-primary"
        aria-disabled={leaderPid === null}
        onClick={() => leaderPid && act({ kind: "kill_process", target: leaderPid, reason: "kill" })}
      >
        Kill the leader
      </button>
    </>
  );
  return (
    <Card title="Agent coordination" hint={heal ? "" : "drag across links to partition"} action={buttons}>
      <div className="team-room" ref={room}>
        {size === null ? null : <Picture {...props} size={size} />}
      </div>
      {legendOf(props.metric)}
    </Card>
  );
}

const legendOf = (metric: ClusterProps["metric"]): ReactNode => (
  <ul className="team-legend platform-quiet" aria-label="Legend">
    <li data-mark="agent">agent, {METRICS[metric].name}</li>
    <li data-mark="accept">for</li>
    <li data-mark="reject">against</li>
    <li data-mark="vote">vote in flight</li>
    <li data-mark="model">weights</li>
    <li data-mark="other">other</li>
  </ul>
);

function Picture({ size, nodes, ...props }: ClusterProps & { readonly size: Size }): ReactNode {
  const { assigns, selection, select, act, playing, theme, drawTimeUs } = props;
  const { stage } = assigns;
  const { order } = stage;
  const picture = useRef<HTMLDivElement>(null);
  const reducedMotion = useMedia("(prefers-reduced-motion: reduce)");
  const agentsPerNode = Math.max(...Object.values(nodes).map(({ agents }) => agents.length));
  const layout = useMemo(
    () => layoutCluster(size, order.length, agentsPerNode),
    [size, order.length, agentsPerNode],
  );
  const places = useMemo(() => placesOf(order, layout), [order, layout]);
  const ring = useMemo(
    () => ({ size, points: layout.points, nodeRadius: layout.card.height / 2, detail: "count" as const }),
    [size, layout],
  );
  const { line, handlers } = useCutDrag({
    picture,
    onCut: (drawn) => {
      for (const action of cutActions(crossedLinks(drawn, stage, places), stage)) act(action);
    },
    onLongPress: () => undefined,
  });
  const push = usePush(props);
  const onAgent = useCallback(
    (agent: string) => {
      push({ agent });
      select(agent);
    },
    [push, select],
  );
  return (
    <>
      <div className="team-ground" ref={picture} {...handlers}>
        <Links links={stage.links} {...{ order, places, line }} />
        <FlightCanvas {...{ stage, ring, playing, theme, reducedMotion, drawTimeUs }} />
      </div>
      {order.map((id) => {
        const [node, content, at] = [stage.nodes[id], nodes[id], places.get(id)];
        if (node === undefined || content === undefined || at === undefined) return null;
        const { status, role } = node;
        return (
          <NodeCard key={id} {...{ id, status, role, content, at, layout, selection, select, onAgent }} />
        );
      })}
    </>
  );
}

interface LinksProps extends Pick<StageAssigns, "order" | "links"> {
  readonly places: ReadonlyMap<string, Point>;
  /** The line that is being drawn. */
  readonly line: Segment | null;
}

const Links = memo(function Links({ order, links, places, line }: LinksProps): ReactNode {
  const crossed = new Set(line === null ? [] : crossedLinks(line, { order, links }, places));
  const paths = { open: "", cut: "", crossed: "" };
  for (const link of Object.values(links))
    paths[link.cut ? "cut" : crossed.has(link.id) ? "crossed" : "open"] += pathOf(segmentOf(link, places));
  const cutCount = Object.values(links).filter(({ cut }) => cut).length;
  return (
    <svg
      className="team-links"
      role="img"
      aria-label={`${cutCount} of ${Object.keys(links).length} links cut`}
    >
      {Object.entries({ ...paths, line: pathOf(line) }).map(([kind, path]) => (
        <path key={kind} data-kind={kind} d={path} />
      ))}
    </svg>
  );
});

function pathOf(segment: Segment | null): string {
  return segment === null ? "" : `M${segment.a.x} ${segment.a.y}L${segment.b.x} ${segment.b.y}`;
}
