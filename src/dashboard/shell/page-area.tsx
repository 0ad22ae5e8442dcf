/**
 * The main area, which renders the open page from its assigns.
 *
 * Invariants: switching pages changes neither time nor selection; while a page is loading or has no assigns yet, a
 * placeholder of the same size prevents layout shift; the first render is time-sliced.
 */

import { type ReactNode, startTransition, useCallback, useLayoutEffect, useState } from "react";
import type { AssignsByView } from "#worker/assigns/views.ts";
import { ConnectionPanel } from "../parts/connection-panel.tsx";
import { ErrorBoundary } from "../parts/error-boundary.tsx";
import { ShowsOpenRun, TellsIncident } from "../parts/incident-line.tsx";
import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { LoadFailure } from "../parts/loading/load-failure.tsx";
import { RunPace } from "../parts/run-pace.tsx";
import { type AnyPage, prefetchPage, usePage } from "../parts/use-page.tsx";
import { Button } from "../parts/widgets/button.tsx";
import { formatTime } from "../parts/widgets/format.ts";
import { beginDrawing } from "../state/drawing.ts";
import { runStore, uiStore, useRun, useRunState, useUi } from "../state/hooks.ts";
import { PAGE_ENTRIES, type PageId } from "../state/navigation/index.ts";
import { isSameRunAs } from "../state/run-store.ts";
import type { Session } from "../state/session.ts";
import { useSession } from "../state/session-context.tsx";
import {
  addNotice,
  dismissNotice,
  type Params,
  select,
  setPage,
  setParams,
  themeOf,
  type UiState,
} from "../state/ui-store.ts";
import { useIsPlayground } from "../tools/opening/open-playground.ts";
import { AwaitedFile } from "./awaited-file.tsx";
import { Headline } from "./headline.tsx";
import { Notices } from "./notices.tsx";
import { useNavigation, usePageOfLaterTab } from "./use-navigation.ts";
import "../parts/widgets/empty-state.css";
import "./page-tabs.css";
import "./page-area.css";

const NO_PARAMS: Params = {};

const Playground = lazyComponent(
  async () => (await import("../tools/playground/playground.tsx")).Playground,
  {
    subject: "The Playground",
    place: "floating",
    close: () => uiStore.setState({ playground: null }),
  },
);

const CodeBesidePage = lazyComponent(
  async () => (await import("../tools/editor/code-beside-page.tsx")).CodeBesidePage,
  { subject: "The editor" },
);

interface OpenPageProps {
  /** Draws the page's view in place of the page's own component. */
  readonly replacement?: AnyPage | undefined;
}

export function PageArea() {
  return useIsPlayground() ? <Playground Page={OpenPage} /> : <OpenPage />;
}

function OpenPage({ replacement }: OpenPageProps) {
  const page = useUi((state) => state.lens);
  const isTroubled = useRunState(({ connection: { kind } }) => kind !== "connecting" && kind !== "live");
  const awaited = useUi((state) => state.notices.find(({ coversPage }) => coversPage));
  const [attempt, setAttempt] = useState(0);
  const hasCode = useHasCodeBeside();
  const laterTabOf = usePageOfLaterTab();
  // The first tabs tell the incident. Of the others it concerns only those of Decisions, which show the response.
  const tellsIncident = laterTabOf === undefined || laterTabOf === "Decisions";
  return (
    <main
      className="page-area"
      id="page"
      tabIndex={-1}
      aria-labelledby="page-title"
      data-code={hasCode || undefined}
      data-later-tab={laterTabOf !== undefined || undefined}
    >
      <h2 id="page-title" className="visually-hidden">
        {PAGE_ENTRIES[page].title} page
      </h2>
      <Notices isDocked />
      <PageTabs />
      <ShowsOpenRun value>
        <TellsIncident value={tellsIncident}>
          {tellsIncident && <Headline isInPage />}
          <div className="page-container" inert={isTroubled}>
            <ErrorBoundary
              key={`${page} ${attempt}`}
              title={`The ${PAGE_ENTRIES[page].title.toLowerCase()} page failed to render`}
              onRetry={() => setAttempt(attempt + 1)}
            >
              {awaited === undefined ? (
                <PageHost {...{ page, replacement }} />
              ) : (
                <AwaitedFile notice={awaited} />
              )}
            </ErrorBoundary>
          </div>
        </TellsIncident>
      </ShowsOpenRun>
      {hasCode && <CodeBesidePage />}
      <ConnectionPanel />
    </main>
  );
}

/** A user's own agents are shown beside their code, unless the editor has it or the link allows no edits. */
function useHasCodeBeside(): boolean {
  const hasCode = useRunState(({ code }) => code !== undefined);
  return useUi(
    ({ lens, editorOpen, playground, display: { frame, lock } }) =>
      hasCode &&
      lens === "team" &&
      !editorOpen &&
      playground === null &&
      frame === "page" &&
      !lock.includes("tools") &&
      !lock.includes("scenario"),
  );
}

function PageHost({ page, replacement }: OpenPageProps & { readonly page: PageId }) {
  const session = useSession();
  const assigns = useRunState((state) => state.assigns[page]);
  const selection = useUi((state) => state.selection);
  const params = useUi((state) => state.params[page]) ?? NO_PARAMS;
  const theme = useUi(themeOf);
  const playing = useRun((run) => run.playing) ?? false;
  const openingAtUs = useRun((run) => run.openingAtUs);
  const { code, failure } = usePage(page);
  const PageComponent = replacement ?? code;
  const onSelect = useCallback((target: string | null) => select(uiStore, target), []);
  const onParams = useCallback((next: Params) => setParams(uiStore, page, next), [page]);
  const act = useCallback((action: Parameters<typeof session.act>[0]) => void session.act(action), [session]);
  const isLetIn = useTurn(page, assigns !== undefined && PageComponent !== undefined);
  if (failure !== undefined) return <LoadFailure subject="This page" failure={failure} />;
  if (typeof openingAtUs === "number") return <ReplayProgress atUs={openingAtUs} />;
  if (assigns === undefined || PageComponent === undefined || !isLetIn)
    return <div className="page-waiting" />;
  return (
    <RunPace>
      <PageComponent
        assigns={assigns as AssignsByView[PageId]}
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

/** Whether the page may render. A ready page is enabled in a transition, so that React time-slices its render. */
function useTurn(page: PageId, isReady: boolean): boolean {
  const [drawn, setDrawn] = useState<PageId | null>(null);
  const isDrawn = drawn === page;
  useLayoutEffect(() => {
    if (!isReady) setDrawn(null);
    if (!isReady || isDrawn) return undefined;
    startTransition(() => setDrawn(page));
    return beginDrawing();
  }, [page, isReady, isDrawn]);
  return isDrawn;
}

/** On a phone the row scrolls. */
function reveal(tab: HTMLElement | null): void {
  tab?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

/** The tabs of the open page, where it has several. Each has its own address, so they are not an ARIA tab list. */
export function PageTabs(): ReactNode {
  const open = useUi((state) => state.lens);
  const page = useNavigation().find(({ pageIds }) => pageIds.includes(open));
  if (page === undefined || page.pageIds.length < 2 || PAGE_ENTRIES[open].isDialog) return null;
  return (
    <ul className="page-tabs" aria-label={`Views of ${page.title}`}>
      {page.pageIds.map((id) => (
        <li key={id}>
          <button
            ref={id === open ? reveal : undefined}
            type="button"
            className="bare-button"
            aria-current={id === open}
            aria-keyshortcuts={PAGE_ENTRIES[id].key}
            title={PAGE_ENTRIES[id].hint}
            onPointerEnter={() => prefetchPage(id)}
            onClick={() => setPage(uiStore, id)}
          >
            {PAGE_ENTRIES[id].title}
          </button>
        </li>
      ))}
    </ul>
  );
}

// Stands in for the page while a reload, a link or a journal replays its run from the start, and offers to start again.

const STARTED_AGAIN = "The run has started again, without its earlier actions.";

export function ReplayProgress({ atUs }: { readonly atUs: number }): ReactNode {
  const session = useSession();
  const percent = useRun((run) => run.seekPercent) ?? 0;
  return (
    <div className="empty-state replay-progress">
      <p className="empty-state-title" role="status">
        Replaying this run to {formatTime(atUs)}
      </p>
      <progress aria-label="Replay" value={percent} max={100} />
      {useUi(mayStartAgain) && <Button onPress={() => void startAgain(session)}>Start again</Button>}
    </div>
  );
}

/** A quiz asks about its run's actions, and a link may have locked the faults or the time. */
function mayStartAgain({ carried, display }: UiState): boolean {
  return !carried.ask && !display.lock.some((lock) => lock === "time" || lock === "faults");
}

/** Opens the run anew, without its actions. The link may be their only record, so a notice offers Undo while the new run is open. */
async function startAgain(session: Session): Promise<void> {
  const [link, runId] = [uiStore.getState().openedLink, runStore.getState().opened?.id];
  const hadActions = session.client.inputs().length > 0;
  await session.openRun({});
  if (!hadActions || link === undefined) return;
  addNotice(uiStore, "info", STARTED_AGAIN, {
    label: "Undo",
    press: () => void session.returnTo(link, runId),
  });
  const stop = runStore.subscribe((state, before) => {
    if (isSameRunAs(before, state)) return;
    stop();
    for (const { id, text } of uiStore.getState().notices)
      if (text === STARTED_AGAIN) dismissNotice(uiStore, id);
  });
}
