/** The map: regions, the round trips between them, the client's route, the quorum and the latest writes. */

import type { ReactNode } from "react";
import { formatRoundedDuration } from "#analysis/figures/numbers.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { type Path, type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { QuorumBar } from "#dashboard/parts/picture/quorum-bar.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { shortened } from "#dashboard/parts/widgets/words.ts";
import { placeName } from "../model/names.ts";
import type { NodeRow, RegionsData } from "../view/regions-view.ts";
import {
  CLIENT,
  layOutMap,
  type MapLayout,
  pathBetween,
  placeLabels,
  type Rect,
  type RegionLayout,
  type ZoneLayout,
} from "./map-layout.ts";
import { currentLatencyUs, type Domain, domainsIn, toggleLabel } from "./regions.ts";
import { WritesStrip } from "./writes-strip.tsx";

const ORIGIN = { x: 0, y: 0 };
const LEGEND: readonly LegendEntry[] = [
  { mark: <NodeShape at={ORIGIN} radius={8} tone="accent" fill="solid" />, text: "Raft leader" },
  {
    mark: <Link from={{ x: -10, y: 0 }} to={{ x: 10, y: 0 }} tone="accent" width={2.5} />,
    text: "round trip",
  },
  { mark: <Badge at={ORIGIN} sign="cross" />, text: "down, or writes timed out" },
  { mark: null, text: "Click a region or a zone to take it down." },
];

/** Schematic outlines. */
const UNITED_STATES =
  "M34 8L380 12L450 22L500 12L560 34L600 62L650 44L700 14L730 6L742 34L700 70L706 86L668 112L660 160L668 196L630 232L612 254L632 292L616 298L580 262L520 258L500 274L430 266L384 298L340 258L308 266L270 228L190 230L132 206L96 204L52 170L22 110L16 70z";
const IRELAND = "M846 16L882 10L906 34L894 60L900 100L862 120L818 128L806 108L830 78L812 62L818 36L842 38z";

/** With more regions, only the links of the leader's region are drawn. */
const ALL_LINKS_MAX = 3;
const WIDE = { width: 960, height: 394 };
const LABEL = { width: 58, height: 20 };

interface Arc {
  readonly id: string;
  readonly path: Path;
  readonly roundTripMs: number;
  readonly state: "carrying" | "idle" | "broken";
}

function arcsOf(data: RegionsData, { regions, client, isGeographic }: MapLayout): readonly Arc[] {
  const boxOf = (name: string): Rect => regions.find(({ region }) => region.name === name)?.box ?? client;
  const leader = data.quorum.hasQuorum ? data.nodes.find(({ isLeader }) => isLeader)?.region : undefined;
  const between = data.links
    .filter(({ ends }) => regions.length <= ALL_LINKS_MAX || ends.includes(leader ?? data.entry.region))
    .map(({ ends, roundTripMs, isOpen }): Arc => {
      const [from, to] = ends[1] === leader ? [ends[1], ends[0]] : ends;
      const [a, b] = [boxOf(from), boxOf(to)];
      const bend = isGeographic ? (b.x - a.x) * (Math.abs(a.y - b.y) < 60 ? 0.05 : -0.04) : 0;
      const state = !isOpen ? "broken" : from === leader ? "carrying" : "idle";
      return { id: ends.join(" "), path: pathBetween(a, b, bend), roundTripMs, state };
    });
  const { region, roundTripMs, isOpen } = data.entry;
  const state = !isOpen ? "broken" : data.client === "down" ? "idle" : "carrying";
  return [{ id: "", path: pathBetween(client, boxOf(region)), roundTripMs, state }, ...between];
}

function Arcs({
  arcs,
  boxes,
}: {
  readonly arcs: readonly Arc[];
  readonly boxes: readonly Rect[];
}): ReactNode {
  const working = arcs.filter(({ state }) => state !== "broken");
  const labels = placeLabels(
    working.map(({ path }) => path),
    boxes,
    LABEL,
  );
  return (
    <>
      {arcs.map(({ id, path, state }) => (
        <g key={id}>
          <Link
            {...path}
            isBroken={state === "broken"}
            hasArrow={id === ""}
            {...(state === "carrying" && { tone: "accent", width: 2.5 })}
          />
          {state === "carrying" ? <Flow {...path} count={2} /> : null}
        </g>
      ))}
      {working.map(({ id, roundTripMs, state }, index) => {
        const at = labels[index];
        return at === undefined ? null : (
          <Box key={id} at={at} {...LABEL} radius={10} tone={state === "carrying" ? "accent" : "neutral"}>
            <Label at={{ x: LABEL.width / 2, y: LABEL.height / 2 }} size={12}>
              {formatRoundedDuration(roundTripMs * 1_000)}
            </Label>
          </Box>
        );
      })}
    </>
  );
}

function Client({ data, box }: { readonly data: RegionsData; readonly box: Rect }): ReactNode {
  const nowUs = currentLatencyUs(data);
  const isFailing = data.client !== "writing" || !data.quorum.hasQuorum;
  const failure = data.client === "down" ? "down" : "writes fail";
  const x = CLIENT.width / 2;
  return (
    <g transform={`${translate(box)} scale(${box.width / CLIENT.width})`}>
      <Box at={ORIGIN} {...CLIENT} tone={isFailing ? "bad" : "accent"} fill={isFailing ? "tint" : "plain"}>
        <Label at={{ x, y: 14 }} size={14} isBold>
          Client
        </Label>
        <Label at={{ x, y: 31 }} size={12} tone="neutral">
          {`near ${shortened(placeName(data.clientRegion), 12)}`}
        </Label>
        <Label at={{ x, y: 48 }} size={12} isBold tone={isFailing ? "bad" : "accent"}>
          {isFailing ? failure : nowUs === null ? "waiting" : `commit ${formatRoundedDuration(nowUs)}`}
        </Label>
      </Box>
    </g>
  );
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: RegionsData;
  readonly toggle: (domain: Domain) => void;
}

function Scene({ data, toggle, isNarrow, width }: Pick<Props, "data" | "toggle"> & Canvas): ReactNode {
  const area = { x: 2, y: 4, width: width - 4, height: isNarrow ? 270 : 292 };
  const map = layOutMap(domainsIn(data.nodes, "region"), area, isNarrow);
  const strip = isNarrow
    ? { x: 4, y: 352, width: 352, height: 84 }
    : { x: 330, y: 306, width: 626, height: 86 };
  const { reached, voters } = data.quorum;
  const hasNoSpare = reached < voters && reached === Math.floor(voters / 2) + 1;
  return (
    <>
      {map.isGeographic ? (
        <path
          className="regions-land"
          d={UNITED_STATES + (data.nodes.some(({ region }) => region === "ireland") ? IRELAND : "")}
        />
      ) : null}
      <Arcs arcs={arcsOf(data, map)} boxes={[map.client, ...map.regions.map(({ box }) => box)]} />
      {map.regions.map((one) => (
        <RegionShape key={one.region.name} {...one} toggle={toggle} />
      ))}
      <Client data={data} box={map.client} />
      <QuorumBar at={{ x: 4, y: isNarrow ? 282 : 306 }} width={isNarrow ? 352 : 270} {...data.quorum} />
      {isNarrow || !hasNoSpare ? null : (
        <Label at={{ x: 4, y: 382 }} anchor="start" size={12} tone="warning" isBold>
          Each commit waits for the farthest one.
        </Label>
      )}
      <WritesStrip data={data} area={strip} />
    </>
  );
}

function describe({ nodes, quorum, entry }: RegionsData): string {
  const zones = domainsIn(nodes, "zone").map(({ name, nodes: members }) => {
    const states = members.map(
      ({ node, isUp, isLeader }) => `${node}${isUp ? (isLeader ? " (leader)" : "") : " (down)"}`,
    );
    return `${placeName(name)} has ${states.join(", ")}.`;
  });
  const route = entry.isOpen
    ? `The client writes to ${placeName(entry.region)}.`
    : "The client reaches no node.";
  return `${zones.join(" ")} ${quorum.reached} of ${quorum.voters} voters reach each other. ${route}`;
}

export function RegionsPicture({ data, toggle, ...clock }: Props): ReactNode {
  return (
    <Picture wide={WIDE} label="Map of the regions" description={describe(data)} legend={LEGEND} {...clock}>
      {(canvas) => <Scene {...{ data, toggle }} {...canvas} />}
    </Picture>
  );
}

// A region with its zones and nodes. A click takes the region or one zone down, or restores it.

const CHARACTER_WIDTH = 9.2;

function Member({ row, at }: { readonly row: NodeRow; readonly at: Point }): ReactNode {
  const { node, isUp, isLeader, isVoter } = row;
  const fill = !isUp ? "down" : isLeader ? "solid" : isVoter ? "tint" : "dashed";
  return (
    <NodeShape at={at} radius={18} tone={isUp ? "accent" : "bad"} fill={fill}>
      <Label at={{ x: 0, y: 0 }} isBold>
        {node}
      </Label>
      {isUp ? null : <Badge at={{ x: 14, y: -13 }} sign="cross" radius={8} />}
    </NodeShape>
  );
}

function Zone({ zone, box, cells }: ZoneLayout): ReactNode {
  const { name, nodes, isDown } = zone;
  const suffix = name.slice(nodes[0]?.region.length).replace(/^[_-]/, "");
  return (
    <Box at={box} {...box} radius={6} tone={isDown ? "bad" : "quiet"} fill={isDown ? "down" : "plain"}>
      {nodes.map((row, index) => (
        <Member key={row.node} row={row} at={cells[index] as Point} />
      ))}
      <Label at={{ x: box.width / 2, y: box.height - 12 }} size={12}>
        {`zone ${suffix.toUpperCase()}`}
      </Label>
    </Box>
  );
}

function RegionShape(props: RegionLayout & { readonly toggle: (domain: Domain) => void }): ReactNode {
  const { region, box, scale, zones, toggle } = props;
  const [width, height] = [box.width / scale, box.height / scale];
  const state = region.isDown ? " is down" : "";
  const room = Math.floor((width - 10) / CHARACTER_WIDTH) + 1 - state.length;
  const hasOneZone = zones.length === 1;
  const drawn = zones.map((one) =>
    hasOneZone ? (
      <Zone key={one.zone.name} {...one} />
    ) : (
      <Control key={one.zone.name} label={toggleLabel(one.zone)} onPress={() => toggle(one.zone)}>
        <Zone {...one} />
      </Control>
    ),
  );
  return (
    <g transform={`${translate(box)} scale(${scale})`}>
      <Control label={toggleLabel(region)} onPress={() => toggle(region)}>
        <Box
          at={{ x: 0, y: 0 }}
          {...{ width, height }}
          tone={region.isDown ? "bad" : "neutral"}
          fill={region.isDown ? "down" : "plain"}
        >
          <Label at={{ x: 9, y: 16 }} anchor="start" size={14} isBold>
            {shortened(placeName(region.name), room) + state}
          </Label>
        </Box>
        {hasOneZone ? drawn : null}
      </Control>
      {hasOneZone ? null : drawn}
    </g>
  );
}
