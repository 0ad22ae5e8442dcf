/**
 * The main area, which renders the open page from its assigns.
 *
 * Invariants: switching pages changes neither time nor selection; while a page is loading or has no assigns yet, a
 * placeholder of the same size prevents layout shift; the first render is time-sliced.
 */
import { startTransition, useCallback, useLayoutEffect, useState } from "react";
import type { AssignsByView } from "../../host/assigns/views.ts";
import type { LensId } from "../pages/index.ts";
import { LENSES } from "../pages/index.ts";
import { useLens } from "../pages/use-lens.tsx";
import { beginDrawing } from "../state/drawing.ts";
import { uiStore, useRun, useRunState, useUi } from "../state/hooks.ts";
import { type Params, select, setParams, themeOf } from "../state/ui-store.ts";
import { AwaitedFile } from "./awaited-file.tsx";
import { ConnectionPanel } from "./connection-panel.tsx";
import { ErrorBoundary } from "./error-boundary.tsx";
import { PageTabs } from "./page-tabs.tsx";
import { useSession } from "./session-context.tsx";
import "./lens-area.css";

const NO_PARAMS: Params = {};

export function LensArea() {
  const lens = useUi((state) => state.lens);
  const isTroubled = useRunState(({ connection: { kind } }) => kind !== "connecting" && kind !== "live");
  const awaited = useUi((state) => state.notices.find(({ coversPage }) => coversPage));
  const [attempt, setAttempt] = useState(0);
  return (
    <main className="lens-area" id="page" tabIndex={-1} aria-labelledby="lens-title">
      <h2 id="lens-title" className="visually-hidden">
        {LENSES[lens].title} page
      </h2>
      <PageTabs />
      <div className="lens-container" inert={isTroubled}>
        <ErrorBoundary
          key={`${lens} ${attempt}`}
          title={`The ${LENSES[lens].title.toLowerCase()} page failed to render`}
          onRetry={() => setAttempt(attempt + 1)}
        >
          {awaited === undefined ? <LensHost lens={lens} /> : <AwaitedFile notice={awaited} />}
        </ErrorBoundary>
      </div>
      <ConnectionPanel />
    </main>
  );
}

function LensHost({ lens }: { readonly lens: LensId }) {
  const session = useSession();
  const assigns = useRunState((state) => state.assigns[lens]);
  const selection = useUi((state) => state.selection);
  const params = useUi((state) => state.params[lens]) ?? NO_PARAMS;
  const theme = useUi(themeOf);
  const playing = useRun((run) => run.playing) ?? false;
  const Lens = useLens(lens);
  const onSelect = useCallback((target: string | null) => select(uiStore, target), []);
  const onParams = useCallback((next: Params) => setParams(uiStore, lens, next), [lens]);
  const act = useCallback((action: Parameters<typeof session.act>[0]) => void session.act(action), [session]);
  const isLetIn = useTurn(lens, assigns !== undefined && Lens !== undefined);
  if (assigns === undefined || Lens === undefined || !isLetIn) return <div className="lens-waiting" />;
  return (
    <Lens
      assigns={assigns as AssignsByView[LensId]}
      selection={selection}
      select={onSelect}
      act={act}
      params={params}
      setParams={onParams}
      drawTimeUs={session.drawTimeUs}
      playing={playing}
      theme={theme}
    />
  );
}

/** Whether the page may render. A ready page is enabled in a transition, so that React time-slices its render. */
function useTurn(lens: LensId, isReady: boolean): boolean {
  const [drawn, setDrawn] = useState<LensId | null>(null);
  const isDrawn = drawn === lens;
  useLayoutEffect(() => {
    if (!isReady) setDrawn(null);
    if (!isReady || isDrawn) return undefined;
    startTransition(() => setDrawn(lens));
    return beginDrawing();
  }, [lens, isReady, isDrawn]);
  return isDrawn;
}
