/** Find good values: searches the open run's live variables, and answers with a starting value and a range for each. */

import { type FormEvent, type ReactNode, useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { answerSearch } from "#analysis/experiments/search-answer.ts";
import { advisedRun, planSearch } from "#analysis/experiments/search-plan.ts";
import { searchCsv } from "#analysis/experiments/search-table.ts";
import type {
  ComparisonRow,
  SearchAnswer,
  SearchPlan,
  SearchSpace,
} from "#analysis/experiments/search-types.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import { err, listed, pluralize, type Result, SECOND_US } from "#beam/base/index.ts";
import { RANGES_PARAMETER } from "#mabeam/tuning/model/index.ts";
import type { PageProps } from "../../../page.ts";
import { MenuButton } from "../../../parts/aria/menu-button.tsx";
import { type PlainColumn, PlainTable } from "../../../parts/plain-table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { runStore, uiStore } from "../../../state/hooks.ts";
import type { RunIdentity } from "../../../state/saved/measurements.ts";
import { useSession } from "../../../state/session-context.tsx";
import { addNotice, setPage } from "../../../state/ui-store.ts";
import { parseTime } from "../../../state/url-state.ts";
import { exportEntries } from "../sweep/export.ts";
import type { BaseRun } from "../sweep/form.ts";
import { dismissWayBack, focusPage, openMeasuredRun, pageOfRun, useBaseRun } from "../sweep/open-run.ts";
import { useRunPicker } from "../use-run-picker.ts";
import { useSavedResult } from "../use-saved-result.ts";
import {
  adviceStore,
  type StartedSearch,
  showSavedSearch,
  startSearch,
  stopSearch,
  subjectOf,
} from "./advice-store.ts";
import {
  describeTrial,
  type Figure,
  figureText,
  figureTitle,
  listFigures,
  type PlottedTrial,
} from "./plot-data.ts";
import { TrialPlots } from "./trial-plots.tsx";
import "../../../parts/page.css";
import "../../../parts/charts/chart.css";
import "../sweep/sweep.css";
import "./advice.css";

const BACK_LABEL = "Back to the search";
const COMPARISON_SEEDS = 3;
/** By default the runs last as long as the open run has, within these limits, and go on for a while after its last input. */
const UNTIL_S = { least: 20, most: 120, afterInput: 15 } as const;
const STAGES = {
  search: "Trying values",
  confirmation: "Confirming the ranges on further seeds",
  comparison: "Comparing on unused seeds",
  done: "",
} as const;

export function PageComponent({ assigns: { space }, ...page }: PageProps<"advice">): ReactNode {
  if (space.ok) return <AdvicePage space={space.value} {...page} />;
  const action = { label: "Back to the run", onPress: () => setPage(uiStore, pageOfRun()) };
  return <EmptyState title="Nothing to search" reason={`Cannot search: ${space.error}.`} action={action} />;
}

interface AdvicePageProps extends Pick<PageProps<"advice">, "params" | "setParams"> {
  readonly space: SearchSpace;
}

function AdvicePage({ space, params, setParams }: AdvicePageProps): ReactNode {
  const session = useSession();
  const { base, identity } = useBaseRun();
  const search = useStore(adviceStore, (state) => (isAbout(state.search, base) ? state.search : null));
  const [openedUs] = useState(() => runStore.getState().assigns.run?.nowUs ?? 0);
  const until = String(params["until"] ?? defaultUntilS(base, openedUs));
  const [problem, setProblem] = useState<string>();
  const isRunning = search?.status === "running";
  const start = (): void => {
    const plan = planOf(space, base, until);
    setProblem(plan.ok ? undefined : plan.error);
    setParams({ until });
    if (plan.ok) void searchAndAnnounce(plan.value, identity.key, session.linkHash());
  };
  const hasLooked = useSavedSearch(base, identity, until);
  useEffect(() => {
    if (params["starts"] !== true || !hasLooked) return;
    if (search && identity.matches(search.baseKey) && search.status !== "stopped")
      setParams({ until: search.plan.run.untilUs / SECOND_US });
    else start();
  });
  useEffect(() => dismissWayBack(BACK_LABEL), []);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isRunning) stopSearch();
    else start();
  };
  const hint = chooseHint(search, base, identity);
  return (
    <section className="part-page sweep advice" aria-label="Find good values">
      <div className="sweep-bar">
        <form className="sweep-form" aria-label="Find good values" onSubmit={submit}>
          <span>
            Find good values for this run, until
            <input
              className="sweep-until"
              aria-label="End of each run, in seconds"
              inputMode="decimal"
              autoComplete="off"
              value={until}
              onChange={({ target }) => setParams({ until: target.value })}
            />
            s
          </span>
          <button type="submit" className={search ? "button" : "button button-primary"}>
            {isRunning ? "Stop" : search ? "Search again" : "Start the search"}
          </button>
          {hint && <span className="hint">{hint}</span>}
        </form>
        {search && search.state.runs.length > 0 && <ExportMenu search={search} />}
        <Button onPress={() => setPage(uiStore, pageOfRun())}>Back to the run</Button>
      </div>
      {problem !== undefined && (
        <p className="error-text" role="alert">
          {problem}
        </p>
      )}
      {search && (isRunning || search.state.runs.length > 0) ? (
        <Results search={search} />
      ) : (
        <NoResults space={space} isStopped={search !== null} />
      )}
    </section>
  );
}

function ExportMenu({ search: { plan, state } }: { readonly search: StartedSearch }): ReactNode {
  const run = { scenario: plan.run.scenario, seed: plan.seeds.search, nowUs: plan.run.untilUs };
  const writeCsv = (): string => searchCsv(answerSearch(plan, state), state);
  return (
    <MenuButton
      label="Export"
      groups={() => [
        {
          title: "Files",
          entries: exportEntries("search", run, document.querySelector(".advice-results"), writeCsv),
        },
      ]}
    />
  );
}

function NoResults({
  space,
  isStopped,
}: {
  readonly space: SearchSpace;
  readonly isStopped: boolean;
}): ReactNode {
  const names = listed(space.variables.map(labelVariable));
  return (
    <EmptyState
      title={
        isStopped
          ? "Stopped before the first result"
          : "Where should the agents start, and how far may they go?"
      }
      reason={`The search repeats the open run with many values of ${names}. The answer is a starting value and a tested range. A link holds these settings, and the same search gives the same answer.`}
    />
  );
}

function chooseHint(search: StartedSearch | null, { parameters }: BaseRun, identity: RunIdentity): string {
  if (search && !identity.matches(search.baseKey)) return "The run has changed since this search began.";
  return parameters[RANGES_PARAMETER.name]
    ? "The search ignores this run’s ranges, and covers each variable’s own limits."
    : "";
}

function isAbout(search: StartedSearch | null, base: BaseRun): boolean {
  return search !== null && subjectOf(search.plan.run) === subjectOf(base);
}

/** Shows the saved search that fits the page best. Returns whether the saved ones have been looked through. */
function useSavedSearch(base: BaseRun, identity: RunIdentity, until: string): boolean {
  return useSavedResult("search", subjectOf(base), {
    isWanted() {
      const { search } = adviceStore.getState();
      return !isAbout(search, base) && search?.status !== "running";
    },
    pick(all) {
      const items = all.filter(({ data }) => isAbout(data as StartedSearch, base));
      const ofRun = items.filter(({ data }) => identity.matches((data as StartedSearch).baseKey));
      const untilUs = parseTime("the end", until);
      return (
        ofRun.find(({ data }) => (data as StartedSearch).plan.run.untilUs === untilUs) ?? ofRun[0] ?? items[0]
      );
    },
    show: (item) => uiStore.setState({ searchedScenario: showSavedSearch(item).plan.run.scenario }),
  });
}

function defaultUntilS({ inputs }: BaseRun, nowUs: number): number {
  const afterInputS = (inputs.at(-1)?.atUs ?? 0) / SECOND_US + UNTIL_S.afterInput;
  return Math.ceil(Math.max(UNTIL_S.least, afterInputS, Math.min(UNTIL_S.most, nowUs / SECOND_US)));
}

function planOf(space: SearchSpace, base: BaseRun, until: string): Result<SearchPlan> {
  const untilUs = parseTime("the end", until);
  if (typeof untilUs === "string") return err(untilUs);
  const hasPlan = base.inputs.some(({ atUs }) => atUs <= untilUs);
  const plan = planSearch(space, { ...base, untilUs, hasPlan, comparisonSeeds: COMPARISON_SEEDS });
  return plan.ok ? plan : err(`Cannot search: ${plan.error}.`);
}

/** Tells a user who is on another page when the answer is there. */
async function searchAndAnnounce(plan: SearchPlan, baseKey: string, link: string): Promise<void> {
  uiStore.setState({ searchedScenario: plan.run.scenario });
  const isDone = await startSearch(plan, baseKey, link);
  if (!isDone || uiStore.getState().lens === "advice") return;
  addNotice(uiStore, "info", "The search for good values has finished.", {
    label: BACK_LABEL,
    press() {
      setPage(uiStore, "advice");
      focusPage();
    },
  });
}

function Results({ search }: { readonly search: StartedSearch }): ReactNode {
  const session = useSession();
  const { plan, state, status } = search;
  const answer = useMemo(() => answerSearch(plan, state), [plan, state]);
  const { text, advice } = answer;
  const open = ({ run, caption }: PlottedTrial): void =>
    void openMeasuredRun(session, run, caption, BACK_LABEL);
  const apply = (): void => {
    const order = advice && advisedRun(plan, advice, plan.seeds.search);
    if (order) void openMeasuredRun(session, { order, outcome: null }, text.headline, BACK_LABEL);
  };
  const runs = pluralize(state.runs.length, "run");
  return (
    <section className="advice-results html-figure" aria-label="Good values">
      <div className="card sweep-answer advice-answer" data-tone={toneOf(answer)}>
        <p role="status" aria-busy={status === "running"}>
          <strong>{text.headline}</strong> <span>{`${text.ends} ${text.detail}`.trim()}</span>
        </p>
        {advice && status !== "running" && (
          <Button variant="primary" hint={`--set ${advice.set}`} onPress={apply}>
            Run with these values
          </Button>
        )}
        {status !== "done" && (
          <p className="sweep-progress">
            <progress aria-label="Runs" value={shareOf(search)} />
            {status === "stopped" ? `Stopped after ${runs}` : `${STAGES[state.stage]}: ${runs} so far`}
          </p>
        )}
      </div>
      <TrialPlots answer={answer} onOpen={open} />
      {answer.comparison.length > 0 && (
        <PolicyTable answer={answer} seeds={plan.seeds.comparison.length} onOpen={open} />
      )}
    </section>
  );
}

/** A search may end before its budget is spent, and the bar then jumps to the comparison. */
function shareOf({ plan: { budget, seeds }, state }: StartedSearch): number {
  const compared = state.runs.filter(({ stage }) => stage === "comparison").length;
  const done = state.stage === "comparison" ? budget + compared : state.runs.length;
  return done / (budget + 4 * seeds.comparison.length);
}

function toneOf({ advice, isComplete }: SearchAnswer): "good" | "problem" | undefined {
  if (!isComplete) return undefined;
  return advice?.meetsLimits && advice.isConfirmed ? "good" : "problem";
}

interface PolicyTableProps {
  readonly answer: SearchAnswer;
  readonly seeds: number;
  readonly onOpen: (trial: PlottedTrial) => void;
}

/** The advice beside no tuning and the agents alone, on seeds that the search has not seen. A bar is a mean, and a dot is a run. */
function PolicyTable({ answer, seeds, onOpen }: PolicyTableProps): ReactNode {
  const { comparison, text } = answer;
  const trials = comparison.flatMap((row) => row.trials);
  const [figure = "bad", other] = listFigures({ ...answer, trials });
  const figures = trials.flatMap((trial) => trial[figure] ?? []);
  const [low, high] = [Math.min(0, ...figures), Math.max(0, ...figures)];
  const percentOf = (value: number | null): string =>
    `${(100 * ((value ?? low) - low)) / (high - low || 1)}%`;
  const columnOf = (one: Figure, className: string): PlainColumn<ComparisonRow> => ({
    title: figureTitle(answer, one),
    className,
    cell: (row) => figureText(answer, one, row[one]),
  });
  return (
    <section className="part-card advice-policies" aria-label="Comparison">
      {text.verdict !== "" && <h3>{text.verdict}</h3>}
      <PlainTable
        label="The advice on unused seeds"
        rows={comparison}
        rowId={({ policy }) => policy}
        rowData={({ policy }) => ({ "data-policy": policy })}
        columns={[
          { title: `Mean of ${pluralize(seeds, "unused seed")}`, cell: ({ title }) => title },
          {
            title: <span className="visually-hidden">Runs</span>,
            className: "advice-bar-cell",
            cell: (row) => <PolicyBar {...{ answer, row, figure, percentOf, onOpen }} />,
          },
          columnOf(figure, "advice-figure"),
          ...(other === undefined ? [] : [columnOf(other, "advice-other")]),
        ]}
      />
    </section>
  );
}

interface PolicyBarProps extends Pick<PolicyTableProps, "answer" | "onOpen"> {
  readonly row: ComparisonRow;
  readonly figure: Figure;
  readonly percentOf: (value: number | null) => string;
}

function PolicyBar({ answer, row, figure, percentOf, onOpen }: PolicyBarProps): ReactNode {
  const trials = row.trials.map((trial) => describeTrial(answer, trial, row.title));
  const { selected, props } = useRunPicker(`Runs of “${row.title}”`, trials, onOpen);
  const caption = trials[selected ?? -1]?.caption;
  return (
    <div className="advice-bar" {...props}>
      <span style={{ width: percentOf(row[figure]) }} />
      {trials.map((trial, at) => (
        // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/noNoninteractiveElementInteractions lint/a11y/useKeyWithClickEvents: the bar around the dots takes the keys.
        <i
          key={trial.run.seed}
          title={trial.caption}
          data-mark={trial.mark}
          data-selected={at === selected}
          style={{ left: percentOf(trial[figure]) }}
          onClick={() => onOpen(trial)}
        />
      ))}
      {caption !== undefined && <p className="floating chart-tooltip advice-caption">{caption}</p>}
    </div>
  );
}
