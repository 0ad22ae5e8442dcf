/** Opens the run that an address describes, with the views that are on the screen. */

import { fileNameOf, referencesIn } from "#beam/world/attachments.ts";
import { describeOtherVersion } from "#beam/world/engine.ts";
import { retiredSeededBugsNote } from "#beam/world/migration.ts";
import { loadKnownLabs } from "#catalog/course/labs.ts";
import { findCatalogId, hasOwnTeam } from "#catalog/folders.ts";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { isLoadFailure, naming, tryLoadCode } from "#worker/load-code.ts";
import type { MountRequest, Opened, OpenRequest, Reply } from "#worker/protocol.ts";
import { approveCode, isApproved } from "#worker/sandbox/approval.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { codeIn, isExampleProject, programsIn } from "#worker/user-code.ts";
import { untilState } from "./arrival.ts";
import { namesTourSlide } from "./carried.ts";
import type { RefuseLink } from "./followed-link.ts";
import { BEHIND_SCREEN } from "./lab-place.ts";
import { firstPageOf, firstPageOfRun, PAGE_ENTRIES, PAGE_IDS, pagesOf } from "./navigation/index.ts";
import { noticeLoadFailure } from "./retry.ts";
import { countOpenRequest, isSameRunAs, watchRun } from "./run-store.ts";
import { isRunSaved } from "./saved/tab.ts";
import type { SessionOptions } from "./session.ts";
import { LONG_RUN_US } from "./session-address.ts";
import { addNotice, setParams, showPlayground, type UiState, type UiStore } from "./ui-store.ts";
import type { Address } from "./url-state.ts";

export interface Opening {
  readonly isPlaying?: boolean | undefined;
  /** See `ResumePoint`. */
  readonly watchedUs?: number | undefined;
  /** Where the address comes from, if not from the page itself. The page shows only the progress of such a run's replay. */
  readonly source?: "link" | "journal" | undefined;
  /** Called if the run cannot open, or if the user postpones the decision on its code, but not if the user declines it. */
  readonly onRefused?: RefuseLink | undefined;
  /** Called once the run is open, also if that is after the user has supplied a file or approved its code. */
  readonly onOpened?: (() => void) | undefined;
}

/** Resolves to false, without a notice, if another run is asked for meanwhile. */
export async function openAddress(
  options: SessionOptions,
  address: Address,
  report: (reply: Reply<unknown>) => boolean,
  opening: Opening = {},
): Promise<boolean> {
  const { runStore, uiStore } = options;
  runStore.setState(({ runsAsked }) => ({ runsAsked: runsAsked + 1 }));
  const isCurrent = watchRun(runStore);
  const isSession = isSessionRun(address.parameters);
  if (isSession) showPlayground(uiStore, "opening");
  const before = uiStore.getState().playground;
  const isOpen = await openRun(options, address, report, opening);
  const isLatest = isCurrent() && uiStore.getState().playground === before;
  if (isLatest && !address.playground && (isOpen || before === "opening"))
    uiStore.setState({ playground: null });
  return isOpen;
}

async function openRun(
  options: SessionOptions,
  address: Address,
  report: (reply: Reply<unknown>) => boolean,
  opening: Opening = {},
): Promise<boolean> {
  const { isPlaying = address.atUs === null, source, onRefused, onOpened, watchedUs } = opening;
  const { client, runStore, uiStore } = options;
  uiStore.getState().codeOffer?.decide(false);
  const isCurrent = watchRun(runStore);
  const code = codeIn(address.parameters);
  const retry = (): Promise<boolean> => openAddress(options, address, report, opening);
  const isAccepted = (reply: Reply<unknown>): boolean => {
    if (!isCurrent()) return false;
    if (!reply.ok) onRefused?.();
    if (reply.ok || !isLoadFailure(reply.error)) return report(reply);
    noticeLoadFailure(uiStore, naming("This run", reply.error), retry);
    return false;
  };
  /** The page needs some run to show while this one cannot open. */
  const showAnother = async (): Promise<false> => {
    if (isCurrent() && runStore.getState().assigns.run === undefined)
      await openRun(options, findStandIn(address), report);
    return false;
  };
  if (code === undefined && isExampleProject(address.scenario)) {
    const examples = await tryLoadCode(() => import("#worker/diagnosis/examples.ts"));
    if (!examples.ok || !isCurrent()) return isAccepted(examples);
    const example = { ...address, ...examples.value.exampleRun(address.scenario) };
    return openRun(options, example, report, { ...opening, isPlaying });
  }
  if (referencesIn(address.parameters).some((reference) => storedBytes(reference) === undefined)) {
    const files = await tryLoadCode(() => import("./missing-files.ts"));
    if (!files.ok || !isCurrent()) return isAccepted(files);
    countOpenRequest(runStore);
    await files.value.loadSavedFiles(address);
    if (!isCurrent()) return false;
    const shown = runStore.getState().assigns.run;
    if (!files.value.obtainFiles(address, uiStore, retry, shown === undefined)) {
      onRefused?.();
      return showAnother();
    }
  }
  for (const reference of programsIn(address.parameters)) {
    if (isApproved(reference) || (reference !== code && (await approveIfKnown(reference)))) continue;
    await showAnother();
    const answer = isCurrent() ? await askToRun(uiStore, reference, address) : "declined";
    if (answer === "postponed") postponeRun(uiStore, reference, retry, onRefused);
    if (answer !== "approved") return false;
  }
  const { runId } = address;
  const isSaved = runId !== undefined && isRunSaved(runId);
  if (isSaved) countOpenRequest(runStore);
  const saved = isSaved ? await savedRunOf(runId, address, report) : undefined;
  if (!isCurrent()) return false;
  applyViewParams(options, address);
  const views = viewsToMount(address, uiStore.getState());
  countOpenRequest(runStore);
  uiStore.setState({ openedLink: source === "link" ? options.readHash() : undefined });
  const watched = watchedUs !== undefined && { seekUs: watchedUs, replayMaxUs: LONG_RUN_US };
  const reply = await client.open({ ...requestOf(address, isPlaying, source), ...watched, ...saved }, views);
  // A stand-in of the same scenario would fail to download too, and Try again would then open it instead of the link.
  const needsDownload = !reply.ok && isLoadFailure(reply.error) && code === undefined;
  if (!isAccepted(reply)) return isCustomised(address) && !needsDownload && showAnother();
  if (reply.ok) tellWhatMayDiffer(uiStore, address, reply.value);
  // A selected process or event may not exist yet at an earlier moment.
  showPage(options, reply.ok && reply.value.isEarlier ? { ...address, selection: null } : address);
  onOpened?.();
  return true;
}

/** The address without its files, code, seeded bugs and inputs, paused at its start. */
function findStandIn(address: Address): Address {
  const { parameters, defects: _bugs, runId: _saved, otherVersionOf: _, ...plain } = address;
  const scenario = isSessionRun(parameters) ? BEHIND_SCREEN.scenario : DEFAULT_SCENARIO.id;
  const builtIn = codeIn(parameters) !== undefined && {
    scenario,
    lens: firstPageOf(scenario),
    selection: null,
  };
  return { ...plain, ...builtIn, inputs: [], atUs: 0 };
}

function postponeRun(
  uiStore: UiStore,
  reference: string,
  retry: () => unknown,
  onRefused?: RefuseLink,
): void {
  onRefused?.("postponed");
  const text = `The run of ${fileNameOf(reference)} was not opened, because its code needs your approval.`;
  addNotice(uiStore, "info", text, { label: "Show the code", press: () => void retry() });
}

function showPage(options: SessionOptions, { lens, selection, parameters }: Address): void {
  const { uiStore } = options;
  const { course } = uiStore.getState();
  const code = codeIn(parameters);
  uiStore.setState((now) => ({ lens, selection, params: withoutQuestion(now.params, selection) }));
  // A change of the page closes the course, but a reader who has opened it during the wait stays there.
  if (course !== null) uiStore.setState({ course });
  else if (code !== undefined) void followTeam(options, code);
}

/** A journal of another version has a hash, which `compareHash` compares before it says anything. */
function tellWhatMayDiffer(uiStore: UiStore, address: Address, { note }: Opened): void {
  const { otherVersionOf, defects } = address;
  const notes = [
    otherVersionOf === "link" ? describeOtherVersion(address) : undefined,
    otherVersionOf === undefined ? note : undefined,
    retiredSeededBugsNote(defects),
  ].filter((text) => text !== undefined);
  if (notes.length > 0) addNotice(uiStore, "info", notes.join(" "));
}

/** Only a run's first frame tells whether its code has agents of its own. Their page shows that code, so the editor closes. */
async function followTeam({ runStore, uiStore }: SessionOptions, code: string): Promise<void> {
  const before = runStore.getState();
  const state = await untilState(
    runStore,
    (now) => !isSameRunAs(before, now) || codeIn(now.assigns.run?.parameters) === code,
  ).catch(() => undefined);
  const run = state && isSameRunAs(before, state) ? state.assigns.run : undefined;
  const { lens, codeOffer } = uiStore.getState();
  if (run === undefined || !(hasOwnTeam(run) || lens === "team")) return;
  if (!pagesOf(run).includes(lens)) uiStore.setState({ lens: firstPageOfRun(run) });
  if (uiStore.getState().lens === "team" && codeOffer === null) uiStore.setState({ editorOpen: false });
}

/** Whether the address adds anything to its scenario, which may then still open without it. */
function isCustomised({ parameters, defects, inputs }: Address): boolean {
  return parameters !== undefined || defects !== undefined || inputs.length > 0;
}

function viewsToMount({ lens, selection }: Address, { level, params }: UiState): readonly MountRequest[] {
  return [
    { view: "run", params: { level } },
    { view: lens, params: withoutQuestion(params, selection)[lens] ?? {} },
    { view: "timeline", params: {} },
    ...(selection === null ? [] : [{ view: "inspector", params: { target: selection, level } } as const]),
  ];
}

/** What a page keeps in links, such as a zoom, ends with a link to that page that lacks it, and with the scenario. */
export function applyViewParams(
  { runStore, uiStore }: SessionOptions,
  { scenario, lens, viewParams, carried }: Address,
): void {
  const isOtherScenario = scenario !== runStore.getState().assigns.run?.scenario;
  // An open Roadmap page may already have turned the link's slide into its step.
  if (!namesTourSlide(carried)) resetLinkedParams(uiStore, isOtherScenario ? PAGE_IDS : [lens]);
  if (viewParams !== undefined) setParams(uiStore, lens, viewParams);
}

export function resetLinkedParams(uiStore: UiStore, pages: readonly Address["lens"][] = PAGE_IDS): void {
  for (const id of pages)
    if (PAGE_ENTRIES[id].linkedParams && uiStore.getState().params[id]) setParams(uiStore, id, {});
}

function requestOf(address: Address, playing: boolean, source: Opening["source"]): OpenRequest {
  const speed =
    address.speed ?? SCENARIO_OUTLINES.find((entry) => entry.id === findCatalogId(address))?.defaultSpeed;
  return {
    scenario: address.scenario,
    seed: address.seed,
    inputs: address.inputs,
    ...(address.parameters && { parameters: address.parameters }),
    ...(address.defects && { defects: address.defects }),
    seekUs: address.atUs ?? 0,
    ...(source && { showsOnlyProgress: true }),
    playing,
    ...(speed === undefined ? {} : { speed }),
    ...(address.untilUs === null ? {} : { untilUs: address.untilUs }),
  };
}

/** Closes Why? unless the address asks about the same event: in another run, its id means another event. */
function withoutQuestion(params: UiState["params"], selection: string | null): UiState["params"] {
  const asked = params.events?.["select"] ?? null;
  if (asked === null || asked === selection) return params;
  return { ...params, events: { ...params.events, select: null, unfold: [] } };
}

/** What the saved run adds to the request that its address makes. */
async function savedRunOf(
  runId: string,
  address: Address,
  report: (reply: Reply<unknown>) => boolean,
): Promise<Partial<OpenRequest> | undefined> {
  const code = await tryLoadCode(() => import("./saved/saved-runs.ts"));
  if (code.ok) return code.value.restoreRun(runId, address);
  report({
    ok: false,
    error: `The run's branches were not restored; they are under Saved work. ${code.error}`,
  });
  return undefined;
}

/** A built-in lab, or one in the user's list, needs no approval. */
async function approveIfKnown(lab: string): Promise<boolean> {
  const known = await tryLoadCode(loadKnownLabs);
  if (known.ok && (await known.value.isKnownLab(lab))) approveCode(lab);
  return isApproved(lab);
}

/** Shows the code in the editor or the Playground, and waits for the user's decision. */
function askToRun(
  uiStore: UiStore,
  reference: string,
  { inputs, parameters }: Address,
): Promise<"approved" | "declined" | "postponed"> {
  const nodes = Number(parameters?.["nodes" satisfies keyof PlatformParameters]) || undefined;
  return new Promise((resolve) => {
    const decide = (isWanted: boolean): void => {
      if (isWanted) approveCode(reference);
      uiStore.setState({ codeOffer: null });
      resolve(isWanted ? "approved" : "declined");
    };
    const postpone = (): void => {
      uiStore.setState({ codeOffer: null });
      resolve("postponed");
    };
    uiStore.setState({
      editorOpen: !isSessionRun({ code: reference }),
      codeOffer: { reference, inputs, nodes, decide, postpone },
    });
  });
}
