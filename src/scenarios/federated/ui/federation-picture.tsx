/** The clients with their class histograms, the server with their updates, and the model's accuracy. */

import type { ReactNode } from "react";
import { labelAgent, pluralize } from "#beam/base/index.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import type { Path, Point } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { ClientRow, FederatedData } from "../view/federated-view.ts";
import { AccuracyPlot } from "./accuracy-plot.tsx";
import { isSkewed, outcomeOf, type Tally, tallyOf } from "./outcome.ts";
import { ServerBox } from "./server-box.tsx";

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly data: FederatedData;
  readonly onToggle: (agent: string, isPoisoned: boolean) => void;
}

const CLIENTS_SHOWN = 12;

const MARK = { from: { x: -10, y: 0 }, to: { x: 10, y: 0 } };

const REJECTED = (
  <>
    <Link {...MARK} tone="bad" width={2} isDashed />
    <Badge at={{ x: 5, y: 0 }} sign="cross" radius={6} />
  </>
);

/** The poisoned updates have the mark with which the server draws them now. */
function legendOf({ poisonedKept, poisonedRejected }: Tally): readonly LegendEntry[] {
  const isRejected = poisonedRejected > 0 && poisonedKept === 0;
  return [
    { mark: <Link {...MARK} tone="accent" width={1.3} hasArrow />, text: "honest update" },
    {
      mark: isRejected ? REJECTED : <Link {...MARK} tone="bad" width={2} hasArrow />,
      text: "poisoned: reversed and scaled up",
    },
    { mark: null, text: "Arrows are a 2-D projection. Click a client to poison it." },
  ];
}

function isPoisoned({ behaviour }: ClientRow): boolean {
  return behaviour?.includes("poisoned") === true;
}

export function FederationPicture({ data, onToggle, ...clock }: Props): ReactNode {
  const tally = tallyOf(data);
  return (
    <Picture
      label="Clients and their updates"
      description={`The server kept ${pluralize(tally.kept, "update")} and rejected ${tally.rejected}. ${outcomeOf(data).text}`}
      legend={legendOf(tally)}
      narrow={{ width: 360, height: 450 }}
      {...clock}
    >
      {(canvas) => <Drawing {...{ data, onToggle, canvas }} />}
    </Picture>
  );
}

function Drawing({
  data,
  onToggle,
  canvas,
}: Pick<Props, "data" | "onToggle"> & { readonly canvas: Canvas }): ReactNode {
  const { isNarrow } = canvas;
  const [width, cardHeight, gap, serverHeight] = isNarrow ? [356, 46, 12, 180] : [640, 58, 22, 212];
  const server = { x: 2, y: 24 + cardHeight + gap };
  const clients = data.clients.slice(0, CLIENTS_SHOWN);
  const perRow = Math.ceil(clients.length / 2);
  const slot = width / perRow;
  const cardWidth = Math.min(130, slot - (isNarrow ? 4 : 12));
  const some =
    clients.length < data.clients.length ? `${clients.length} of ${data.clients.length} clients` : "Clients";
  const mix = data.isRegression ? "target values" : "classes";
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start" size={isNarrow ? 11 : 13}>
        <tspan fontWeight={700}>{some}:</tspan> {isNarrow ? "" : "each has "}
        {isSkewed(data) ? `a different mix of ${mix} (non-IID)` : `a similar mix of ${mix}`}
      </Label>
      <ServerBox data={data} at={server} width={width} height={serverHeight} isNarrow={isNarrow} />
      {clients.map((client, index) => {
        // The first two, which the primary button poisons, stand on the side to which their arrows point.
        const isAbove = index % 2 === 0;
        const x = server.x + slot * (Math.floor(index / 2) + 0.5);
        const y = isAbove ? 24 : server.y + serverHeight + gap;
        const path = {
          from: { x, y: isAbove ? y + cardHeight : y },
          to: { x, y: isAbove ? server.y : y - gap },
        };
        return (
          <g key={client.agent}>
            <Upload {...{ client, path, isNarrow }} isStalled={data.summary.isStalled} />
            <Control
              label={isPoisoned(client) ? `Make ${client.agent} honest` : `Poison ${client.agent}`}
              onPress={() => onToggle(client.agent, !isPoisoned(client))}
            >
              <ClientCard
                client={client}
                at={{ x: x - cardWidth / 2, y }}
                width={cardWidth}
                height={cardHeight}
              />
            </Control>
            {client.update?.isRejected ? (
              <Badge
                at={{ x, y: path.to.y }}
                sign="cross"
                radius={8}
                tone={client.update.isPoisoned ? "bad" : "quiet"}
              />
            ) : null}
          </g>
        );
      })}
      <AccuracyPlot
        data={data}
        {...(isNarrow
          ? { at: { x: 2, y: 330 }, width, height: 120 }
          : { at: { x: 676, y: 0 }, width: 280, height: 396 })}
      />
    </>
  );
}

interface CardProps {
  readonly client: ClientRow;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

function ClientCard({ client, at, width, height }: CardProps): ReactNode {
  const { agent, counts, behaviour } = client;
  const isBad = isPoisoned(client);
  const barWidth = (width - 12) / Math.max(1, counts.length);
  const scale = (height - 26) / Math.max(1, ...counts);
  const bars = counts.map(
    (count, i) =>
      `M${6 + i * barWidth} ${height - 5}v${-Math.max(0.5, count * scale)}h${0.78 * barWidth}V${height - 5}z`,
  );
  const number = labelAgent(agent);
  const state = isBad ? "poisoned" : behaviour === null ? "down" : behaviour === "straggler" ? "slow" : "";
  return (
    <Box
      {...{ at, width, height }}
      tone={isBad ? "bad" : "neutral"}
      fill={behaviour === null ? "down" : isBad ? "tint" : "plain"}
    >
      <Label
        at={{ x: width / 2, y: 11 }}
        size={width < 90 ? 10.5 : 12}
        isBold={isBad}
        tone={isBad ? "bad" : undefined}
      >
        {state === "" ? agent : width < 90 ? state : `${number} ${state}`}
      </Label>
      <path className="picture-arrow" data-tone={isBad ? "bad" : "accent"} d={bars.join("")} />
    </Box>
  );
}

interface UploadProps {
  readonly client: ClientRow;
  readonly path: Path;
  readonly isStalled: boolean;
  readonly isNarrow: boolean;
}

function Upload({ client, path, isStalled, isNarrow }: UploadProps): ReactNode {
  const tone = isPoisoned(client) ? "bad" : "accent";
  const isSending = client.update !== null && !isStalled;
  return (
    <>
      <Link
        {...path}
        tone={isSending ? tone : "quiet"}
        isDashed={!isSending}
        hasArrow={isSending && !client.update?.isRejected}
      />
      {isNarrow ? null : (
        <Flow {...path} tone={tone} count={Number(isSending)}>
          <circle className="picture-dot" r={3.5} />
        </Flow>
      )}
    </>
  );
}
