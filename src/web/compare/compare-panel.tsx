/**
 * The Compare panel: the open run (A) and a run that differs in one thing (B), on one time axis. It covers the page.
 * The playback controls and the URL still belong to A, and the comparison follows A.
 *
 * Invariants
 * - Closing it does not end the comparison: its ghost lines stay in the pages' charts until it is stopped.
 * - Escape or choosing a page closes it and restores the focus. In side-by-side mode, choosing a page switches both sides.
 */
import { useEffect, useMemo } from "react";
import { formatCount, formatSeconds } from "../../analysis/figures/numbers.ts";
import { SECOND_US } from "../../engine/base/index.ts";
import type { CompareFacts, DivergenceFacts } from "../../host/compare-protocol.ts";
import type { PlatformParameters } from "../../platform/cluster/index.ts";
import { useSession } from "../shell/session-context.tsx";
import { inputTitle, specDifferences } from "../state/compare-messages.ts";
import {
  type CompareStage,
  compareStore,
  toggleGhosts,
  toggleSideBySide,
  useCompare,
} from "../state/compare-store.ts";
import { uiStore, useRun } from "../state/hooks.ts";
import { Button, IconButton } from "../widgets/button.tsx";
import { EmptyState } from "../widgets/empty-state.tsx";
import { formatTime } from "../widgets/format.ts";
import { Icon } from "../widgets/icon.tsx";
import { usePanelFocus } from "../widgets/panel-focus.ts";
import { CompareCharts } from "./compare-charts.tsx";
import { CompareForm } from "./compare-form.tsx";
import { DifferenceTable, SpecTable } from "./difference-table.tsx";
import { DivergenceNote } from "./divergence-note.tsx";
import { SideBySide } from "./side-by-side.tsx";
import { type ComparisonActions, useComparison } from "./use-comparison.ts";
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
