/**
 * The Compare panel: the open run (A) and a run that differs in one thing (B), on one time axis. It covers the page.
 * The playback controls and the URL still belong to A, and the comparison follows A.
 *
 * Invariants
 * - Closing it does not end the comparison: its ghost lines stay in the pages' charts until it is stopped.
 * - Escape or choosing a page closes it and restores the focus. In side-by-side mode, choosing a page switches both sides.
 */
import { useEffect, useMemo } from "react";
import { formatCount, formatSeconds } from "#analysis/figures/numbers.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { EventRow, MetricSeries } from "#worker/assigns/views.ts";
import type { CompareFacts, DifferenceRow, DivergenceFacts } from "#worker/compare-protocol.ts";
import { Chart } from "../../parts/charts/chart.tsx";
import { ChartGroup } from "../../parts/charts/chart-group.tsx";
import type { Ghost } from "../../parts/charts/chart-types.ts";
import { seriesData } from "../../parts/charts/series-chart.tsx";
import { PlainTable } from "../../parts/plain-table.tsx";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { EmptyState } from "../../parts/widgets/empty-state.tsx";
import { formatNumber, formatTime } from "../../parts/widgets/format.ts";
import { Icon } from "../../parts/widgets/icon.tsx";
import { usePanelFocus } from "../../parts/widgets/panel-focus.ts";
import { counted } from "../../parts/widgets/words.ts";
import { inputTitle, type SpecDifference, specDifferences } from "../../state/compare-messages.ts";
import {
  type CompareStage,
  compareStore,
  toggleGhosts,
  toggleSideBySide,
  useCompare,
} from "../../state/compare-store.ts";
import { uiStore, useRun } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { type ComparisonActions, useComparison } from "../../state/use-comparison.ts";
import { CompareForm } from "./compare-form.tsx";
import { SideBySide } from "./side-by-side.tsx";
import "./compare.css";

const close = () => compareStore.setState({ isOpen: false });

export function ComparePanel() {
  const comparison = useComparison();
  const scenario = useRun((run) => run.scenario);
  const features = useRun((run) => run.parameters["with" satisfies keyof PlatformParameters]);
  const panel = usePanelFocus(close);
  useCloseWithPage();
  const system = scenario === null ? null : `${scenario} ${features}`;
  useEffect(() => {
    if (system !== null) void comparison.learn();
  }, [comparison, system]);
  return (
    <main className="compare" ref={panel} tabIndex={-1} aria-labelledby="compare-title">
      <header className="compare-header">
        <h2 id="compare-title">Compare</h2>
        <p className="hint compare-hint">
          A is the current run. B has the same scenario, seed and interventions, with one change.
        </p>
        <IconButton label="Close Compare" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      <div className="compare-bar">
        <CompareForm comparison={comparison} />
        <CompareTools comparison={comparison} />
      </div>
      <CompareBody comparison={comparison} />
    </main>
  );
}

function CompareTools({ comparison }: { readonly comparison: ComparisonActions }) {
  const stage = useCompare((state) => state.stage);
  const atUs = useCompare((state) => state.facts?.atUs ?? 0);
  const b = useCompare((state) => state.b);
  const areGhostsOn = useCompare((state) => state.areGhostsOn);
  const isSideBySide = useCompare((state) => state.isSideBySide);
  return (
    <div className="compare-tools">
      <p className="hint" role="status">
        {stageText(stage, atUs)}
      </p>
      {b === null ? null : (
        <>
          <Button
            onPress={() => toggleSideBySide(compareStore)}
            pressed={isSideBySide}
            hint="Show the current page for A and B at the same virtual time"
          >
            Show side by side
          </Button>
          <Button
            onPress={() => toggleGhosts(compareStore)}
            pressed={areGhostsOn}
            shortcut="G"
            hint="Draw run B in the charts of every page"
          >
            Overlay B on charts
          </Button>
          <Button onPress={() => comparison.openB(false)}>Switch to run B</Button>
          <Button onPress={() => comparison.openB(true)}>Swap</Button>
          <Button onPress={comparison.stop}>Stop comparing</Button>
        </>
      )}
    </div>
  );
}

function stageText(stage: CompareStage, atUs: number): string {
  switch (stage.kind) {
    case "idle":
      return "";
    case "running":
      return `Running both: ${stage.percent}%`;
    case "ready":
      return `Compared up to ${formatSeconds(atUs / SECOND_US)}.`;
    case "problem":
      return stage.text;
  }
}

/** What the clients got is the result of a comparison, so it comes first. It names its time, because both runs may still be catching up. */
function FailedRequests({ facts }: { readonly facts: CompareFacts }) {
  const variation = useCompare((state) => state.variation);
  const row = facts.rows.find(({ id }) => id === "clients.failed");
  if (row === undefined) return null;
  const change =
    variation?.kind === "without_input" ? `without “${inputTitle(variation.input)}”` : "with the change";
  const counts = `${formatCount(row.a)} in this run (A), and ${formatCount(row.b)} ${change} (B)`;
  return (
    <p className="compare-result">{`${row.title}, up to ${formatSeconds(facts.atUs / SECOND_US)}: ${counts}.`}</p>
  );
}

function CompareBody({ comparison }: { readonly comparison: ComparisonActions }) {
  const session = useSession();
  const a = useCompare((state) => state.a);
  const b = useCompare((state) => state.b);
  const choices = useCompare((state) => state.choices);
  const facts = useCompare((state) => state.facts);
  const isSideBySide = useCompare((state) => state.isSideBySide);
  const differences = useMemo(
    () => (a === null || b === null ? [] : specDifferences(a, b, choices)),
    [a, b, choices],
  );
  if (a === null || b === null) {
    return (
      <div className="compare-empty">
        <EmptyState
          title="No comparison yet"
          reason="Choose what to change in B and press Compare. Both runs are simulated in a background worker, as far as this one has been played."
        />
      </div>
    );
  }
  if (isSideBySide) return <SideBySide comparison={comparison} />;
  const jump = ({ a: event, atUs }: DivergenceFacts) => {
    void session.transport(
      event === null ? { kind: "seek", us: atUs } : { kind: "seek_event", event: event.id },
    );
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="compare-body" tabIndex={0} aria-label="Comparison">
      <div className="compare-facts">
        {facts && <FailedRequests facts={facts} />}
        <SpecTable differences={differences} />
        {facts === null ? (
          <p className="hint compare-hint">Waiting for the first results.</p>
        ) : (
          <>
            <DivergenceNote content={facts.content} course={facts.course} atUs={facts.atUs} onJump={jump} />
            <DifferenceTable rows={facts.rows} atUs={facts.atUs} />
          </>
        )}
      </div>
      {facts === null ? null : (
        <section className="compare-curves" aria-label="Charts of both runs">
          <p className="hint compare-hint">
            {`Solid: A, dashed: B, both up to ${formatTime(facts.atUs)}. All charts share one axis and one cursor.`}
          </p>
          <CompareCharts facts={facts} />
        </section>
      )}
    </section>
  );
}

/** Switching page closes the panel, except in side-by-side mode. */
function useCloseWithPage(): void {
  useEffect(
    () =>
      uiStore.subscribe((state, before) => {
        if (state.lens !== before.lens && !compareStore.getState().isSideBySide) close();
      }),
    [],
  );
}

// The metrics of runs A and B at the compared time, and their difference.

const COUNT_MAX = 10_000_000;

export function DifferenceTable({
  rows,
  atUs,
}: {
  readonly rows: readonly DifferenceRow[];
  readonly atUs: number;
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="card compare-table" aria-label="Difference table" tabIndex={0}>
      <PlainTable
        caption={`Metrics of both runs at ${formatTime(atUs)}`}
        rows={rows}
        rowId={({ id }) => id}
        rowData={({ absolute }) => ({ "data-same": absolute === 0 })}
        columns={[
          { title: "metric", cell: ({ title }) => title },
          { title: "A", cell: ({ a, unit }) => figureText(a, unit) },
          { title: "B", cell: ({ b, unit }) => figureText(b, unit) },
          { title: "B − A", cell: (row) => changeText(row) },
          { title: "relative", cell: (row) => relativeText(row) },
        ]}
      />
    </section>
  );
}

/** What was changed, one line each. */
function SpecTable({ differences }: { readonly differences: readonly SpecDifference[] }) {
  return (
    <PlainTable
      className="card compare-spec"
      caption="Setting"
      rows={differences}
      rowId={({ title }) => title}
      columns={[
        { title: "in the runs", cell: ({ title }) => title },
        { title: "A", cell: ({ a }) => a },
        { title: "B", cell: ({ b }) => b },
      ]}
    />
  );
}

function figureText(value: number | null, unit: string): string {
  if (value !== null && Number.isInteger(value) && Math.abs(value) < COUNT_MAX && unit === "")
    return formatCount(value);
  return formatNumber(value, unit);
}

/** Formats a difference. Percentages differ by percentage points, not per cent. */
export function changeText({ absolute, unit }: DifferenceRow): string {
  if (absolute === null) return formatNumber(null);
  if (absolute === 0) return "same";
  const sign = absolute > 0 ? "+" : "";
  return sign + figureText(absolute, unit === "%" ? "points" : unit);
}

export function relativeText({ absolute, relative }: DifferenceRow): string {
  if (absolute === 0) return "";
  if (relative === null) return formatNumber(null);
  return (relative > 0 ? "+" : "") + formatNumber(relative * 100, "%");
}

// Describes the first divergence of two runs: its time, each run's event, and the number of identical events before it.

export interface DivergenceNoteProps {
  /** First event that differs in anything. */
  readonly content: DivergenceFacts | null;
  /** First event that differs in more than its payload. */
  readonly course: DivergenceFacts | null;
  readonly atUs: number;
  readonly onJump: (divergence: DivergenceFacts) => void;
}

export function DivergenceNote({ content, course, atUs, onJump }: DivergenceNoteProps) {
  if (content === null)
    return (
      <p className="hint">{`No event differs up to ${formatTime(atUs)}: so far both runs are the same.`}</p>
    );
  const isSilent = course === null || course.atUs > content.atUs;
  return (
    <>
      <Moment
        title={isSilent ? "First payload difference" : "First divergence"}
        text={isSilent ? "The same event occurs in both runs, with a different payload." : ""}
        divergence={content}
        onJump={onJump}
        jump={isSilent ? "Jump to the first payload difference" : "Jump to the first divergence"}
      />
      {isSilent && course === null ? (
        <p className="hint">{`Up to ${formatTime(atUs)} the same events occur at the same times.`}</p>
      ) : null}
      {isSilent && course !== null ? (
        <Moment
          title="First diverging event"
          text="From here on, the events or their timing differ."
          divergence={course}
          onJump={onJump}
          jump="Jump to the first divergence"
        />
      ) : null}
    </>
  );
}

interface MomentProps {
  readonly title: string;
  readonly text: string;
  readonly divergence: DivergenceFacts;
  readonly jump: string;
  readonly onJump: (divergence: DivergenceFacts) => void;
}

function Moment({ title, text, divergence, jump, onJump }: MomentProps) {
  const { atUs, node, a, b, field, common } = divergence;
  return (
    <section className="card compare-moment" aria-label={title}>
      <h3>
        {title}{" "}
        <span className="number">{`${formatTime(atUs)} ${node === "clients" ? "at the" : "on"} ${node}`}</span>
      </h3>
      <p className="hint compare-hint">
        {`${text} The ${counted(common, "earlier event is", "earlier events are")} identical.`.trim()}
      </p>
      {field === undefined ? null : (
        <p className="compare-field">
          <code>{field.path}</code> is <code>{field.a}</code> in A and <code>{field.b}</code> in B.
        </p>
      )}
      <dl>
        <dt>A</dt>
        <dd>{eventText(a)}</dd>
        <dt>B</dt>
        <dd>{eventText(b)}</dd>
      </dl>
      <Button onPress={() => onJump(divergence)}>{jump}</Button>
    </section>
  );
}

function eventText(event: EventRow | null): string {
  if (event === null) return "no event at this time";
  return `${event.id} ${event.actor ?? event.node}: ${event.text}`;
}

// The curves of both runs on one time axis: A solid, B as a ghost line, and a mark where they diverge.

const EMPTY = {
  title: "No sample yet",
  reason: "Metrics are sampled once per virtual second.",
};

function CompareCharts({ facts }: { readonly facts: CompareFacts }) {
  return (
    <ChartGroup>
      <div className="compare-charts">
        {Object.values(facts.a.telemetry.series).map((series) => (
          <CompareChart key={series.id} series={series} facts={facts} />
        ))}
      </div>
    </ChartGroup>
  );
}

function CompareChart({ series, facts }: { readonly series: MetricSeries; readonly facts: CompareFacts }) {
  const { a, b, course, content } = facts;
  const data = useMemo(() => seriesData(series, a.telemetry.timeS), [series, a]);
  const divergedUs = (course ?? content)?.atUs ?? null;
  const other = b.telemetry.series[series.id];
  const ghost = useMemo((): Ghost | null => {
    if (other === undefined) return null;
    const { timeS } = b.telemetry;
    const divergedS = divergedUs === null ? null : divergedUs / SECOND_US;
    return { timeS, lines: seriesData(other, timeS).lines, divergedS };
  }, [other, b, divergedUs]);
  return (
    <Chart
      title={series.title}
      unit={series.unit}
      data={data}
      ghost={ghost}
      height={150}
      empty={EMPTY}
      isOfOpenRun={false}
    />
  );
}
