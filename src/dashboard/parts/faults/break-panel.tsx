/**
 * The fault palette. Any fault can be injected now, added to a plan, or applied to each thing selected (paint mode).
 * The panel is not modal: the run stays visible and usable.
 *
 * Invariants: the focus goes to the panel when it opens and back to where it was when it closes; Escape closes it.
 */

import { useEffect, useId, useMemo, useState } from "react";
import type { FaultFacade } from "#worker/fault-facade.ts";
import { loadFaults } from "#worker/load-faults.ts";
import { uiStore, useRun, useUi } from "../../state/hooks.ts";
import { TabList, TabPanel, Tabs } from "../aria/tabs.tsx";
import { LoadFailure } from "../loading/load-failure.tsx";
import { type Code, useCode } from "../loading/use-code.ts";
import { IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
import { usePanelFocus } from "../widgets/panel-focus.ts";
import { PaletteTab } from "./palette-tab.tsx";
import { PlanTab } from "./plan-tab.tsx";
import "./break.css";

type Tab = "palette" | "plan";
const TABS: readonly (readonly [Tab, string])[] = [
  ["palette", "Faults"],
  ["plan", "Plan"],
];

const close = () => uiStore.setState({ breakOpen: false });

export function BreakPanel() {
  const [tab, setTab] = useState<Tab>("palette");
  const { code: facade, failure } = useFacade();
  const isFaultWanted = useUi((state) => state.wantedFault !== null);
  useEffect(() => {
    if (isFaultWanted) setTab("palette");
  }, [isFaultWanted]);
  const panel = usePanelFocus(close);
  const id = useId();
  return (
    <aside className="side-panel break" ref={panel} tabIndex={-1} aria-labelledby={`${id}-title`}>
      <header className="panel-header">
        <h2 id={`${id}-title`}>Inject fault</h2>
        <p className="hint">Kept in the link and journal. Ctrl/⌘&nbsp;Z undoes it.</p>
        <IconButton
          label="Close the fault panel"
          shortcut="Esc"
          icon={<Icon name="close" />}
          onPress={close}
        />
      </header>
      <Tabs tab={tab} onChoose={setTab}>
        <TabList label="Inject fault" tabs={TABS} />
        <TabPanel key={tab} id={tab} className="break-body">
          {failure !== undefined ? (
            <LoadFailure subject="The faults" failure={failure} />
          ) : facade === undefined ? (
            <p className="hint">Loading faults…</p>
          ) : tab === "palette" ? (
            <PaletteTab facade={facade} />
          ) : (
            <PlanTab facade={facade} />
          )}
        </TabPanel>
      </Tabs>
    </aside>
  );
}

function useFacade(): Code<FaultFacade> {
  const { code, failure } = useCode(loadFaults);
  const custom = useRun((run) => run.customActions);
  return { code: useMemo(() => (custom ? code?.with(custom) : code), [code, custom]), failure };
}
