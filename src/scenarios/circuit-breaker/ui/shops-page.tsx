/** Three shops and a service that may hang. The charts are on the Telemetry page. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import type { Path } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, type LegendEntry, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Message, Queue, queueLayout } from "#dashboard/parts/picture/queue.tsx";
import { Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { formatCount } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Shop } from "../view/shops-view.ts";

function outcomeOf(shops: readonly Shop[], settings: ShopSettings): TopicOutcome {
  const exhausted = shops.filter((shop) => shop.breaker === null && isExhausted(shop, settings)).length;
  const isOpen = shops.some(({ breaker }) => breaker !== null && breaker.phase !== "closed");
  const down = shops.filter(({ isUp }) => !isUp).length;
  if (down > 0) return { tone: "bad", text: `${down} of the three shops ${down === 1 ? "is" : "are"} down.` };
  if (!shops.some(({ isServiceHanging }) => isServiceHanging)) {
    if (isOpen)
      return {
        tone: "pending",
        text: "The review service answers again. The breaker closes once a probe has succeeded.",
      };
    if (exhausted > 0)
      return {
        tone: "warning",
        text: "The review service answers, but calls still wait for a free connection.",
      };
    return {
      tone: "neutral",
      text: "The review service answers: all three shops have connections to spare, and the breaker is closed.",
    };
  }
  const stuck =
    exhausted > 0
      ? "waiting and retrying tie up every connection"
      : "each call holds a connection until it times out";
  const breaker = isOpen
    ? "while the breaker stops calling and answers from a cache"
    : "and the breaker is counting failures";
  return { tone: "warning", text: `The review service hangs: ${stuck}, ${breaker}.` };
}

export function topicOf({
  assigns: { shops },
  run,
  act,
  playing,
  drawTimeUs,
}: TopicInput<"shops">): TopicParts | null {
  if (shops.length === 0) return null;
  const number = (name: keyof ShopSettings): number => Number(run.parameters[name]);
  const settings = {
    pagesPerSecond: number("pagesPerSecond"),
    connections: number("connections"),
    retries: number("retries"),
  };
  const isHanging = shops.some(({ isServiceHanging }) => isServiceHanging);
  return {
    outcome: { ...outcomeOf(shops, settings), isSteady: true },
    action: {
      label: isHanging ? "Repair the service" : "Hang the review service",
      onPress: () =>
        act({ kind: "set_review_service", target: "network", state: isHanging ? "answering" : "hanging" }),
    },
    picture: <ShopsPicture {...{ shops, settings, isHanging, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"shops">): ReactNode {
  return (
    <Page label="Shops">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

// Each shop's pool of connections, its calls to the stock and the review service, and the breaker as a switch in that line.

interface ShopSettings {
  readonly pagesPerSecond: number;
  readonly connections: number;
  readonly retries: number;
}

const PANEL = 108;
const HEIGHT = 3 * (PANEL + 5);
const LINE_Y = 48;
const ORIGIN = { x: 0, y: 0 };

const dot = (tone: Tone): ReactNode => <NodeShape at={ORIGIN} radius={4} tone={tone} fill="solid" />;

const LEGEND: readonly LegendEntry[] = [
  { mark: <Message tone="accent" />, text: "connection in use" },
  { mark: <Message tone="bad" />, text: "in use, none is free" },
  { mark: dot("accent"), text: "call" },
  { mark: dot("warning"), text: "retry" },
];

const isExhausted = ({ busy, queued }: Shop, { connections }: ShopSettings): boolean =>
  busy >= connections || queued > 0;

const NOTES: Readonly<Record<Shop["kind"], string>> = {
  waits: "shop 1",
  "tries again": "shop 2",
  "fails fast": "shop 3",
};

function titleOf({ kind }: Shop, { retries }: ShopSettings): string {
  return kind === "waits"
    ? "Timeout only"
    : kind === "fails fast"
      ? "Circuit breaker"
      : counted(retries, "retry", "retries");
}

/** A page is sold if the stock service, which never fails, has answered. */
function verdictOf(shop: Shop, settings: ShopSettings, isShort = false): Verdict {
  const { pagesPerSecond } = settings;
  if (!shop.isUp) return { text: "down", tone: "bad" };
  if (shop.stockPerSecond === null) return { text: "starting", tone: "neutral" };
  const sold = Math.min(shop.stockPerSecond, pagesPerSecond);
  const tone = sold < 0.9 * pagesPerSecond - 1 ? "bad" : shop.isServiceHanging ? "good" : "neutral";
  return {
    text: `${isShort ? "" : "serves "}${formatCount(sold)} of ${formatCount(pagesPerSecond)} pages/s`,
    tone,
  };
}

function breakerText({ phase, probeInUs }: NonNullable<Shop["breaker"]>): string {
  if (phase === "closed") return "closed: calls pass";
  return phase === "open" ? `open: tries again in ${Math.ceil(probeInUs / 1e6)} s` : "half-open: one probe";
}

function Breaker({
  breaker,
  from,
  to,
}: Path & { readonly breaker: NonNullable<Shop["breaker"]> }): ReactNode {
  const { phase } = breaker;
  const hinge = { x: (from.x + to.x) / 2 - 10, y: from.y };
  const contact = { x: hinge.x + 32, y: from.y };
  const lift = { closed: 0, half_open: 8, open: 18 }[phase];
  const isClosed = phase === "closed";
  return (
    <>
      <Link from={from} to={hinge} />
      <Link from={contact} to={to} isDashed={!isClosed} hasArrow={phase !== "open"} />
      <Flow from={from} to={isClosed ? to : hinge} count={isClosed ? 4 : 2} />
      <Link from={hinge} to={{ x: contact.x - lift / 5, y: from.y - lift }} tone="neutral" width={3.5} />
      <NodeShape at={hinge} radius={4} fill="solid" />
      <NodeShape at={contact} radius={4} />
      {isClosed ? null : (
        <>
          <Link
            from={{ ...hinge, y: from.y + 5 }}
            to={{ x: from.x + 2, y: from.y + 10 }}
            bend={5}
            tone="good"
            hasArrow
          />
          <Label at={{ x: (from.x + hinge.x) / 2 + 14, y: from.y + 27 }} size={12} tone="good">
            cached reviews
          </Label>
        </>
      )}
      <Label at={{ x: (from.x + to.x) / 2, y: from.y + 46 }} size={12} isBold={!isClosed}>
        {breakerText(breaker)}
      </Label>
    </>
  );
}

function Calls({
  shop,
  settings,
  from,
  to,
}: Path & { readonly shop: Shop; readonly settings: ShopSettings }): ReactNode {
  const attempts = shop.attemptsPerSecond ?? 0;
  const times = Math.round(attempts / settings.pagesPerSecond);
  const lines = Math.min(4, Math.max(1, times));
  return (
    <>
      {Array.from({ length: lines }, (_, index) => {
        const y = from.y + (index - (lines - 1) / 2) * 9;
        const path = {
          from: { ...from, y },
          to: { ...to, y },
          tone: index === 0 ? "accent" : "warning",
        } as const;
        return (
          <g key={y}>
            <Link {...path} width={1} hasArrow />
            <Flow {...path} count={shop.isUp ? 4 + (index % 2) : 0} />
          </g>
        );
      })}
      <Label
        at={{ x: (from.x + to.x) / 2, y: from.y + 46 }}
        size={12}
        tone={times > 1 ? "warning" : "neutral"}
        isBold={times > 1}
      >
        {`${formatCount(attempts)} attempts/s${to.x - from.x > 250 ? ` for ${formatCount(settings.pagesPerSecond)} pages/s` : ""}`}
      </Label>
    </>
  );
}

function Service({
  name,
  x,
  width,
  isHanging,
}: {
  readonly name: string;
  readonly x: number;
  readonly width: number;
  readonly isHanging: boolean;
}): ReactNode {
  const at = (y: number) => ({ x: width / 2, y: HEIGHT / 2 + y });
  return (
    <Box
      at={{ x, y: 1 }}
      width={width}
      height={HEIGHT - 5}
      tone={isHanging ? "bad" : "accent"}
      fill={isHanging ? "down" : "tint"}
    >
      {isHanging ? <Badge at={at(-46)} sign="wait" tone="bad" radius={14} /> : null}
      {[name, "service", isHanging ? "hangs" : "is up"].map((word, index) => (
        <Label key={word} at={at(index * 18 - 16)} size={width < 80 ? 12 : 14} isBold={index < 2}>
          {word}
        </Label>
      ))}
    </Box>
  );
}

const poolText = ({ busy }: Shop, { connections }: ShopSettings): string =>
  `${busy} of ${connections} in use`;

interface PoolProps {
  readonly shop: Shop;
  readonly settings: ShopSettings;
  /** Its right edge. */
  readonly x: number;
  readonly isNarrow: boolean;
}

/** The calls to the stock service take their connections from it too. The narrow layout has no room for that service. */
function Pool({ shop, settings, x, isNarrow }: PoolProps): ReactNode {
  const queue = { width: 118, rows: 2, count: shop.busy, limit: settings.connections };
  const left = x - queueLayout(queue).width;
  const toStock = { from: { x: left, y: LINE_Y }, to: { x: -5, y: LINE_Y } };
  const isBlocked = shop.queued > 0;
  return (
    <>
      {isNarrow ? null : (
        <>
          <Link {...toStock} tone={isBlocked ? "bad" : "accent"} width={1} isDashed={isBlocked} hasArrow />
          <Flow {...toStock} count={!shop.isUp ? 0 : isBlocked ? 1 : 2} />
          <Label at={{ x: 8, y: LINE_Y + 17 }} anchor="start" size={12} tone="bad">
            {isBlocked ? "held up too" : ""}
          </Label>
        </>
      )}
      <Queue
        {...queue}
        head={{ x, y: LINE_Y }}
        tone={isExhausted(shop, settings) ? "bad" : "accent"}
        caption={`${isNarrow ? "" : "pool: "}${poolText(shop, settings)}`}
      />
      <Label at={{ x: (left + x) / 2, y: LINE_Y + 42 }} size={12} tone={isBlocked ? "bad" : "neutral"}>
        {isBlocked ? counted(shop.queued, "call waits", "calls wait") : "no call waits"}
      </Label>
    </>
  );
}

interface ShopsProps extends Pick<TopicInput<"shops">, "playing" | "drawTimeUs"> {
  readonly shops: readonly Shop[];
  readonly settings: ShopSettings;
  readonly isHanging: boolean;
}

function ShopsPicture({ shops, settings, isHanging, ...clock }: ShopsProps): ReactNode {
  const draw = ({ width: whole, isNarrow }: Canvas): ReactNode => {
    const [left, service, poolEnd] = isNarrow ? [1, 56, 126] : [86, 80, 216];
    const width = whole - left - service - 7;
    const line = { from: { x: poolEnd + 2, y: LINE_Y }, to: { x: width + 4, y: LINE_Y } };
    return (
      <>
        {shops.map((shop, index) => (
          <Panel
            key={shop.kind}
            at={{ x: left, y: 1 + index * (PANEL + 5) }}
            width={width}
            height={PANEL}
            title={titleOf(shop, settings)}
            note={isNarrow ? undefined : NOTES[shop.kind]}
            verdict={verdictOf(shop, settings, isNarrow)}
          >
            <Pool {...{ shop, settings, isNarrow }} x={poolEnd} />
            {shop.breaker === null ? (
              <Calls {...{ shop, settings }} {...line} />
            ) : (
              <Breaker breaker={shop.breaker} {...line} />
            )}
          </Panel>
        ))}
        {isNarrow ? null : <Service name="Stock" x={1} width={service} isHanging={false} />}
        <Service name="Review" x={left + width + 5} width={service} isHanging={isHanging} />
      </>
    );
  };
  const describe = (shop: Shop): string =>
    `${titleOf(shop, settings)}: ${verdictOf(shop, settings).text}, connections ${poolText(shop, settings)}${shop.breaker ? `, ${breakerText(shop.breaker)}` : ""}.`;
  return (
    <Picture
      label="Three shops"
      description={shops.map(describe).join(" ")}
      legend={LEGEND}
      wide={{ width: 720, height: HEIGHT }}
      narrow={{ width: 360, height: HEIGHT }}
      {...clock}
    >
      {draw}
    </Picture>
  );
}
