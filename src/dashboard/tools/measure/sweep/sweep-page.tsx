/** The Sweep page: the open run, repeated with each of several values on several seeds. It answers with a sentence and a plot. */

import { type FormEvent, type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { shallow } from "zustand/shallow";
import type { Factor } from "#analysis/experiments/sweep.ts";
import { answerSweep, type SweepAnswer } from "#analysis/experiments/sweep-answer.ts";
import { sweepCsv } from "#analysis/experiments/sweep-table.ts";
import { absentActionText, answerText } from "#analysis/experiments/sweep-text.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import { pluralize } from "#beam/base/index.ts";
import type { PageProps } from "../../../page.ts";
import type { MenuEntry } from "../../../parts/aria/menu.tsx";
import { MenuButton } from "../../../parts/aria/menu-button.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { runStore, uiStore } from "../../../state/hooks.ts";
import type { Item } from "../../../state/saved/items.ts";
import type { RunIdentity } from "../../../state/saved/measurements.ts";
import { recall } from "../../../state/saved/tab.ts";
import { useSession } from "../../../state/session-context.tsx";
import { setPage } from "../../../state/ui-store.ts";
import { useLinkRefusal } from "../../../state/use-link-refusal.ts";
import { writeSeconds } from "../../../state/virtual-time.ts";
import { useSavedResult } from "../use-saved-result.ts";
import { exportEntries } from "./export.ts";
import { formOf, planOf, SEED_COUNTS, type SweepForm } from "./form.ts";
import { dismissWayBack, openMeasuredRun, pageOfRun, useBaseRun } from "./open-run.ts";
import type { PlottedRun } from "./plot-data.ts";
import { SweepChart } from "./sweep-chart.tsx";
import { type StartedSweep, showSavedSweep, startSweep, stopSweep, sweepStore } from "./sweep-store.ts";
import "../../../parts/page.css";
import "./sweep.css";

const BACK_LABEL = "Back to the sweep";

export function PageComponent({ assigns: { factors }, params, setParams }: PageProps<"sweep">): ReactNode {
  const session = useSession();
  const { base, identity } = useBaseRun();
  const [openedUs] = useState(() => runStore.getState().assigns.run?.nowUs ?? 0);
  const form = formOf(params, factors, base, openedUs);
  const plan = planOf(form, factors, base);
  const [hasTried, setHasTried] = useState(false);
  const page = useRef<HTMLElement>(null);
  const isUnknown = factors.every(({ name }) => name !== form.vary);
  const sweep = useStore(sweepStore, ({ sweep }) =>
    sweep && identity.matches(sweep.baseKey) ? sweep : null,
  );
  const resultId = params["result"] === undefined ? undefined : String(params["result"]);
  const [started, runs] = [sweep?.plan, sweep?.runs];
  const answer = useMemo(
    () => started && runs && answerSweep(started, runs, resultId),
    [started, runs, resultId],
  );
  const change = (fields: object): void => setParams({ ...form, result: resultId, ...fields });
  const start = (): void => {
    setHasTried(!plan.ok);
    change({});
    if (plan.ok)
      void startSweep(plan.value, { baseKey: identity.key, form, link: session.linkHash() }, resultId);
  };
  useSavedSweep(identity, params["vary"] === undefined ? undefined : form, change);
  useEffect(() => (params["starts"] === true ? start() : undefined));
  useEffect(() => dismissWayBack(BACK_LABEL), []);
  useLinkRefusal(factors.length > 0 && isUnknown && form.vary);
  if (factors.length === 0)
    return <EmptyState title="Nothing to vary" reason="This run has no parameter, setting or variable." />;
  const isRunning = sweep?.status === "running";
  return (
    <section className="part-page sweep" aria-label="Sweep" ref={page}>
      <div className="sweep-bar">
        <SweepBar
          {...{ form, factors, isRunning }}
          onChange={change}
          onSubmit={isRunning ? stopSweep : start}
        />
        {sweep && answer && sweep.runs.length > 0 && (
          <MenuButton
            label="Export"
            groups={() => [{ title: "Files", entries: listExports(page.current, sweep, answer) }]}
          />
        )}
        <Button onPress={() => setPage(uiStore, pageOfRun())}>Back to the run</Button>
      </div>
      {!plan.ok && (hasTried || isUnknown) && (
        <p className="error-text" role="alert">
          {plan.error}
        </p>
      )}
      {sweep && answer ? (
        <Results {...{ sweep, answer }} onResult={(result) => change({ result })} />
      ) : (
        <EmptyState
          title="Which value should you set?"
          reason="Press Run to repeat the open run, with its faults, for each value and seed. Each result becomes a dot in a plot."
        />
      )}
    </section>
  );
}

/**
 * Shows the saved sweep of this run that the address asks for, or else the one that this tab showed before a reload. Without a form
 * in the address, it shows the newest, with its form.
 */
function useSavedSweep(
  { key: baseKey, matches }: RunIdentity,
  form: SweepForm | undefined,
  setForm: (form: SweepForm) => void,
): void {
  const hasForm = ({ data }: Item): boolean => shallow((data as StartedSweep).form, form);
  useSavedResult("sweep", baseKey, {
    isWanted() {
      const { sweep } = sweepStore.getState();
      return sweep === null || (!matches(sweep.baseKey) && sweep.status !== "running");
    },
    pick(all) {
      const items = all.filter(({ data }) => matches((data as StartedSweep).baseKey));
      return form === undefined
        ? items[0]
        : (items.find(hasForm) ?? items.find(({ key }) => key === recall("sweep")));
    },
    show(item) {
      const shown = showSavedSweep(item);
      if (form === undefined) setForm(shown.form);
    },
  });
}

interface ResultsProps {
  readonly sweep: StartedSweep;
  readonly answer: SweepAnswer;
  readonly onResult: (id: string) => void;
}

function Results({ sweep, answer, onResult }: ResultsProps): ReactNode {
  const session = useSession();
  const { plan, runs, status, share } = sweep;
  const { headline, detail } = useMemo(() => answerText(answer), [answer]);
  const open = ({ point, run: { seed }, caption }: PlottedRun): void => {
    const run = runs.find((one) => shallow(one.values, point.values) && one.seed === seed);
    const job = plan.jobs.find(({ values, order }) => shallow(values, point.values) && order.seed === seed);
    if (run && job) void openMeasuredRun(session, { ...job, ...run }, caption, BACK_LABEL);
  };
  const count = `${runs.length} of ${pluralize(plan.jobs.length, "run")} of ${writeSeconds(plan.sweep.untilUs)} s`;
  return (
    <>
      <div className="card sweep-answer" data-tone={toneOf(answer)}>
        <p role="status" aria-busy={status === "running"}>
          <strong>{headline}</strong> <span>{detail}</span>
        </p>
        {status !== "done" && (
          <p className="sweep-progress">
            <progress aria-label="Runs" value={share} />
            {status === "stopped" ? `Stopped after ${count}` : count}
          </p>
        )}
      </div>
      <SweepChart answer={answer} description={headline} onResult={onResult} onOpen={open} />
    </>
  );
}

/** The colour of the answer. It is green only if the sweep has found a value to recommend. */
function toneOf(answer: SweepAnswer): "good" | "problem" | undefined {
  const { isComplete, points, limits } = answer;
  if (!isComplete || absentActionText(answer) !== undefined) return undefined;
  if (answer.result === null || points.every(({ verdict }) => verdict !== "every_seed")) return "problem";
  return limits.length > 0 || points.some(({ isBest }) => isBest) ? "good" : undefined;
}

function listExports(
  page: Element | null,
  { plan, runs }: StartedSweep,
  answer: SweepAnswer,
): readonly MenuEntry[] {
  const { scenario, seeds, untilUs } = plan.sweep;
  const run = { scenario, seed: seeds[0] ?? 0, nowUs: untilUs };
  return exportEntries("sweep", run, page?.querySelector("figure:has(.sweep-plot)"), () =>
    sweepCsv(answer, runs),
  );
}

interface SweepBarProps {
  readonly form: SweepForm;
  readonly factors: readonly Factor[];
  readonly isRunning: boolean;
  /** Reports changed fields. A field set to undefined returns to its default. */
  readonly onChange: (fields: { readonly [K in keyof SweepForm]?: string | undefined }) => void;
  /** Starts the sweep, or stops the one that is running. */
  readonly onSubmit: () => void;
}

const GROUPS = [
  ["variable", "Variables, held fixed"],
  ["parameter", "Parameters"],
  ["setting", "Settings"],
] as const;

/** The form of a sweep, as one sentence with fields. */
function SweepBar({ form, factors, isRunning, onChange, onSubmit }: SweepBarProps): ReactNode {
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    onSubmit();
  };
  const field = (name: keyof SweepForm, label: string) => ({
    "aria-label": label,
    className: `sweep-${name}`,
    value: form[name],
    onChange: ({ currentTarget: { value } }: { currentTarget: { value: string } }) =>
      onChange({ [name]: value, ...(name === "vary" && { values: undefined }) }),
  });
  const groups = GROUPS.map(([kind, label]) => ({
    label,
    members: factors.filter((one) => one.kind === kind),
  }));
  return (
    <form className="sweep-form" aria-label="Sweep" onSubmit={submit}>
      <span>
        Repeat this run with each
        <select {...field("vary", "What to vary")}>
          {factors.every(({ name }) => name !== form.vary) && <option>{form.vary}</option>}
          {groups
            .filter(({ members }) => members.length > 0)
            .map(({ label, members }) => (
              <optgroup key={label} label={label}>
                {members.map((one) => (
                  <option key={one.name} value={one.name}>
                    {labelVariable(one)}
                  </option>
                ))}
              </optgroup>
            ))}
        </select>
      </span>
      <input {...field("values", "Values, separated by commas")} autoComplete="off" spellCheck={false} />
      <span>
        on
        <select {...field("seeds", "Seeds")}>
          {[...new Set([...SEED_COUNTS, form.seeds])].map((count) => (
            <option key={count} value={count}>
              {pluralize(Number(count), "seed")}
            </option>
          ))}
        </select>
        until
        <input {...field("until", "End of each run, in seconds")} inputMode="decimal" autoComplete="off" />s
      </span>
      <button type="submit" className={isRunning ? "button" : "button button-primary"}>
        {isRunning ? "Stop" : "Run"}
      </button>
    </form>
  );
}
