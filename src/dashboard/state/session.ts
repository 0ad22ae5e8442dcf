/**
 * The commands on a run: open, act, play, share, import, reopen. Connects the client to the stores and keeps the
 * worker's views in step with the screen.
 *
 * Invariants
 * - Exactly the views on the screen are mounted: run, timeline, the open page, and from the first selection on
 *   the inspector (also while its panel is closed, because the keys K, P, X and C trigger its actions).
 * - Every refusal of the worker becomes a notice in plain words; nothing fails silently. Opening a run dismisses those
 *   of the run before.
 * - The address bar is written when page, selection, pause, step or intervention change, never per frame.
 */

import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { InspectorAction } from "#worker/assigns/views.ts";
import type { Client } from "#worker/client.ts";
import { loadCode } from "#worker/load-code.ts";
import type { Action, ExportFile, InputRecord, Reply, Transport } from "#worker/protocol.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { codeIn, isLabRun } from "#worker/user-code.ts";
import { NOTHING_CARRIED, namesTourSlide } from "./carried.ts";
import { compareHash } from "./compare-hash.ts";
import { WHOLE_PAGE } from "./display.ts";
import { followViews } from "./follow-views.ts";
import type { RefuseLink } from "./followed-link.ts";
import { withoutLesson } from "./migrations/lesson-link.ts";
import { firstPageOf, type PageId, pagesOf } from "./navigation/index.ts";
import { applyViewParams, type Opening, openAddress, resetLinkedParams } from "./open-address.ts";
import { createPressMarker } from "./press-marker.ts";
import {
  countOpenRequest,
  dropAllViews,
  isSameRunAs,
  liveAssigns,
  type RunState,
  type RunStore,
  watchRun,
} from "./run-store.ts";
import { isRunSaved } from "./saved/tab.ts";
import {
  CATALOG_IDS,
  currentAddress,
  followAddress,
  isCovered,
  isSameRun,
  linkToNow,
  type ResumePoint,
  readAddress,
  withoutDefaults,
} from "./session-address.ts";
import { withLocks } from "./session-locks.ts";
import {
  addNotice,
  addRunProblem,
  dismissNotice,
  dismissRunProblems,
  type UiState,
  type UiStore,
} from "./ui-store.ts";
import type { Address, ParsedAddress } from "./url-state.ts";
import { prepareWayBack } from "./way-back.ts";

export interface SessionOptions {
  readonly client: Client;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
  readonly drawTimeUs: () => number;
  /** The fragment of the page's address, and how to write it; a navigation makes an entry in the browser's history. */
  readonly readHash: () => string;
  readonly writeHash: (hash: string, isNavigation: boolean, runId?: string) => void;
  /** The id that the current entry of the history was written with. */
  readonly readRunId?: () => string | undefined;
  /** Called when a part of a link cannot be used. `isKept` tells whether the address bar still holds that link. */
  readonly onLinkRefused?: (isKept: () => boolean) => void;
}

/** `parameters` replaces all that were set. */
type RunChange = Partial<Pick<Address, "scenario" | "seed" | "parameters">>;

export interface Session {
  /** Starts the worker and opens the run of the address bar. `isPlaying`: it plays on from the address's moment. See `ResumePoint`. */
  begin(isPlaying?: boolean, watchedUs?: number): Promise<void>;
  /** Opens what the address bar describes; also called when a person edits it or pastes a link. */
  openAddressBar(): Promise<void>;
  /** Handles Back and Forward. Within the same run, only page and selection change. */
  navigate(): Promise<void>;
  /** Opens a run from a link's fields at its time, then plays or pauses. Display and carried parameters are kept. */
  openLink(address: Omit<Address, "display" | "carried">, isPlaying: boolean): Promise<boolean>;
  /** Opens an earlier run by its link, with its branches if they have been saved. */
  returnTo(hash: string, runId: string | undefined): Promise<void>;
  /** Opens another scenario, seed or set of parameters from its start. A scenario that is named opens on its first page. */
  openRun(run: RunChange): Promise<void>;
  /** Starts the run again with these features besides the scenario's own, and perhaps another seed or other parameters. */
  setFeatures(features: readonly string[], change?: Omit<RunChange, "scenario">): Promise<void>;
  /** `forUs` ends a lasting fault after that duration. Resolves to false if refused (a notice says why). */
  act(action: Action, forUs?: number): Promise<boolean>;
  /** Replaces the scheduled future interventions. */
  plan(coming: readonly InputRecord[]): Promise<boolean>;
  /** Presses a button of the inspector; its action was made by the worker and is only handed back. */
  actFromInspector(entry: InspectorAction): Promise<boolean>;
  transport(command: Transport): Promise<void>;
  /** Advances to a time on the app's own behalf, by playing or at once. A link's locks do not apply. */
  goOn(us: number, isAtOnce: boolean): Promise<void>;
  /** The URL hash that links to the current moment. */
  linkHash(): string;
  /** Like `linkHash`, but it leads to the run also while the labs, the course or the Playground cover it. */
  runHash(): string;
  resumePoint(): ResumePoint | undefined;
  /** The run as a file of a format of the catalogue; null when the worker refused (a notice says why). */
  exportRun(format: string, includesPrivate?: boolean): Promise<ExportFile | null>;
  importJournal(text: string): Promise<void>;
  /** Replaces the worker and replays to just before `untilUs`, or to the last known time. */
  reopen(untilUs?: number): Promise<void>;
  /** Call when the tab is hidden or shown. The run pauses while it is hidden. */
  setHidden(hidden: boolean): void;
  drawTimeUs(): number;
  /** For the console and the editor's output, which mount their own views. */
  readonly console: Pick<Client, "mount" | "unmount" | "completeEntry" | "stepToAnswer">;
  /** For callers that handle refusals themselves, such as a live class, which tells the student whose input it was. */
  readonly client: Pick<
    Client,
    "act" | "plan" | "inputs" | "settings" | "journal" | "mount" | "unmount" | "transport" | "repeatInputs"
  >;
  end(): void;
}

export function createSession(options: SessionOptions): Session {
  const { client, runStore, uiStore } = options;
  const openers = openersOf(options, (...run) => session.returnTo(...run));
  const { report, show, openRunOfBar } = openers;
  const stopViews = followViews(client, runStore, uiStore);
  const follower = followAddress(options);

  const markAction = createPressMarker();
  const act: Session["act"] = (...args) => afterSeek(options, async () => report(await client.act(...args)));
  const session: Session = {
    begin: (...resumed) => follower.begin((refuse) => begin(options, openers, refuse, resumed)),
    openAddressBar: () =>
      follower.catchUp((refuse) => {
        uiStore.setState(standing(readBar(options).address));
        return openRunOfBar(refuse);
      }),
    async navigate() {
      const { address, problems } = readBar(options);
      // While another run is being opened, the one on screen is stale and cannot be compared with the URL.
      if (follower.isCatchingUp() || problems.length > 0 || isCovered(address) || !isOpen(address, options))
        return session.openAddressBar();
      const { lens, selection, carried } = address;
      applyViewParams(options, address);
      const uncovered =
        uiStore.getState().course === null ? { labs: null, playground: null } : standing(address);
      await follower.catchUp(async () =>
        uiStore.setState({ lens, selection, ...(namesTourSlide(carried) && { carried }), ...uncovered }),
      );
    },
    openLink: (address, isPlaying) => show(address, { isPlaying }),
    returnTo: (hash, runId) => returnTo(options, session, hash, runId),
    async openRun(run) {
      follower.writeFirst();
      const fresh = addressOfFreshRun(currentAddress(options), run);
      if (run.scenario === undefined) return void (await show(fresh));
      const opening = show({ ...fresh, lens: firstPageOf(run.scenario) });
      uiStore.setState({ isFresh: true });
      await opening;
    },
    async setFeatures(features, change) {
      const isCurrent = watchRun(runStore);
      const { setFeatures } = await loadCode(() => import("./set-features.ts"));
      if (isCurrent()) await setFeatures(options, { features, ...change }, { open: show, report });
    },
    act: (action, forUs) => act(markAction(action), forUs),
    plan: async (coming) => report(await client.plan(coming)),
    actFromInspector: (entry) => session.act(entry.action as unknown as Action),
    transport: async (command) => void report(await client.transport(command)),
    async goOn(us, isAtOnce) {
      report(await client.transport({ kind: isAtOnce ? "seek" : "run_until", us }));
    },
    linkHash: () => linkToNow(options),
    runHash: () =>
      linkToNow(options, { ...options.uiStore.getState(), labs: null, course: null, playground: null }),
    resumePoint: follower.resumePoint,
    exportRun: (...request) => exportAfterSeek(options, request, report),
    importJournal: (text) => importJournal(options, text, show),
    reopen: (untilUs) => reopen(options, session, untilUs),
    setHidden: waitWhileHidden(options),
    drawTimeUs: options.drawTimeUs,
    console: client,
    client,
    end() {
      stopViews();
      follower.stop();
      client.close();
    },
  };
  return withLocks(session, uiStore);
}

function openersOf(options: SessionOptions, goBack: Session["returnTo"]) {
  const { runStore, uiStore } = options;
  const { report, tellAboutLink } = reportersOf(uiStore);
  const open = (address: Address, opening?: Opening): Promise<boolean> => {
    dismissRunProblems(uiStore);
    return openAddress(options, address, report, opening);
  };
  // Only a link to the course or the Playground opens a run behind it.
  const show: typeof open = async ({ playground: _left, ...address }, opening) => {
    const offerWayBack = prepareWayBack(options, address, goBack);
    uiStore.setState({ course: null, isFresh: false });
    const isOpen = await open(address, opening);
    if (isOpen) offerWayBack?.();
    return isOpen;
  };
  const openRunOfBar = async (refuse: RefuseLink): Promise<void> => {
    const link = readBar(options);
    // The labs and the course cover the run that is open, and do not replace it.
    const isKept = isCovered(link.address) && runStore.getState().assigns.run;
    // The last run's zoom could hide the incident of this one.
    if (!isKept) resetLinkedParams(uiStore);
    const opening = isKept
      ? undefined
      : open({ ...link.address, runId: options.readRunId?.() }, { source: "link", onRefused: refuse });
    tellAboutLink(link, refuse);
    await opening;
  };
  return { report, tellAboutLink, open, show, openRunOfBar };
}

function returnTo(options: SessionOptions, session: Session, hash: string, runId?: string): Promise<void> {
  options.writeHash(withoutLesson(hash), true, runId);
  return session.openAddressBar();
}

async function reopen(
  { client, runStore }: SessionOptions,
  session: Session,
  untilUs?: number,
): Promise<void> {
  countOpenRequest(runStore);
  dropAllViews(runStore);
  runStore.setState({ connection: { kind: "connecting" } });
  const reply = await client.reopen(untilUs);
  if (!reply.ok) await session.begin();
}

function reportersOf(uiStore: UiStore) {
  const report = (reply: Reply<unknown>): boolean => {
    if (!reply.ok) addRunProblem(uiStore, reply.error);
    return reply.ok;
  };
  const tellAboutLink = ({ problems }: ParsedAddress, refuse: RefuseLink): void => {
    if (problems.length > 0) refuse();
    for (const problem of problems) addRunProblem(uiStore, problem);
  };
  return { report, tellAboutLink };
}

function isOpen(address: Address, options: SessionOptions): boolean {
  const { opened } = options.runStore.getState();
  const runId = options.readRunId?.();
  // A saved run is another one, even with the same scenario, seed and parameters.
  if (runId !== undefined && runId !== opened?.id && isRunSaved(runId)) return false;
  const open = { ...currentAddress(options), ...opened };
  return isSameRun(withoutDefaults(address, options), withoutDefaults(open, options));
}

/** A seek passes through moments that the user has not asked for, and that end in the middle of an instant. */
async function exportAfterSeek(
  options: SessionOptions,
  request: Parameters<Client["exportRun"]>,
  report: (reply: Reply<unknown>) => boolean,
): Promise<ExportFile | null> {
  if (!(await afterSeek(options, async () => true))) return null;
  const reply = await options.client.exportRun(...request);
  return report(reply) && reply.ok ? reply.value : null;
}

/** What the address bar says. */
function readBar(options: SessionOptions): ParsedAddress {
  const { scenarios } = options.runStore.getState();
  return readAddress(
    options,
    scenarios.map(({ id }) => id),
  );
}

async function begin(
  options: SessionOptions,
  { open, openRunOfBar, tellAboutLink }: ReturnType<typeof openersOf>,
  refuse: RefuseLink,
  [isPlaying, watchedUs]: Parameters<Session["begin"]>,
): Promise<void> {
  const { client, runStore, uiStore } = options;
  // Apply the link's UI settings before the first frame, so that nothing is rendered only to be replaced.
  const { address, problems } = readAddress(options, CATALOG_IDS);
  uiStore.setState({ lens: address.lens, ...standing(address) });
  const starting = client.start();
  // A scenario of the catalog is opened without waiting for the handshake.
  const opening =
    problems.length === 0
      ? open(
          { ...address, runId: options.readRunId?.() },
          { source: "link", isPlaying, watchedUs, onRefused: refuse },
        )
      : undefined;
  const hello = await starting;
  if (!hello.ok) return;
  runStore.setState({ scenarios: SCENARIO_OUTLINES });
  if (opening === undefined) return openRunOfBar(refuse);
  tellAboutLink(readAddress(options, CATALOG_IDS), refuse);
  await opening;
}

/** Opens the run of a journal at its end, and says when that is not what was recorded. */
async function importJournal(
  options: SessionOptions,
  text: string,
  open: ReturnType<typeof openersOf>["show"],
): Promise<void> {
  const { uiStore } = options;
  const isCurrent = watchRun(options.runStore);
  const { pageOfProject, parseJournal } = await loadCode(() => import("./journal-file.ts"));
  if (!isCurrent()) return;
  const parsed = parseJournal(text);
  if (!parsed.ok) return addNotice(uiStore, "problem", parsed.error);
  uiStore.setState({ labs: null });
  const { untilUs, events, hash, otherEngine, ...run } = parsed.value;
  const { parameters: _replaced, defects: _planted, ...now } = currentAddress(options);
  const address = { ...now, ...run, selection: null, atUs: untilUs, untilUs: null };
  const lens = pageOfProject(run) ?? pageThatApplies(address);
  const origin = otherEngine !== undefined && ({ otherVersionOf: "journal" } as const);
  await open(
    { ...address, lens, ...origin },
    { source: "journal", onOpened: () => compareHash(options, parsed.value) },
  );
}

/** The address of another scenario or seed, from the start. A scenario that is named gets its preset, even if it is open already. */
function addressOfFreshRun({ parameters, defects, viewParams, ...now }: Address, run: RunChange): Address {
  const preset = SCENARIO_OUTLINES.find(({ id }) => id === run.scenario)?.preset;
  const isSame = run.scenario === undefined;
  const kept = isSame
    ? { ...(parameters && { parameters }), ...(defects && { defects }) }
    : preset && { parameters: preset };
  const selection = isSame ? now.selection : null;
  // A scenario that is named opens on its first page.
  const shown = isSame && viewParams && { viewParams };
  return { ...now, ...kept, ...shown, ...run, selection, atUs: null, untilUs: null, speed: null, inputs: [] };
}

/**
 * The UI state that is independent of the run. It is applied at once, because a run takes a while to open and an
 * answer given meanwhile must not be overwritten.
 */
function standing(
  address: Address,
): Pick<UiState, "display" | "labs" | "course" | "playground" | "carried" | "isFresh"> {
  const {
    display = WHOLE_PAGE,
    labs = null,
    course = null,
    playground = null,
    carried = NOTHING_CARRIED,
  } = address;
  return { display, labs, course, playground, carried, isFresh: !address.atUs };
}

/** The features of a user's code are not known before it has run, so its page stays. */
function pageThatApplies({ scenario, parameters, lens }: Address): PageId {
  if (isLabRun(parameters)) return "lab";
  if (isSessionRun(parameters)) return "supervision";
  const added = String(parameters?.["with" satisfies keyof PlatformParameters] ?? "").match(/[\w-]+/g);
  const pages = pagesOf({ scenario, features: added?.map((id) => ({ id })) });
  return pages.includes(lens) || codeIn(parameters) !== undefined ? lens : firstPageOf(scenario);
}

/** Pauses a playing run while the page is hidden, and only such a run plays on afterwards. */
function waitWhileHidden({ client, runStore, uiStore }: SessionOptions): (hidden: boolean) => void {
  let isWaiting = false;
  return (hidden) => {
    // An embed's player does this itself.
    if (uiStore.getState().display.frame === "embed") return;
    if (hidden && runStore.getState().assigns.run?.playing === true) {
      isWaiting = true;
      void client.transport({ kind: "pause" });
    } else if (!hidden && isWaiting) {
      isWaiting = false;
      void client.transport({ kind: "play" });
      addNotice(uiStore, "info", "The run was paused while this tab was hidden.");
    }
  };
}

// Holds back an action during a seek, because the worker refuses inputs until it has arrived.

const isSeeking = ({ assigns, connection }: RunState): boolean =>
  connection.kind === "live" && assigns.run?.seekPercent != null;

const WAITING = "Your action will be applied where the replay stops.";

/** Each function ends the wait of one action. They all share one notice. */
const waiting = new Set<(isWanted: boolean) => void>();

function cancelAll(): void {
  for (const end of waiting) end(false);
}

/** Calls `act` at once, or when the seek has ended. Resolves to false, without the call, if the user cancels or opens a run first. */
export function afterSeek(
  { runStore, uiStore }: { readonly runStore: RunStore; readonly uiStore: UiStore },
  act: () => Promise<boolean>,
): Promise<boolean> {
  const before = runStore.getState();
  // Unless the worker is in a long seek, the client's own wait for the end of a scrub needs no notice.
  if (!isSeeking({ ...before, assigns: liveAssigns(before) })) return act();
  void before.scrub?.settle();
  return new Promise((resolve) => {
    const end = (isWanted: boolean): void => {
      stop();
      waiting.delete(end);
      for (const { id, text } of uiStore.getState().notices) if (text === WAITING) dismissNotice(uiStore, id);
      resolve(isWanted && act());
    };
    const stop = runStore.subscribe((state) => {
      const isSameRun = isSameRunAs(before, state);
      if (!isSameRun || !isSeeking(state)) end(isSameRun);
    });
    waiting.add(end);
    addNotice(uiStore, "info", WAITING, { label: "Cancel", press: cancelAll });
  });
}
