/**
 * Composition root: worker, client, stores, session, React, and the handle for the console and the browser tests.
 *
 * Invariant: this is the only module that knows all layers of the web app. Nothing imports it.
 */

import { Component, type ReactNode, startTransition } from "react";
import { createRoot } from "react-dom/client";
import { ensure } from "#beam/base/index.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { type Client, createClient } from "#worker/client.ts";
import { loadCode, prefetchCode, tryLoadCode } from "#worker/load-code.ts";
import { startSimWorker } from "#worker/start-worker.ts";
import { codeIn } from "#worker/user-code.ts";
import { setRendererLoader } from "../../parts/figure-export/renderer-loader.ts";
import { prefetchPage } from "../../parts/use-page.tsx";
import { afterPaint, afterPaintAndPause } from "../../state/after-paint.ts";
import { dismissNoticesWith } from "../../state/delay-notices.ts";
import { createDrawClock } from "../../state/draw-clock.ts";
import { whenDrawn } from "../../state/drawing.ts";
import { experimentStore } from "../../state/experiment-store.ts";
import { guardConsole } from "../../state/guard-console.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { applyFrame, applyStatus, type RunStore } from "../../state/run-store.ts";
import { followStorage } from "../../state/saved/storage-notices.ts";
import { afterScrub } from "../../state/scrubbing.ts";
import { createSession, type Session } from "../../state/session.ts";
import type { UiStore } from "../../state/ui-store.ts";
import { listenForDrops } from "../../tools/opening/file-drop.ts";
import { keepEditorWithRun } from "../../tools/opening/open-editor.ts";
import { Shell } from "../shell.tsx";
import { type AddressBar, createAddressBar } from "./address-bar.ts";
import { nextTask } from "./next-task.ts";
import { keepOffline } from "./offline.ts";
import { removePlaceholder, removePlaceholderWhenLive } from "./placeholder.ts";
import { followPreferences } from "./preferences.ts";
import { keepRuns, restoreAfterReload, saveOnLeaving, withRunIds } from "./reload.ts";
import { holdLink, isHoldingLink, recoverFromLoadFailures, update, updateForLink } from "./update.ts";

/**
 * Scripts and the browser's console reach the dashboard through `window.mabeam`. Its `session` acts as a user would, as in
 * `mabeam.session.setFeatures(["federated", "serving"])`, and `runStore.getState()` has what the page shows.
 *
 * While a run plays, the `run.hash` there is that of the last pause, unless Run details is open. `client.journal()` gives the
 * current one.
 *
 * @reference api window.mabeam
 */
interface PageHandle {
  readonly client: Client;
  readonly session: Session;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

declare global {
  interface Window {
    mabeam?: PageHandle;
  }
}

/** Precaching every file takes a slow phone a second, so it is delayed until after the first load. */
const OFFLINE_AFTER_MS = 10_000;

/** Starts the app in separate tasks, so that none blocks the main thread for long on a slow phone. */
export async function startPage(element: HTMLElement | null): Promise<void> {
  const root = ensure(element, "index.html must hold an element with the id root");
  await nextTask();
  const wasUpdated = recoverFromLoadFailures();
  if (import.meta.env.PROD) setTimeout(() => keepOffline(uiStore, update), OFFLINE_AFTER_MS);
  const resumed = restoreAfterReload();
  const bar = createAddressBar(window);
  const { client, session } = createRun(bar);
  keepRuns(session, runStore, uiStore);
  keepEditorWithRun();
  window.mabeam = { client, session, runStore, uiStore };
  followPreferences(uiStore);
  setRendererLoader(
    async () => (await loadCode(() => import("../../parts/figures/renderer.tsx"))).openRenderer,
  );
  if (!("clipboard" in navigator))
    void prefetchCode(async () => (await loadCode(() => import("./clipboard-fallback.ts"))).addClipboard());
  markFirstLiveEvent(runStore, () => {
    runStore.setState({ hasBeenLive: true });
    void describeScenarios();
  });
  removePlaceholderWhenLive(runStore);
  await nextTask();
  const opening = holdLink(() => session.begin(resumed?.isPlaying, resumed?.watchedUs));
  void listenForDrops(session, opening);
  if (wasUpdated)
    void opening.then(async () =>
      (await prefetchCode(() => import("./updated.ts")))?.announceUpdate(session),
    );
  saveOnLeaving(() => (isHoldingLink() ? undefined : session.resumePoint()));
  await nextTask();
  // Fetched while the worker starts. `begin` has set the page of the link.
  prefetchPage(uiStore.getState().lens);
  followStorage(uiStore);
  bar.onChange((isOwn) => void holdLink(() => (isOwn ? session.navigate() : session.openAddressBar())));
  document.addEventListener("visibilitychange", () => session.setHidden(document.hidden));
  await nextTask();
  await findFonts();
  await nextTask();
  const page = createRoot(root);
  await nextTask();
  // A transition renders in slices, which keeps the page responsive to input.
  startTransition(() =>
    page.render(
      <PageBoundary>
        <Shell session={session} />
      </PageBoundary>,
    ),
  );
}

/** The first load has only the scenarios' outlines, and scripts read their descriptions from `window.mabeam`. */
async function describeScenarios(): Promise<void> {
  const catalog = await prefetchCode(() => import("#catalog/summaries.ts"));
  if (catalog !== undefined) runStore.setState({ scenarios: catalog.SUMMARIES });
}

function createRun(bar: AddressBar): { readonly client: Client; readonly session: Session } {
  const clock = createDrawClock(() => performance.now());
  runStore.subscribe(({ assigns: { run } }, before) => {
    if (run !== undefined && run !== before.assigns.run) clock.observe(run);
  });
  const unguarded = createClient({
    startWorker: startSimWorker,
    async startSandbox(parameters) {
      const code = await tryLoadCode(() => import("#worker/sandbox/prepare.ts"));
      return code.ok ? code.value.takeSandbox(parameters) : code;
    },
    onOpen: ({ scenario, seed, parameters, id }) =>
      runStore.setState({
        code: codeIn(parameters),
        opened: { scenario, seed, id, with: parameters?.["with" satisfies keyof PlatformParameters] },
      }),
    afterPaint: (callback) => afterPaintAndPause(() => whenDrawn(callback)),
    onFrame: (frame) => applyFrame(runStore, frame),
    onHalt: (halt) => runStore.setState({ connection: { kind: "halted", halt } }),
    onStatus: (status) => applyStatus(runStore, status),
    onLateAnswer: (error) => dismissNoticesWith(uiStore, error),
  });
  const client = guardConsole({ client: afterScrub(withRunIds(unguarded), runStore), runStore, uiStore });
  const session = createSession({
    client,
    runStore,
    uiStore,
    drawTimeUs: clock.drawTimeUs,
    readHash: bar.read,
    writeHash: bar.write,
    readRunId: bar.readRunId,
    onLinkRefused: updateForLink,
  });
  experimentStore.setState({
    fetchActions: async () => (await loadCode(() => import("./experiments.ts"))).startExperiments(client),
  });
  return { client, session };
}

export const FIRST_LIVE_EVENT = "first-live-event";

/** The user-timing mark "first-live-event": the first painted frame in which the simulation has executed events. */
export function markFirstLiveEvent(runStore: RunStore, onLive: () => void): void {
  const stop = runStore.subscribe(({ assigns }) => {
    if (assigns.run === undefined || assigns.run.events === 0) return;
    stop();
    afterPaint(() => {
      performance.mark(FIRST_LIVE_EVENT);
      onLive();
    });
  });
}

// Makes the browser resolve the page's fonts one at a time. Otherwise it would look up every system font family at once,
// during the first layout.

const FONTS = [
  ["--font-data", 400],
  ["--font-data", 600],
  ["--font-ui", 600],
] as const;

async function findFonts(): Promise<void> {
  const digit = document.createElement("span");
  digit.textContent = "0";
  digit.style.cssText = "position: absolute; visibility: hidden";
  document.body.append(digit);
  for (const [token, weight] of FONTS) {
    await nextTask();
    digit.style.font = `${weight} 12px var(${token})`;
    digit.getBoundingClientRect();
  }
  digit.remove();
}

// The top-level error boundary. If the shell itself fails to render, it shows the error and a way to recover.

interface PageBoundaryState {
  readonly error: Error | null;
}

// A class because React offers error boundaries in no other form.
class PageBoundary extends Component<{ readonly children: ReactNode }, PageBoundaryState> {
  override state: PageBoundaryState = { error: null };

  static getDerivedStateFromError(error: unknown): PageBoundaryState {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  override componentDidCatch(): void {
    removePlaceholder();
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === null) return this.props.children;
    const report = `${error.stack ?? error.message}\n${location.href}\n${navigator.userAgent}`;
    return (
      <main role="alert" className="page-trouble">
        <h1>This page failed to render</h1>
        <p>{error.message}</p>
        <p>The URL contains the whole run, so reloading restores it.</p>
        <button type="button" className="button" onClick={() => location.reload()}>
          Reload
        </button>{" "}
        <button type="button" className="button" onClick={() => void navigator.clipboard.writeText(report)}>
          Copy report
        </button>
      </main>
    );
  }
}
