/** × N seeds: the open run with its parameters and interventions, over many seeds, to the same moment. */

import { type FormEvent, useId, useState } from "react";
import { useStore } from "zustand";
import { summarise } from "#analysis/experiments/summary.ts";
import { marksOf, markText } from "#analysis/experiments/sweep-runs.ts";
import { resultText } from "#analysis/experiments/sweep-text.ts";
import { pluralize } from "#beam/base/index.ts";
import { PlainTable } from "../../parts/plain-table.tsx";
import { Button } from "../../parts/widgets/button.tsx";
import { formatCount, formatNumber } from "../../parts/widgets/format.ts";
import { experimentStore, type MeasureRun } from "../../state/experiment-store.ts";
import { runStore, useRun, useRunState } from "../../state/hooks.ts";
import { exactNowUs } from "../../state/scrubbing.ts";
import { parseTime } from "../../state/url-state.ts";
import { writeSeconds } from "../../state/virtual-time.ts";
import { closeOnPhone, writeInputs } from "./messages.ts";
import { MetricsTable, type RunsProps } from "./metrics-table.tsx";
import { ProgressRow } from "./progress-row.tsx";

const COUNTS = [10, 30, 100] as const;
/** The shortest default horizon: by then agents have reported their first accuracy. */
const HORIZON_MIN_US = 10_000_000;

export function SeedsTab() {
  const run = useStore(experimentStore, (state) => state.measure);
  return (
    <>
      <SeedsForm />
      {run === null ? null : <MeasureResult run={run} />}
    </>
  );
}

function SeedsForm() {
  const id = useId();
  const facade = useStore(experimentStore, (state) => state.facade);
  const isRunning = useStore(experimentStore, (state) => state.measure?.status === "running");
  const title = useRun((open) => open.scenarioTitle);
  const inputs = useRunState((state) => state.assigns.timeline?.inputs.length ?? 0);
  const [count, setCount] = useState<number>(COUNTS[0]);
  const [until, setUntil] = useState(defaultHorizon);
  const [problem, setProblem] = useState<string | null>(null);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const untilUs = parseTime("until", until);
    if (typeof untilUs === "string") return setProblem(untilUs);
    setProblem(null);
    void experimentStore.getState().verbs?.measure({ count, untilUs });
  };
  return (
    <form className="measure-form" onSubmit={submit}>
      <p className="hint measure-what">
        {title ?? "This run"} with {inputs === 0 ? "no interventions" : `its ${writeInputs(inputs)}`},
        starting from its seed.
        {inputs === 0 ? "" : " An input is skipped in seeds where its target does not exist."}
      </p>
      <label htmlFor={`${id}-count`}>Seeds</label>
      <select
        id={`${id}-count`}
        value={count}
        onChange={(event) => setCount(Number(event.currentTarget.value))}
      >
        {COUNTS.map((choice) => (
          <option key={choice}>{choice}</option>
        ))}
      </select>
      <label htmlFor={`${id}-until`}>Duration (s)</label>
      <input
        id={`${id}-until`}
        className="data"
        inputMode="decimal"
        autoComplete="off"
        size={8}
        value={until}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : `${id}-problem`}
        onChange={(event) => setUntil(event.currentTarget.value)}
      />
      <button type="submit" className="button button-primary" disabled={facade === null || isRunning}>
        Run {pluralize(count, "seed")}
      </button>
      {problem === null ? null : (
        <p className="measure-problem" id={`${id}-problem`} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}

/** The current time, but at least the minimum horizon. It is rounded to milliseconds, so that it can be retyped. */
function defaultHorizon(): string {
  const nowUs = exactNowUs(runStore.getState()) ?? 0;
  return writeSeconds(Math.max(HORIZON_MIN_US, Math.floor(nowUs / 1000) * 1000));
}

function MeasureResult({ run }: { readonly run: MeasureRun }) {
  const { runs, share, events, status } = run;
  const plan = run.plan.sweep;
  const ending = { running: "", done: ", done", stopped: ", stopped" }[status];
  const text = `${runs.length} of ${pluralize(plan.seeds.length, "seed")}, ${formatNumber(events, "events")}${ending}`;
  const broken = runs.filter(({ outcome }) => outcome?.violation).length;
  const failed = runs.filter(({ error }) => error !== null);
  const open = (seed: number) => {
    void experimentStore.getState().verbs?.openSeed(seed);
    closeOnPhone();
  };
  return (
    <>
      <ProgressRow label="Seeds" share={share} text={text} isRunning={status === "running"} />
      {runs.length === 0 ? null : (
        <>
          <p role={broken === 0 ? undefined : "status"} className="hint measure-hint">
            {plan.scenario}, {writeInputs(plan.inputs.length)}, measured at t {writeSeconds(plan.untilUs)} s.{" "}
            {broken === 0
              ? "No invariant was violated."
              : `An invariant was violated in ${formatCount(broken)} of them; those runs stopped early and are excluded from the statistics.`}
          </p>
          {failed.length === 0 ? null : (
            <p className="measure-problem" role="alert">
              {pluralize(failed.length, "run")} failed: {failed[0]?.error}
            </p>
          )}
          <MetricsTable runs={runs} onOpen={open} />
          <RunsTable runs={runs} onOpen={open} />
        </>
      )}
      {status === "stopped" && runs.length === 0 ? (
        <Button onPress={() => experimentStore.setState({ measure: null })}>Clear</Button>
      ) : null}
    </>
  );
}

/** Every single run of a measurement, each with the button that opens it: the keyboard's way to the dots. */
function RunsTable({ runs, onOpen }: RunsProps) {
  const [first] = summarise(runs);
  const textAt = (seed: number): string =>
    first ? resultText(first.spec, first.values.find((one) => one.seed === seed)?.value ?? null) : "–";
  return (
    <details className="measure-runs">
      <summary>All runs ({runs.length})</summary>
      <PlainTable
        className="ruled measure-table"
        caption="All runs of this experiment"
        hidesCaption
        rows={runs}
        rowId={({ seed }) => seed}
        columns={[
          {
            title: "Run",
            cell: ({ seed, outcome }) => (
              <button
                type="button"
                className="button"
                disabled={outcome === null}
                onClick={() => onOpen(seed)}
              >
                Open seed {seed}
              </button>
            ),
          },
          {
            title: first?.spec.title ?? "Result",
            className: "measure-number",
            cellClassName: "number",
            cell: ({ seed }) => textAt(seed),
          },
          { title: "Problems", cell: (run) => marksOf(run).map(markText).join("; ") || "none" },
        ]}
      />
    </details>
  );
}
