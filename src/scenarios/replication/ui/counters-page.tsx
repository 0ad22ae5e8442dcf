/** The CRDT counters page: what each replica has counted, against the tickets that were really sold and the seats there are. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { CounterAssigns } from "../view/replica-views.ts";
import type { SalesAssigns } from "../view/sales-assigns.ts";
import { NoSales } from "./no-sales.tsx";
import { partitionAction } from "./partition-action.ts";

const PITCH = 29;
const BAR = 21;
const LEFT = 50;
const HEADING_END = 320;

const LEGEND = [
  {
    mark: <Box at={{ x: -9, y: -7 }} width={18} height={14} radius={2} tone="accent" fill="solid" />,
    text: "its own sales",
  },
  {
    mark: <Box at={{ x: -9, y: -7 }} width={18} height={14} radius={2} tone="accent" fill="tint" />,
    text: "learned from the others",
  },
  {
    mark: <Box at={{ x: -9, y: -7 }} width={18} height={14} radius={2} tone="bad" fill="solid" />,
    text: "oversold",
  },
  { mark: null, text: "“sold” is the true number of tickets." },
];

/** The data of the counters' picture. With the setting `picture = entries`, the G-Counter is shown alone, and so needs no name. */
type Counts = CounterAssigns & SalesAssigns & { readonly isAlone: boolean };

export function topicOf(input: TopicInput<"counters">): TopicParts | null {
  const { assigns, playing, drawTimeUs } = input;
  if (assigns.sales === null) return null;
  const data = { ...assigns, ...assigns.sales, isAlone: input.params["picture"] === "entries" };
  const height = data.isAlone ? 230 : 420;
  const outcome = outcomeOf(data);
  return {
    outcome,
    action: partitionAction(input, assigns.sales),
    picture: (
      <Picture
        label="Counts on each replica"
        description={data.isAlone ? outcome.text : `${outcome.text} ${lastWriteTextOf(data)}`}
        legend={LEGEND}
        wide={{ width: 720, height }}
        narrow={{ width: 360, height }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Rows {...{ data, canvas }} />}
      </Picture>
    ),
  };
}

export function PageComponent(page: PageProps<"counters">): ReactNode {
  if (page.assigns.sales === null) return <NoSales />;
  return (
    <Page label="CRDT counters">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

function outcomeOf({ protocols, stock, isAlone }: Counts): TopicOutcome {
  const { sold = 0, tooMany = 0, known = [] } = protocols["merged_counters"] ?? {};
  const counts = known.filter((count) => count !== null);
  if (counts.length === 0) return { tone: "pending", text: "No replica has counted a sale yet." };
  const [low, high] = [Math.min(...counts), Math.max(...counts)];
  const replica = isAlone ? "replica" : "G-Counter replica";
  const counted =
    low === high ? `Every ${replica} counts ${low}.` : `The ${replica}s count from ${low} to ${high}.`;
  const sale = `Tickets sold: ${sold} for ${pluralize(stock, "seat")}${tooMany > 0 ? `, ${tooMany} too many` : ""}.`;
  return { tone: tooMany > 0 ? "bad" : "neutral", text: `${sale} ${counted}` };
}

function lastWriteTextOf({ protocols }: Counts): string {
  const { sold = 0, known = [] } = protocols["last_write_wins"] ?? {};
  return `Last write wins has sold ${pluralize(sold, "ticket")}, and counts at most ${Math.max(0, ...known.map((count) => count ?? 0))}.`;
}

interface Part {
  readonly id: string;
  readonly count: number;
  readonly tone: "accent" | "second" | "neutral" | "bad";
  readonly fill: "solid" | "tint";
}

/** A row without `parts` is a heading. */
interface Row {
  readonly name: string;
  readonly parts?: readonly Part[];
  readonly note?: string;
}

function rowsOf({ offices: names, counters, cuts, protocols, stock, isAlone }: Counts): readonly Row[] {
  const soldBy = (protocol: string): Row => {
    const { sold = 0, tooMany = 0 } = protocols[protocol] ?? {};
    const seated: Part = { id: "seated", count: Math.min(sold, stock), tone: "neutral", fill: "tint" };
    return { name: "sold", parts: [seated, { id: "over", count: tooMany, tone: "bad", fill: "solid" }] };
  };
  const noteOf = (node: number): string => {
    if (counters[node] === null) return "down";
    return 2 * (cuts[node]?.length ?? 0) >= names.length ? "cut off" : "";
  };
  const lastWrites = [0, names.length - 1].map((node): Row => {
    const count = protocols["last_write_wins"]?.known[node] ?? 0;
    return {
      name: names[node] ?? "",
      note: noteOf(node),
      parts: [{ id: "all", count, tone: "second", fill: "tint" }],
    };
  });
  const merged = [
    { name: isAlone ? "One entry for each node" : "G-Counter: one entry for each node" },
    ...names.map(
      (name, node): Row => ({
        name,
        note: noteOf(node),
        parts: (counters[node] ?? []).map((count, of) => ({
          id: `${of}`,
          count,
          tone: "accent",
          fill: of === node ? "solid" : "tint",
        })),
      }),
    ),
    soldBy("merged_counters"),
  ];
  if (isAlone) return merged;
  return [
    ...merged,
    { name: "Last write wins: one number" },
    ...lastWrites,
    soldBy("last_write_wins"),
    { name: "Raft: a majority for each sale" },
    soldBy("raft_log"),
  ];
}

const totalOf = (parts: readonly Part[] = []): number => parts.reduce((sum, { count }) => sum + count, 0);

function Rows({ data, canvas }: { readonly data: Counts; readonly canvas: Canvas }): ReactNode {
  const rows = rowsOf(data);
  const unit =
    (canvas.width - LEFT - 84) / Math.max(1, 1.4 * data.stock, ...rows.map(({ parts }) => totalOf(parts)));
  const limit = LEFT + unit * data.stock;
  let [y, section] = [0, ""];
  return (
    <>
      <Label at={{ x: limit, y: limit < HEADING_END ? 11 : PITCH + 11 }} tone="neutral">
        {pluralize(data.stock, "seat")}
      </Label>
      {rows.map((row) => {
        if (row.parts === undefined) section = row.name;
        y += row.parts === undefined ? PITCH + 7 : PITCH;
        return (
          <g key={section + row.name}>
            {row.parts && (
              <Link from={{ x: limit, y: y - PITCH / 2 }} to={{ x: limit, y: y + PITCH / 2 }} isDashed />
            )}
            <Count {...{ row, y, unit }} />
          </g>
        );
      })}
    </>
  );
}

function Count({
  row: { name, parts, note = "" },
  y,
  unit,
}: {
  readonly row: Row;
  readonly y: number;
  readonly unit: number;
}): ReactNode {
  if (parts === undefined)
    return (
      <Label at={{ x: 4, y }} anchor="start" size={14} isBold>
        {name}
      </Label>
    );
  return (
    <>
      <Label at={{ x: LEFT - 8, y }} anchor="end">
        {name}
      </Label>
      {parts.map(({ id, count, ...look }, index) => (
        <Box
          key={id}
          at={{ x: LEFT + unit * totalOf(parts.slice(0, index)), y: y - BAR / 2 }}
          width={unit * count}
          height={BAR}
          radius={2}
          {...look}
        >
          {unit * count < 16 || count === totalOf(parts) ? null : (
            <Label at={{ x: (unit * count) / 2, y: BAR / 2 }} size={12}>
              {count}
            </Label>
          )}
        </Box>
      ))}
      <Label
        at={{ x: LEFT + unit * totalOf(parts) + 6, y }}
        anchor="start"
        tone={note === "" ? undefined : "warning"}
        isBold
      >
        {parts.length === 0 ? note : `${totalOf(parts)} ${note}`}
      </Label>
    </>
  );
}
