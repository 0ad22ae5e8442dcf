/** A region with its zones and nodes. A click takes the region or one zone down, or restores it. */

import type { ReactNode } from "react";
import { Control } from "../../../web/picture/control.tsx";
import { type Point, translate } from "../../../web/picture/geometry.ts";
import { Badge, Box, Label, NodeShape } from "../../../web/picture/shapes.tsx";
import { shortened } from "../../../web/widgets/words.ts";
import { placeName } from "../model/names.ts";
import type { NodeRow } from "../view/regions-view.ts";
import type { RegionLayout, ZoneLayout } from "./map-layout.ts";
import { type Domain, toggleLabel } from "./regions.ts";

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

export function RegionShape(props: RegionLayout & { readonly toggle: (domain: Domain) => void }): ReactNode {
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
