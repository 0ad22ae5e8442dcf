/**
 * The open page for A and for B at the same virtual time, or as two tabs on a phone. Playback, navigation, selection and
 * page parameters apply to both.
 *
 * Invariant: B is read-only. To act on it, the user opens it as the main run.
 */
import { useCallback, useEffect, useState } from "react";
import type { Action } from "../../host/protocol.ts";
import { TabList, TabPanel, Tabs } from "../aria/tabs.tsx";
import type { LensId } from "../pages/index.ts";
import { LENSES } from "../pages/index.ts";
import { useSession } from "../shell/session-context.tsx";
import { compareStore, useCompare } from "../state/compare-store.ts";
import { followViewport } from "../state/compare-viewport.ts";
import { runStore, uiStore, useRun, useRunState, useUi } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";
import { formatTime } from "../widgets/format.ts";
import { PHONE, useMedia } from "../widgets/use-media.ts";
import { LensPane } from "./lens-pane.tsx";
import type { ComparisonActions } from "./use-comparison.ts";
import "./side-by-side.css";

type Side = "a" | "b";
const SIDES: readonly Side[] = ["a", "b"];
const TABS = SIDES.map((side) => [side, `Run ${side.toUpperCase()}`] as const);
const nameOf = (side: Side): string => (side === "a" ? "A, the current run" : "B");

export function SideBySide({ comparison }: { readonly comparison: ComparisonActions }) {
  const isPhone = useMedia(PHONE);
  const [shown, setShown] = useState<Side>("a");
  useEffect(
    () => followViewport({ store: compareStore, runStore, uiStore, look: comparison.look }),
    [comparison],
  );
  if (!isPhone)
    return (
      <div className="compare-sides">
        {SIDES.map((side) => (
          <section key={side} className="compare-side" aria-label={`Run ${nameOf(side)}`}>
            <SideLens side={side} />
          </section>
        ))}
      </div>
    );
  return (
    <div className="compare-sides">
      <Tabs tab={shown} onChoose={setShown}>
        <TabList label="Run" tabs={TABS} />
        <TabPanel key={shown} id={shown} className="compare-side">
          <SideLens side={shown} />
        </TabPanel>
      </Tabs>
    </div>
  );
}

function SideLens({ side }: { readonly side: Side }) {
  const lens = useUi((state) => state.lens);
  return side === "a" ? <LensOfA lens={lens} /> : <LensOfB lens={lens} />;
}

function LensOfA({ lens }: { readonly lens: LensId }) {
  const session = useSession();
  const assigns = useRunState((state) => state.assigns[lens]) ?? null;
  const nowUs = useRun((run) => run.nowUs);
  const act = useCallback((action: Action) => void session.act(action), [session]);
  return (
    <>
      <SideTitle side="a" lens={lens} atUs={nowUs} />
      <div className="compare-lens">
        <LensPane lens={lens} assigns={assigns} act={act} />
      </div>
    </>
  );
}

function LensOfB({ lens }: { readonly lens: LensId }) {
  const sight = useCompare((state) => state.sight);
  const current = sight?.lens === lens ? sight : null;
  return (
    <>
      <SideTitle side="b" lens={lens} atUs={current?.atUs ?? null} />
      <div className="compare-lens">
        <LensPane lens={lens} assigns={current?.assigns ?? null} act={refuse} />
      </div>
    </>
  );
}

const refuse = (): void =>
  addNotice(uiStore, "info", "B is read-only here. Switch to run B to intervene in it.");

interface SideTitleProps {
  readonly side: Side;
  readonly lens: LensId;
  readonly atUs: number | null;
}

function SideTitle({ side, lens, atUs }: SideTitleProps) {
  return (
    <h3 className="compare-side-title">
      <span data-side={side}>{side.toUpperCase()}</span> {LENSES[lens].title}{" "}
      <span className="number">{atUs === null ? "" : formatTime(atUs)}</span>
    </h3>
  );
}
