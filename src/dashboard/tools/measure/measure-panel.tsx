/**
 * The experiments panel: multi-seed runs and seed search. It is not modal, because every result opens in
 * the run beside it.
 *
 * Invariants: the focus goes to the panel when it opens and back to where it was when it closes; Escape closes it. It would
 * cover other panels, so only one is open at a time.
 */

import { type ReactNode, useEffect, useId } from "react";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import { TabList, TabPanel, Tabs } from "../../parts/aria/tabs.tsx";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { usePanelFocus } from "../../parts/widgets/panel-focus.ts";
import { compareStore } from "../../state/compare-store.ts";
import { type ExperimentTab, experimentStore } from "../../state/experiment-store.ts";
import { uiStore } from "../../state/hooks.ts";
import { setPage } from "../../state/ui-store.ts";
import { useCanSearch } from "./open-sweep.ts";
import { SeedSearchTab } from "./seed-search-tab.tsx";
import { SeedsTab } from "./seeds-tab.tsx";
import "./measure.css";

const TABS: readonly (readonly [ExperimentTab, string])[] = [
  ["seeds", "Multi-seed run"],
  ["hunt", "Seed search"],
];
const BODIES: Readonly<Record<ExperimentTab, () => ReactNode>> = {
  seeds: SeedsTab,
  hunt: SeedSearchTab,
};

const chooseTab = (tab: ExperimentTab) => experimentStore.setState({ tab });
const close = () => experimentStore.getState().verbs?.closePanel();

export function MeasurePanel() {
  const tab = useStore(experimentStore, (state) => state.tab);
  const problem = useStore(experimentStore, (state) => state.problem);
  const arrival = useStore(experimentStore, (state) => state.arrival);
  const workers = useStore(experimentStore, (state) => state.facade?.pool.size ?? null);
  const panel = usePanelFocus(close);
  useEffect(takeTurns, []);
  const id = useId();
  const hasLiveVariables = useCanSearch();
  const Body = BODIES[tab];
  return (
    <aside className="side-panel measure" ref={panel} tabIndex={-1} aria-labelledby={`${id}-title`}>
      <header className="panel-header">
        <h2 id={`${id}-title`}>Measure</h2>
        <p className="hint measure-hint">
          {workers === null
            ? "Starting background workers…"
            : `Runs in ${pluralize(workers, "background worker")}; the current run is not affected.`}
        </p>
        <IconButton label="Close Measure" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      <p className="measure-pages">
        Which value should you set?
        {hasLiveVariables && <Button onPress={() => openPage("advice")}>Find good values</Button>}
        <Button onPress={() => openPage("sweep")}>Sweep a parameter</Button>
      </p>
      <Tabs tab={tab} onChoose={chooseTab}>
        <TabList label="Experiments" tabs={TABS} />
        <TabPanel key={tab} id={tab} className="measure-body">
          {problem === null ? null : (
            <p className="measure-problem" role="alert">
              {problem}
            </p>
          )}
          <p className="slab measure-arrival" role="status" data-same={arrival?.isSame}>
            {arrival?.text}
          </p>
          <Body />
        </TabPanel>
      </Tabs>
    </aside>
  );
}

function openPage(page: "sweep" | "advice"): void {
  close();
  setPage(uiStore, page);
}

/** Closes Break and Teach, and closes this panel when another opens. */
function takeTurns(): () => void {
  uiStore.setState({ breakOpen: false, teachOpen: false });
  const leaveUi = uiStore.subscribe(({ breakOpen, teachOpen }) => {
    if (breakOpen || teachOpen) close();
  });
  const leaveCompare = compareStore.subscribe((state, before) => {
    if (state.isOpen && !before.isOpen) close();
  });
  return () => {
    leaveUi();
    leaveCompare();
  };
}
