/** Draws the panels that a scenario declares below its picture (`panel-types.ts`). */

import { cloneElement, isValidElement, type ReactNode, useState } from "react";
import { ChartFigure } from "./charts/chart-figure.tsx";
import type { BarDatum } from "./charts/chart-types.ts";
import { LazyPlot } from "./charts/lazy-plot.tsx";
import { ValueTable } from "./charts/value-table.tsx";
import { XyChart } from "./charts/xy-chart.tsx";
import { Form } from "./form.tsx";
import { Card, Grid } from "./page.tsx";
import { PanelControls } from "./panel-control.tsx";
import type {
  CardPanel,
  Cell,
  OptionalPanel,
  PanelList,
  PlotPanel,
  Sections,
  TableData,
  TableRow,
} from "./panel-types.ts";
import { Details } from "./picture/topic.tsx";
import { PlainTable } from "./plain-table.tsx";
import { ScoreSeries } from "./report/score-series.tsx";
import { StatCards } from "./stat-cards.tsx";
import { type Column, Table } from "./table.tsx";
import { TimeSeries } from "./time-series.tsx";
import { formatNumber } from "./widgets/format.ts";
import "./panels.css";

const PLOT_HEIGHT_PX = 200;
const VISIBLE_ROWS_MAX = 10;
/** An estimate of a column's width. A longer text is cut, and has a tooltip. */
const WIDTH = { characterPx: 7.2, paddingPx: 34, charactersMax: 80 };

export function PanelSections({ of }: { readonly of: Sections }): ReactNode {
  return Object.entries(of).map(([title, list]) => (
    <Details key={title} title={title}>
      <OpenSection list={list} />
    </Details>
  ));
}

function OpenSection({ list }: { readonly list: () => PanelList }): ReactNode {
  return <Panels of={list()} />;
}

/** Panels are keyed by their place, so that a title with live figures does not reset the focus. */
export function Panels({ of }: { readonly of: PanelList }): ReactNode {
  return [...of.entries()].map(([place, item]) =>
    Array.isArray(item) ? <Grid key={place}>{item.map(drawPanel)}</Grid> : drawPanel(item, place),
  );
}

function drawPanel(panel: OptionalPanel, key: number): ReactNode {
  if (!panel) return null;
  if (isValidElement(panel) || !("title" in panel)) return cloneElement(panel, { key });
  if ("stats" in panel) return <StatCards key={key} label={panel.title} stats={panel.stats} />;
  if ("bars" in panel) return <BarChart key={key} {...panel} />;
  if ("plot" in panel) return <Plot key={key} {...panel} />;
  if (!("lines" in panel)) return <PanelCard key={key} {...panel} />;
  const { isScore, ...series } = panel;
  return isScore ? <ScoreSeries key={key} {...series} /> : <TimeSeries key={key} {...series} />;
}

function PanelCard(panel: CardPanel): ReactNode {
  const { title, hint = "", controls, status, text = [], facts, table, diagram, form, code } = panel;
  return (
    <Card {...{ title, hint }}>
      {controls && <PanelControls controls={controls} />}
      {"status" in panel && (
        <p role="status" className={status?.isBad ? "panel-status error-text" : "panel-status"}>
          {status?.text}
        </p>
      )}
      {[...text.entries()].map(([place, line]) => (
        <p key={place}>{line}</p>
      ))}
      {facts && (
        <PlainTable
          className="ruled panel-facts"
          rows={facts.rows}
          rowId={(_row, index) => index}
          columns={(facts.columns ?? [undefined, undefined]).map((heading, index) => ({
            title: heading,
            cell: (row: readonly string[]) => row[index],
          }))}
        />
      )}
      {table && <PanelTable label={title} table={table} />}
      {diagram}
      {form && <Form label={title} {...form} />}
      {code === undefined ? null : <pre className="panel-code data">{code}</pre>}
    </Card>
  );
}

/** Columns only ever widen, so that live figures do not move them back and forth. */
function PanelTable({ label, table }: { readonly label: string; readonly table: TableData }): ReactNode {
  const { titles, rows, selected, empty } = table;
  const [known, setKnown] = useState<readonly number[]>([]);
  const lengths = titles.map((title, index) =>
    rows.reduce(
      (longest, { cells }) => Math.max(longest, cells[index]?.text.length ?? 0),
      Math.max(title.length, known[index] ?? 0),
    ),
  );
  if (lengths.some((length, index) => length !== known[index])) setKnown(lengths);
  const columns = titles.map(
    (title, index): Column<TableRow> => ({
      title,
      value: ({ cells }) => cells[index]?.value ?? null,
      render: ({ cells }) => drawCell(cells[index] as Cell),
      numeric: rows.some(({ cells }) => typeof cells[index]?.value === "number"),
      widthPx: Math.ceil(
        WIDTH.paddingPx + WIDTH.characterPx * Math.min(WIDTH.charactersMax, lengths[index] ?? 0),
      ),
    }),
  );
  return (
    <Table
      {...{ label, columns, rows, selected, empty }}
      rowId={({ id }) => id}
      onSelect={(row) => row.onSelect()}
      visibleRowsMax={VISIBLE_ROWS_MAX}
    />
  );
}

function drawCell({ text, isBad }: Cell): ReactNode {
  return (
    <span
      className={isBad ? "error-text" : undefined}
      title={text.length > WIDTH.charactersMax ? text : undefined}
    >
      {text}
    </span>
  );
}

function Plot({ title, hint, plot, onPick }: PlotPanel): ReactNode {
  const series = plot.series.filter(({ label }) => label !== undefined);
  const legend = (
    <ul className="control-row hint panel-legend">
      {series.map(({ id, label, colour, dash }) => (
        <li key={id}>
          <i style={{ borderTop: `2px ${dash === undefined ? "solid" : "dashed"} ${colour}` }} /> {label}
        </li>
      ))}
    </ul>
  );
  return (
    <ChartFigure
      {...{ title, hint }}
      legend={series.length > 1 ? legend : null}
      table={series.length > 0 ? <PlotTable title={title} plot={{ ...plot, series }} /> : null}
    >
      <XyChart data={plot} height={PLOT_HEIGHT_PX} {...(onPick && { onPick })} />
    </ChartFigure>
  );
}

function PlotTable({ title, plot: { x, y, series } }: PlotPanel): ReactNode {
  const values = series.map(({ points }) => new Map(points.map((point) => [point.x, point.y])));
  const format = (value: number | null | undefined): string =>
    value == null ? "–" : (y.format ?? formatNumber)(value);
  const rows = [...new Set(values.flatMap((byX) => [...byX.keys()]))]
    .sort((a, b) => a - b)
    .map((at) => [String(at), ...values.map((byX) => format(byX.get(at)))]);
  const columns = [x.title ?? "x", ...series.map(({ label = "" }) => label)];
  return <ValueTable {...{ title, columns, rows }} height={PLOT_HEIGHT_PX} />;
}

interface BarChartProps {
  readonly title: string;
  readonly hint?: string;
  /** What a bar stands for: "agent". */
  readonly category: string;
  readonly unit: string;
  readonly bars: readonly BarDatum[];
  readonly height?: number;
}

/** One value per category as bars, with a table of the same values one button away. */
export function BarChart({ title, hint, category, unit, height = 168, bars }: BarChartProps): ReactNode {
  const rows = bars.map(({ label, value }) => [label, formatNumber(value, unit)]);
  return (
    <ChartFigure
      {...{ title, hint }}
      table={<ValueTable {...{ title, height, rows }} columns={[category, "value"]} />}
    >
      <LazyPlot height={height}>
        {({ BarPlot }, width) => <BarPlot {...{ bars, unit, width, height }} />}
      </LazyPlot>
    </ChartFigure>
  );
}
