/**
 * The open page for A and for B at the same virtual time, or as two tabs on a phone. Playback, navigation, selection and
 * page parameters apply to both.
 *
 * Invariant: B is read-only. To act on it, the user opens it as the main run.
 */
import { useCallback, useEffect, useState } from "react";
import type { AssignsByView } from "#worker/assigns/views.ts";
import type { Action } from "#worker/protocol.ts";
import { TabList, TabPanel, Tabs } from "../../parts/aria/tabs.tsx";
import { LoadFailure } from "../../parts/loading/load-failure.tsx";
import { ReadOnlyRun } from "../../parts/picture/page-topic.tsx";
import { RunPace } from "../../parts/run-pace.tsx";
import { usePage } from "../../parts/use-page.tsx";
import { formatTime } from "../../parts/widgets/format.ts";
import { PHONE, useMedia } from "../../parts/widgets/use-media.ts";
import { compareStore, useCompare } from "../../state/compare-store.ts";
import { followViewport } from "../../state/compare-viewport.ts";
import { runStore, uiStore, useRun, useRunState, useUi } from "../../state/hooks.ts";
import { PAGE_ENTRIES, type PageId } from "../../state/navigation/index.ts";
import { useSession } from "../../state/session-context.tsx";
import { addNotice, type Params, select, setParams, themeOf } from "../../state/ui-store.ts";
import type { ComparisonActions } from "../../state/use-comparison.ts";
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
            <SidePage side={side} />
          </section>
        ))}
      </div>
    );
  return (
    <div className="compare-sides">
      <Tabs tab={shown} onChoose={setShown}>
        <TabList label="Run" tabs={TABS} />
        <TabPanel key={shown} id={shown} className="compare-side">
          <SidePage side={shown} />
        </TabPanel>
      </Tabs>
    </div>
  );
}

function SidePage({ side }: { readonly side: Side }) {
  const page = useUi((state) => state.lens);
  return side === "a" ? <PageOfA page={page} /> : <PageOfB page={page} />;
}

function PageOfA({ page }: { readonly page: PageId }) {
  const session = useSession();
  const assigns = useRunState((state) => state.assigns[page]) ?? null;
  const nowUs = useRun((run) => run.nowUs);
  const act = useCallback((action: Action) => void session.act(action), [session]);
  return (
    <>
      <SideTitle side="a" page={page} atUs={nowUs} />
      <div className="compare-page">
        <PagePane page={page} assigns={assigns} act={act} />
      </div>
    </>
  );
}

function PageOfB({ page }: { readonly page: PageId }) {
  const sight = useCompare((state) => state.sight);
  const current = sight?.page === page ? sight : null;
  return (
    <>
      <SideTitle side="b" page={page} atUs={current?.atUs ?? null} />
      <div className="compare-page">
        <ReadOnlyRun value={current?.run ?? null}>
          <PagePane page={page} assigns={current?.assigns ?? null} act={refuse} />
        </ReadOnlyRun>
      </div>
    </>
  );
}

const refuse = (): void =>
  addNotice(uiStore, "info", "B is read-only here. Switch to run B to intervene in it.");

interface SideTitleProps {
  readonly side: Side;
  readonly page: PageId;
  readonly atUs: number | null;
}

function SideTitle({ side, page, atUs }: SideTitleProps) {
  return (
    <h3 className="compare-side-title">
      <span data-side={side}>{side.toUpperCase()}</span> {PAGE_ENTRIES[page].title}{" "}
      <span className="number">{atUs === null ? "" : formatTime(atUs)}</span>
    </h3>
  );
}

const NO_PARAMS: Params = {};

interface PagePaneProps {
  readonly page: PageId;
  readonly assigns: AssignsByView[PageId] | null;
  readonly act: (action: Action) => void;
}

/**
 * One half of a side-by-side comparison: renders any page from the given assigns.
 *
 * Invariant: both halves share the selection and the page's parameters, so that they always show the same part.
 */
function PagePane({ page, assigns, act }: PagePaneProps) {
  const session = useSession();
  const selection = useUi((state) => state.selection);
  const params = useUi((state) => state.params[page]) ?? NO_PARAMS;
  const theme = useUi(themeOf);
  const playing = useRun((run) => run.playing) ?? false;
  const { code: PageComponent, failure } = usePage(page);
  const onSelect = useCallback((target: string | null) => select(uiStore, target), []);
  const onParams = useCallback((next: Params) => setParams(uiStore, page, next), [page]);
  if (failure !== undefined) return <LoadFailure subject="This page" failure={failure} />;
  if (assigns === null) return <p className="hint compare-hint">Run B is catching up.</p>;
  if (PageComponent === undefined) return null;
  return (
    <RunPace>
      <PageComponent
        assigns={assigns}
        selection={selection}
        select={onSelect}
        act={act}
        params={params}
        setParams={onParams}
        drawTimeUs={session.drawTimeUs}
        playing={playing}
        theme={theme}
      />
    </RunPace>
  );
}
