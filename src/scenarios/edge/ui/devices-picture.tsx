/** The cloud, and the devices that hang on it. A click on a link cuts or restores it; one on a device drains or charges it. */

import type { ReactNode } from "react";
import { percentText } from "#beam/base/index.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { translate } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { type LegendEntry, Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Action } from "#worker/protocol.ts";
import type { DevicesData } from "../view/devices-view.ts";
import { CARD_HEIGHTS, type CardSize, DeviceCard } from "./device-card.tsx";
import { CONGESTED_US, type DeviceState, deviceStates } from "./devices.ts";

const CLOUD_HEIGHT = 54;
const LINK_HEIGHTS = { full: 88, compact: 44 } as const;
const [COLUMN_MIN, CARD_MAX] = [120, 280];

const LEGEND: readonly LegendEntry[] = [
  { mark: <NodeShape at={{ x: 0, y: 0 }} radius={8} tone="accent" fill="solid" />, text: "Raft leader" },
  { mark: null, text: "Click a link to cut it, or a device to drain its battery." },
];
const CHARGING: LegendEntry = { mark: null, text: "Batteries charge all the time." };

function Cloud({ data, width }: { readonly data: DevicesData; readonly width: number }): ReactNode {
  const { cloud, version, isCloudUp } = data;
  const y = CLOUD_HEIGHT / 2;
  const isWide = width > 600;
  return (
    <Box
      at={{ x: 2, y: 2 }}
      width={width - 4}
      height={CLOUD_HEIGHT}
      radius={y}
      tone={isCloudUp ? "accent" : "bad"}
      fill="tint"
    >
      <Label at={{ x: 22, y: isWide ? y : y - 10 }} anchor="start" size={15} isBold>
        {isCloudUp ? "Cloud" : "Cloud: no quorum"}
      </Label>
      <Label
        at={isWide ? { x: width / 2, y } : { x: 22, y: y + 10 }}
        anchor={isWide ? "middle" : "start"}
        size={isWide ? 15 : 13}
        isBold={isWide}
      >
        {`settings at v${version}`}
      </Label>
      {cloud.map(({ node, isUp, isLeader }, index) => (
        <NodeShape
          key={node}
          at={{ x: width - 32 - (cloud.length - 1 - index) * 36, y }}
          radius={16}
          tone={isUp ? "accent" : "bad"}
          fill={isUp ? (isLeader ? "solid" : "plain") : "down"}
        >
          <Label at={{ x: 0, y: 0 }} size={12} isBold>
            {node}
          </Label>
        </NodeShape>
      ))}
    </Box>
  );
}

function Uplink({
  device,
  width,
  height,
}: {
  readonly device: DeviceState;
  readonly width: number;
  readonly height: number;
}): ReactNode {
  const { isCut, isUp, backlogUs } = device;
  const isCongested = backlogUs > CONGESTED_US;
  const x = width < 170 ? 22 : width / 2;
  const path = { from: { x, y: 0 }, to: { x, y: height } };
  const tone = isCut ? "bad" : !isUp ? "quiet" : isCongested ? "warning" : "accent";
  return (
    <>
      <rect x={x - 20} y={3} width={96} height={height - 6} fill="transparent" />
      <Link {...path} isBroken={isCut} tone={tone} width={2.5} />
      <Flow {...path} tone={tone} count={isCut || !isUp ? 0 : isCongested ? 7 : 2} />
      <Label at={{ x: x + 14, y: height / 2 }} anchor="start" tone={tone} isBold>
        {isCut ? "link cut" : !isUp ? "silent" : isCongested ? "congested" : "online"}
      </Label>
    </>
  );
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: DevicesData;
  readonly act: (action: Action) => void;
}

function Device(
  props: Pick<Props, "act"> & {
    readonly device: DeviceState;
    readonly version: number;
    readonly cardSize: CardSize;
    readonly width: number;
  },
): ReactNode {
  const { device, version, width, cardSize, act } = props;
  const { node, isCut, agents, lacks } = device;
  const percent = lacks === "battery" ? 100 : 0;
  const setBatteries = (): void => {
    for (const target of agents) act({ kind: "set_battery", target, percent });
  };
  const card = (
    <DeviceCard at={{ x: 0, y: LINK_HEIGHTS[cardSize] }} {...{ device, version, width, cardSize }} />
  );
  return (
    <>
      <Control
        label={`${isCut ? "Restore" : "Cut"} the link of ${node}`}
        onPress={() => act({ kind: isCut ? "regain_coverage" : "lose_coverage", target: node })}
      >
        <Uplink {...{ device, width }} height={LINK_HEIGHTS[cardSize]} />
      </Control>
      {agents.length === 0 ? (
        card
      ) : (
        <Control
          label={`${percent === 0 ? "Drain" : "Charge"} the battery of ${node}`}
          onPress={setBatteries}
        >
          {card}
        </Control>
      )}
    </>
  );
}

/** Many devices take further rows of compact cards, and then a larger canvas, which is drawn smaller. */
function gridOf(count: number, width: number, aspect: number) {
  const columns = Math.min(
    count,
    Math.max(Math.floor(width / COLUMN_MIN), Math.ceil(Math.sqrt(count * aspect))),
  );
  const cardSize: CardSize = count > columns ? "compact" : "full";
  const rowHeight = LINK_HEIGHTS[cardSize] + CARD_HEIGHTS[cardSize] + 12;
  return {
    ...{ columns, cardSize, rowHeight },
    width: Math.max(width, columns * COLUMN_MIN),
    height: CLOUD_HEIGHT - 6 + Math.ceil(count / columns) * rowHeight,
  };
}

function describe(devices: readonly DeviceState[], version: number): string {
  const sentences = devices.map(({ node, isUp, isCut, battery, versionsBehind, unsyncedTasks }) =>
    isUp
      ? `${node} is ${isCut ? "offline" : "online"} with ${percentText(battery ?? 0)} battery, ${counted(versionsBehind, "version")} behind, and has ${counted(unsyncedTasks, "task")} to upload.`
      : `${node} is down.`,
  );
  return [`The cloud's settings are at version ${version}.`, ...sentences].join(" ");
}

export function DevicesPicture({
  data,
  act,
  isCharging,
  ...clock
}: Props & { readonly isCharging: boolean }): ReactNode {
  const devices = deviceStates(data);
  const [wide, narrow] = [gridOf(devices.length, 960, 11), gridOf(devices.length, 360, 1)];
  return (
    <Picture
      label="Cloud and devices"
      description={describe(devices, data.version)}
      legend={isCharging ? [...LEGEND, CHARGING] : LEGEND}
      {...{ wide, narrow }}
      {...clock}
    >
      {({ isNarrow }) => {
        const { columns, cardSize, rowHeight, width: canvasWidth } = isNarrow ? narrow : wide;
        const column = canvasWidth / columns;
        const width = Math.min(CARD_MAX, column - 6);
        return (
          <>
            {devices.map((device, index) => {
              const [x, row] = [((index % columns) + 0.5) * column - width / 2, Math.floor(index / columns)];
              return (
                <g key={device.node} transform={translate({ x, y: CLOUD_HEIGHT + 2 + row * rowHeight })}>
                  <Device version={data.version} {...{ device, width, cardSize, act }} />
                </g>
              );
            })}
            <Cloud data={data} width={canvasWidth} />
          </>
        );
      }}
    </Picture>
  );
}
