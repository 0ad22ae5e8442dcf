/** The CAP page: one hall sold through Raft and through counters that merge, and below it all five protocols in figures. */

import type { ReactNode } from "react";
import { listed } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { Panel, Pill, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import {
  type Canvas,
  type LegendEntry,
  Picture,
  type PictureProps,
} from "#dashboard/parts/picture/picture.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { SeatsAssigns } from "../view/replica-views.ts";
import type { SalesAssigns } from "../view/sales-assigns.ts";
import { declareSales } from "./details.ts";
import { NoSales } from "./no-sales.tsx";
import { partitionAction } from "./partition-action.ts";

export function topicOf(input: TopicInput<"seats">): TopicParts | null {
  const { assigns, run, playing, drawTimeUs } = input;
  const { sales } = assigns;
  if (sales === null) return null;
  const isUndisturbed = (run.faults ?? []).length === 0;
  return {
    outcome: outcomeOf(assigns, sales, isUndisturbed),
    action: partitionAction(input, sales),
    picture: <SeatsPicture {...{ assigns, sales, isUndisturbed, playing, drawTimeUs }} />,
  };
}

function outcomeOf(assigns: SeatsAssigns, sales: SalesAssigns, isUndisturbed: boolean): TopicOutcome {
  const [strict, loose] = [hallOf(assigns, sales, "raft_log"), hallOf(assigns, sales, "merged_counters")];
  const [refuse, oversell] = [counted(strict.refused, "buyer"), counted(loose.oversold, "seat")];
  const minority = listed(assigns.minority.names);
  // The majority can refuse a buyer without any partition, such as before its first election.
  const [, refusedApart] = strict.refusedBy;
  const refuseApart = counted(refusedApart, "buyer");
  if (strict.isCut && loose.oversold > 0)
    return {
      tone: "bad",
      text: `With ${minority} cut off, those offices either refuse ${refuseApart}, or go on selling: ${oversell} oversold.`,
    };
  if (strict.isCut)
    return {
      tone: "warning",
      text: `With ${minority} cut off, those offices either refuse buyers (${refusedApart} so far), or sell without knowing what is left.`,
    };
  if (loose.oversold > 0) {
    const start = assigns.wasCut
      ? `The partition is over, but its cost stays. Raft refused ${refuseApart} on ${minority}`
      : `Merging takes time even without a partition. Raft refused ${refuse}`;
    return { tone: "bad", text: `${start}; selling first oversold ${oversell}.` };
  }
  if (strict.refused > 0 && !isUndisturbed)
    return { tone: "warning", text: `Raft refused ${refuse} while it had no majority for them.` };
  const result =
    strict.refused > 0
      ? `neither design has oversold. With Raft, ${refuse} gave up waiting`
      : "so far both designs work equally well";
  return {
    tone: "neutral",
    text: `${sales.offices.length} connected box offices sell ${counted(sales.stock, "seat")}, and ${result}.`,
  };
}

export function PageComponent(page: PageProps<"seats">): ReactNode {
  const { sales } = page.assigns;
  if (sales === null) return <NoSales />;
  return (
    <Page label="CAP">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={{ "All five protocols: sales, latency and messages": () => declareSales(sales) }} />
    </Page>
  );
}

// The same hall under two designs. Tickets are not numbered, so those of the majority fill the seats from the left and those
// of the minority from the right. Where the two overlap, the hall is oversold.

const MARKS_MAX = 20;
const HEIGHTS = { wide: 156, narrow: 186 };

const DESIGNS = [
  { protocol: "raft_log", title: "Consistent", notes: ["Raft: a majority agrees on each sale", "Raft"] },
  {
    protocol: "merged_counters",
    title: "Available",
    notes: ["sell first, merge the counts later", "sell first"],
  },
] as const;

const SEATS = {
  0: { tone: "neutral", fill: "plain" },
  1: { tone: "good", fill: "solid" },
  2: { tone: "bad", fill: "solid" },
} as const;

const ORIGIN = { x: 0, y: 0 };

const LEGEND: readonly LegendEntry[] = [
  { mark: <Buyer at={ORIGIN} tone="accent" />, text: "buyer with a ticket" },
  { mark: <Badge at={ORIGIN} sign="cross" tone="warning" />, text: "refused" },
  { mark: <Seat at={ORIGIN} size={16} tickets={0} />, text: "free seat" },
  { mark: <Seat at={ORIGIN} size={16} tickets={1} />, text: "sold once" },
  { mark: <Box at={{ x: -8, y: -8 }} width={16} height={16} radius={4} {...SEATS[2]} />, text: "sold twice" },
];

interface Hall {
  readonly isCut: boolean;
  /** Of the majority and of the minority. */
  readonly sold: readonly [number, number];
  readonly refused: number;
  /** Of the majority, whose buyers go unanswered only while it has no leader, and of the minority. */
  readonly refusedBy: readonly [number, number];
  readonly oversold: number;
}

function hallOf(
  { majority, minority, cuts }: SeatsAssigns,
  { protocols }: SalesAssigns,
  protocol: string,
): Hall {
  const refusedBy = [majority.refused[protocol] ?? 0, minority.refused[protocol] ?? 0] as const;
  return {
    isCut: cuts.some((cut) => cut.length > 0),
    sold: [majority.sold[protocol] ?? 0, minority.sold[protocol] ?? 0],
    refused: refusedBy[0] + refusedBy[1],
    refusedBy,
    oversold: protocols[protocol]?.tooMany ?? 0,
  };
}

function verdictOf({ oversold, refused, sold }: Hall, stock: number, isUndisturbed: boolean): Verdict {
  if (oversold > 0) return { tone: "bad", text: `${counted(oversold, "seat")} oversold` };
  if (refused > 0 && !isUndisturbed) return { tone: "warning", text: `${counted(refused, "buyer")} refused` };
  return { tone: "neutral", text: `${sold[0] + sold[1]} of ${stock} sold` };
}

interface Props extends Pick<PictureProps, "playing" | "drawTimeUs"> {
  readonly assigns: SeatsAssigns;
  readonly sales: SalesAssigns;
  /** The run has had no fault, so a buyer who has left is no result of one. */
  readonly isUndisturbed: boolean;
}

function SeatsPicture({ assigns, sales, isUndisturbed, ...clock }: Props): ReactNode {
  const { stock } = sales;
  const halls = DESIGNS.map((design) => ({ ...design, hall: hallOf(assigns, sales, design.protocol) }));
  const description = halls
    .map(
      ({ title, hall }) =>
        `${title}: ${counted(hall.sold[0] + hall.sold[1], "ticket")} for ${counted(stock, "seat")}, ${hall.oversold} oversold, ${counted(hall.refused, "buyer")} refused.`,
    )
    .join(" ");
  const perMark = Math.ceil(stock / MARKS_MAX);
  const refusalTone: Tone = isUndisturbed ? "neutral" : "warning";
  return (
    <Picture
      label="One hall, sold consistently and sold without coordination"
      description={description}
      legend={perMark === 1 ? LEGEND : [...LEGEND, { mark: null, text: `Each stands for ${perMark}.` }]}
      wide={{ width: 720, height: 2 * HEIGHTS.wide + 10 }}
      narrow={{ width: 360, height: 2 * HEIGHTS.narrow + 10 }}
      {...clock}
    >
      {(canvas) =>
        halls.map(({ protocol, title, notes, hall }, row) => {
          const height = canvas.isNarrow ? HEIGHTS.narrow : HEIGHTS.wide;
          return (
            <Panel
              key={protocol}
              at={{ x: 1, y: 1 + row * (height + 8) }}
              width={canvas.width - 2}
              {...{ height, title }}
              note={notes[canvas.isNarrow ? 1 : 0]}
              verdict={verdictOf(hall, stock, isUndisturbed)}
            >
              <Offices {...{ assigns, hall, canvas, refusalTone }} isStrict={protocol === "raft_log"} />
              <Seats {...{ hall, canvas, stock, perMark, refusalTone }} />
            </Panel>
          );
        })
      }
    </Picture>
  );
}

interface PartProps {
  readonly hall: Hall;
  readonly canvas: Canvas;
  readonly refusalTone: Tone;
}

const seatsYOf = ({ isNarrow }: Canvas): number => (isNarrow ? 96 : 82);

function Offices({
  assigns,
  hall,
  canvas,
  isStrict,
  refusalTone,
}: PartProps & { readonly assigns: SeatsAssigns; readonly isStrict: boolean }): ReactNode {
  const { isCut, sold, refusedBy } = hall;
  const [top, bottom] = [assigns.majority, assigns.minority].map(({ names }) => names.join(", ")) as [
    string,
    string,
  ];
  const y = seatsYOf(canvas);
  const link = isCut ? "partition" : assigns.wasCut ? "healed" : "connected";
  const why = !isCut
    ? ""
    : isStrict
      ? "no majority here, so no sale since the cut"
      : "neither side sees the other's sales";
  const refusals = refusedBy.map((count) => (count > 0 ? `refused ${count}` : ""));
  const tallyOf = (side: 0 | 1): string => `sold ${sold[side]}${refusals[side] && `, ${refusals[side]}`}`;
  if (canvas.isNarrow)
    return (
      <>
        <Label at={{ x: 10, y: 40 }} anchor="start" size={12} isBold>{`${top}: ${tallyOf(0)}`}</Label>
        <Label at={{ x: 10, y: y + 58 }} anchor="start" size={12} tone={isCut ? "warning" : undefined} isBold>
          {`${bottom}${isCut ? ", cut off" : ""}: ${tallyOf(1)}`}
        </Label>
        <Label at={{ x: 10, y: y + 75 }} anchor="start" size={12} tone="warning">
          {why}
        </Label>
      </>
    );
  return (
    <>
      <Link from={{ x: 36, y: y - 20 }} to={{ x: 36, y: y + 20 }} isBroken={isCut} />
      <Label at={{ x: 50, y }} anchor="start" size={12} tone={isCut ? "bad" : "neutral"}>
        {link}
      </Label>
      <Pill at={{ x: 56, y: y - 33 }} width={92} text={top} tone="accent" fill="tint" />
      <Pill
        at={{ x: 56, y: y + 33 }}
        width={92}
        text={bottom}
        tone={isCut ? "warning" : "accent"}
        fill="tint"
      />
      {[y - 33, y + 33].map((rowY, side) => (
        <g key={rowY}>
          <Label
            at={{ x: 110, y: rowY - (refusals[side] ? 7 : 0) }}
            anchor="start"
            size={12}
          >{`sold ${sold[side]}`}</Label>
          <Label at={{ x: 110, y: rowY + 7 }} anchor="start" size={12} tone={refusalTone}>
            {refusals[side]}
          </Label>
        </g>
      ))}
      <Label at={{ x: 190, y: y + 59 }} anchor="start" size={12} tone="warning" isBold>
        {why}
      </Label>
    </>
  );
}

function Seats({
  hall,
  canvas,
  stock,
  perMark,
  refusalTone,
}: PartProps & { readonly stock: number; readonly perMark: number }): ReactNode {
  const marks = Math.ceil(stock / perMark);
  const marksOf = (count: number): number => Math.min(marks, Math.ceil(count / perMark));
  const above = marksOf(hall.sold[0]);
  // Rounding up must not make an overlap where the hall is not oversold.
  const below = Math.min(marksOf(hall.sold[1]), hall.oversold > 0 ? marks : marks - above);
  const refusedAbove = Math.min(marksOf(hall.refusedBy[0]), marks - above);
  const refusedBelow = Math.min(marksOf(hall.refusedBy[1]), marks - below);
  const left = canvas.isNarrow ? 8 : 188;
  const pitch = Math.min(44, (canvas.width - 10 - left) / marks);
  const y = seatsYOf(canvas);
  const places = Array.from({ length: marks }, (_, mark) => mark);
  return places.map((mark) => {
    const x = left + (mark + 0.5) * pitch;
    const sides = [...(mark < above ? [-1] : []), ...(mark >= marks - below ? [1] : [])];
    const refusing = [...(mark >= marks - refusedAbove ? [-1] : []), ...(mark < refusedBelow ? [1] : [])];
    return (
      <g key={mark}>
        {sides.map((side) => (
          <g key={side}>
            <Link from={{ x, y }} to={{ x, y: y + 24 * side }} tone="accent" />
            <Buyer at={{ x, y: y + 33 * side }} tone="accent" />
          </g>
        ))}
        <Seat at={{ x, y }} size={Math.min(22, pitch - 3)} tickets={sides.length as 0 | 1 | 2} />
        {refusing.map((side) => (
          <g key={side}>
            <Buyer at={{ x, y: y + 33 * side }} tone={refusalTone} />
            <Badge at={{ x: x + 7, y: y + 33 * side - 6 }} radius={5} sign="cross" tone={refusalTone} />
          </g>
        ))}
      </g>
    );
  });
}

function Seat({
  at,
  size,
  tickets,
}: {
  readonly at: Point;
  readonly size: number;
  readonly tickets: 0 | 1 | 2;
}): ReactNode {
  return (
    <Box
      at={{ x: at.x - size / 2, y: at.y - size / 2 }}
      width={size}
      height={size}
      radius={4}
      {...SEATS[tickets]}
    >
      {tickets === 2 ? (
        <Label at={{ x: size / 2, y: size / 2 }} size={12} isBold>
          2
        </Label>
      ) : null}
    </Box>
  );
}

function Buyer({ at, tone }: { readonly at: Point; readonly tone: Tone }): ReactNode {
  return (
    <g className="picture-fill" data-tone={tone} transform={translate(at)}>
      <circle cy={-5} r={4} />
      <path d="M-7 9a7 8 0 0 1 14 0z" />
    </g>
  );
}
