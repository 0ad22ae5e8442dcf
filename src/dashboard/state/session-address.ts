/**
 * Keeps the URL in sync with the session.
 *
 * Invariants
 * - It is written when page, selection, pause, step, branch or intervention change, never per frame.
 * - It never holds an intermediate time of a seek.
 * - Only a change of page, scenario, seed or parameter adds an entry to the browser's history.
 * - It never mixes two runs: between the opening of a run and its first frame, it is not written.
 * - It leaves out parameters that have their default value.
 * - Following the URL (Back, Forward, a pasted link) adds no entry, and the URL is not written meanwhile.
 * - A refused link is never overwritten: the next address gets an entry of its own.
 */

import { fileNameOf } from "#beam/world/attachments.ts";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { codeIn, programsIn } from "#worker/user-code.ts";
import { NOTHING_CARRIED } from "./carried.ts";
import { WHOLE_PAGE } from "./display.ts";
import { type LinkOpener, trackFollowedLink } from "./followed-link.ts";
import { INPUTS_MAX, TOO_MANY_INPUTS } from "./input-codec.ts";
import { withEndCheck } from "./link-fields.ts";
import { firstPageOf, PAGE_ENTRIES } from "./navigation/index.ts";
import type { RunState } from "./run-store.ts";
import { exactNowUs } from "./scrubbing.ts";
import type { SessionOptions } from "./session.ts";
import { addNotice, type UiState } from "./ui-store.ts";
import { type Address, type ParsedAddress, parseAddress, writeAddress } from "./url-state.ts";

export const CATALOG_IDS: readonly string[] = SCENARIO_OUTLINES.map(({ id }) => id);
/** What a link with fields but no scenario (`#/?seed=7`) means. Such links are out there, so it never changes. */
const IMPLIED_SCENARIO = "learning-cluster";
export const DEFAULT_SEED = 42;
/** Safari refuses more than a hundred address changes in thirty seconds. */
const ADDRESS_DELAY_MS = 250;
/** Replaying this much of the landing run takes several seconds. */
export const LONG_RUN_US = 30_000_000;
const NOT_IN_ADDRESS = `${TOO_MANY_INPUTS} The URL no longer tracks this run; download the journal to keep it.`;

/** The run that the page opens without a link. */
export const LANDING_RUN = {
  scenario: DEFAULT_SCENARIO.id,
  seed: DEFAULT_SEED,
  parameters: DEFAULT_SCENARIO.preset ?? {},
};

export function defaultAddress(scenarios: readonly string[]): Address {
  return {
    scenario: scenarios[0] ?? DEFAULT_SCENARIO.id,
    seed: DEFAULT_SEED,
    lens: "stage",
    selection: null,
    atUs: null,
    untilUs: null,
    speed: null,
    inputs: [],
  };
}

/** Where a reload should continue. */
export interface ResumePoint {
  readonly hash: string;
  readonly isPlaying: boolean;
  readonly runId?: string | undefined;
  /** The moment of a run that was only watched. The hash lacks it, because it is not worth a long replay. */
  readonly watchedUs?: number | undefined;
}

export interface AddressFollower {
  /** Undefined while the page is on its way to another run or moment, or the run has stopped. */
  readonly resumePoint: () => ResumePoint | undefined;
  /** Opens the link that the page was loaded with. */
  readonly begin: (open: LinkOpener) => Promise<void>;
  /** Runs `go`, which brings the app to the state in the URL. The URL is not written meanwhile. */
  readonly catchUp: (go: LinkOpener) => Promise<void>;
  readonly isCatchingUp: () => boolean;
  /** Writes the first address without its delay. A run that is left before that would get no entry for Back. */
  readonly writeFirst: () => void;
  readonly stop: () => void;
}

const PLACES = ["lens", "labs", "course", "playground"] as const;
const IN_ADDRESS = [...PLACES, "selection", "carried", "display"] as const;

/** A reload does not start the demo again, so the address of its run opens the whole dashboard, at normal speed. */
function withoutDemoFrame(address: Address, { demoOpen, display }: UiState): Address {
  return demoOpen ? { ...address, speed: 1, display: { ...display, frame: "page" } } : address;
}

/** Writes the URL shortly after any state that it holds has changed. */
export function followAddress(options: SessionOptions): AddressFollower {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let written: Address | undefined;
  let catchingUp = 0;
  let hasUnwrittenParams = false;
  const link = trackFollowedLink(options);
  const lacksEntry = (): boolean => written === undefined && !link.isRefused();
  const isSettled = (): boolean =>
    catchingUp === 0 &&
    !link.isKept() &&
    showsOpenedRun(options.runStore.getState()) &&
    !keepsItsLink(options.uiStore.getState());
  const write = (ui?: UiState): void => {
    const { assigns, opened } = options.runStore.getState();
    if (!isSettled()) return;
    const address = withoutDemoFrame(currentAddress(options, ui), options.uiStore.getState());
    if (assigns.run?.seekPercent !== null) {
      // The link that is being sought stays as the entry of the page that is left.
      if (ui !== undefined) written = address;
      schedule();
      return;
    }
    if (address.inputs.length > INPUTS_MAX) {
      addNotice(options.uiStore, "info", NOT_IN_ADDRESS);
      return;
    }
    const isNavigation = link.isRefused() || (written !== undefined && isElsewhere(address, written));
    link.forgetIfLeft();
    hasUnwrittenParams = false;
    written = address;
    const hash = writeAddress(withoutDefaults(address, options));
    options.writeHash(hash, isNavigation, opened?.id);
  };
  const schedule = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => write(), ADDRESS_DELAY_MS);
  };
  const stopUi = options.uiStore.subscribe((state, before) => {
    if (state.linkRefusals !== before.linkRefusals) link.refuse();
    // A page that is left before its address is written would get no entry for Back, or one without its newest parameters.
    if (isSamePlace(state, before)) hasUnwrittenParams ||= paramsChanged(state, before);
    else if (lacksEntry() || hasUnwrittenParams) write(before);
    if (uiChanged(state, before)) schedule();
  });
  const stopRun = options.runStore.subscribe((state, before) => {
    if (runChanged(state, before)) schedule();
  });
  return {
    resumePoint: () =>
      isSettled() && !isCovered(options.uiStore.getState()) ? resumePointOf(options) : undefined,
    begin: link.follow,
    async catchUp(go) {
      catchingUp++;
      try {
        await link.follow(go);
      } finally {
        catchingUp--;
        written = { ...currentAddress(options), ...options.runStore.getState().opened };
        schedule();
      }
    },
    isCatchingUp: () => catchingUp > 0,
    writeFirst: () => void (lacksEntry() && write()),
    stop() {
      clearTimeout(timer);
      stopUi();
      stopRun();
    },
  };
}

/** The labs, the course and a Playground without a run have links that say nothing of the run behind them. */
export function isCovered({
  labs,
  course,
  playground,
}: Pick<Address, "labs" | "course" | "playground"> | UiState): boolean {
  return Boolean(labs ?? course ?? playground);
}

function linkedParamsOf({ lens, params }: UiState): readonly (readonly [name: string, value: string])[] {
  return (PAGE_ENTRIES[lens].linkedParams ?? [])
    .map((name) => [name, String(params[lens]?.[name] ?? "")] as const)
    .filter(([, value]) => value !== "");
}

const offerOf = ({ codeOffer, lineOffer }: UiState): object | null => codeOffer ?? lineOffer;

/** A link's code may be waiting for approval. An embed resets and reloads to its link, and its history is the host's. */
function keepsItsLink(state: UiState): boolean {
  return offerOf(state) !== null || state.playground === "opening" || state.display.frame === "embed";
}

/** Features count, because they change the defaults of other parameters. */
function showsOpenedRun({ assigns: { run }, opened }: RunState): boolean {
  if (run === undefined || opened === undefined) return run !== undefined;
  const hasFeatures =
    (run.parameters["with" satisfies keyof PlatformParameters] ?? "") === (opened.with ?? "");
  return run.scenario === opened.scenario && run.seed === opened.seed && hasFeatures;
}

function resumePointOf(options: SessionOptions): ResumePoint | undefined {
  const { assigns, connection, opened } = options.runStore.getState();
  const isLinkable = connection.kind === "live" && options.client.inputs().length <= INPUTS_MAX;
  if (!isLinkable || assigns.run?.seekPercent !== null) return undefined;
  const address = withoutDefaults(
    withoutDemoFrame(currentAddress(options), options.uiStore.getState()),
    options,
  );
  if (assigns.run.nowUs >= LONG_RUN_US && isUntouchedLanding(address, options))
    return { hash: writeAddress(address), isPlaying: true, watchedUs: assigns.run.nowUs };
  return { hash: linkToNow(options), isPlaying: assigns.run.playing, runId: opened?.id };
}

/** Whether the landing run is just playing, with nothing that a new start would lose. Looking at its pages does not count. */
function isUntouchedLanding(address: Address, options: SessionOptions): boolean {
  const { inputs, atUs, defects = [], carried = NOTHING_CARRIED } = address;
  const identity = ({ scenario, seed, parameters = {} }: Address): string =>
    JSON.stringify([scenario, seed, Object.entries(parameters).sort()]);
  return (
    identity(address) === identity(withoutDefaults({ ...address, ...LANDING_RUN }, options)) &&
    atUs === null &&
    [inputs, defects, Object.keys(carried)].every(({ length }) => length === 0) &&
    !options.uiStore.getState().isClassLive &&
    (options.runStore.getState().assigns.timeline?.branchOrder.length ?? 1) === 1
  );
}

/** A journal lists every parameter. The defaults are known only for the scenario on the screen. */
export function withoutDefaults(address: Address, { runStore }: SessionOptions): Address {
  const { run } = runStore.getState().assigns;
  if (run?.scenario !== address.scenario || !showsOpenedRun(runStore.getState())) return address;
  const { parameters = {}, ...rest } = address;
  // The specs come from the code and its lab, so a link cannot open without those files.
  const programs: readonly unknown[] = programsIn(parameters);
  const defaults = defaultsOf(run.parameterSpecs);
  const changed = Object.entries(parameters).filter(
    ([name, value]) => programs.includes(value) || value !== defaults[name],
  );
  return changed.length === 0 ? rest : { ...rest, parameters: Object.fromEntries(changed) };
}

/** Whether the change is a navigation, which Back should undo. Time and interventions have their own controls. */
function isElsewhere(one: Address, other: Address): boolean {
  // Back to a talk's link would lead forward again.
  if (other.course?.talk) return false;
  if (one.course || other.course)
    return !one.course || !other.course || one.course.chapter !== other.course.chapter;
  // A lab file that waited for approval is not a place to return to.
  if (one.labs || other.labs) return other.labs?.file === undefined && one.labs?.id !== other.labs?.id;
  // Back to a file that starts by itself would lead forward again.
  if (one.playground || other.playground) return !other.playground;
  return one.lens !== other.lens || !(isSameRun(one, other) || isSameFile(one, other));
}

/** Whether both are runs of one file of the Playground, whose editor has its own undo. */
function isSameFile(one: Address, other: Address): boolean {
  const nameOf = ({ parameters }: Address): string => fileNameOf(codeIn(parameters) ?? "");
  return isSessionRun(one.parameters) && nameOf(one) === nameOf(other);
}

export function isSameRun(one: Address, other: Address): boolean {
  const set = ({ parameters = {} }: Address): string => JSON.stringify(parameters);
  return one.scenario === other.scenario && one.seed === other.seed && set(one) === set(other);
}

function uiChanged(state: UiState, before: UiState): boolean {
  return (
    IN_ADDRESS.some((key) => state[key] !== before[key]) ||
    offerOf(state) !== offerOf(before) ||
    paramsChanged(state, before)
  );
}

function isSamePlace(state: UiState, before: UiState): boolean {
  return PLACES.every((key) => state[key] === before[key]);
}

function runChanged(state: RunState, before: RunState): boolean {
  return state.opened !== before.opened || addressChanged(state, before) || branchChanged(state, before);
}

function paramsChanged(state: UiState, before: UiState): boolean {
  return String(linkedParamsOf(state)) !== String(linkedParamsOf(before));
}

function addressChanged({ assigns: { run } }: RunState, { assigns: { run: before } }: RunState): boolean {
  if (run === undefined || run === before || run.seekPercent !== null) return false;
  // Whatever changed during a seek was not written.
  if (before === undefined || before.seekPercent !== null) return true;
  return (
    run.playing !== before.playing ||
    run.inputs !== before.inputs ||
    run.scenario !== before.scenario ||
    run.seed !== before.seed ||
    run.parameters !== before.parameters ||
    run.speed !== before.speed ||
    run.untilUs !== before.untilUs ||
    (!run.playing && run.nowUs !== before.nowUs)
  );
}

/** Whether the branch or its interventions changed. It is checked only once a seek has finished. */
function branchChanged({ assigns: { run, timeline } }: RunState, { assigns: before }: RunState): boolean {
  if (timeline === undefined || run === undefined || run.seekPercent !== null) return false;
  return timeline.inputs !== before.timeline?.inputs || timeline.branch !== before.timeline.branch;
}

export function readAddress({ readHash }: SessionOptions, scenarios: readonly string[]): ParsedAddress {
  return resolveLink(readHash(), scenarios);
}

/** What a link opens. Without `lens` it opens on the scenario's first page, and a bare one with the scenario's preset. */
export function resolveLink(hash: string, scenarios: readonly string[]): ParsedAddress {
  const fallback = defaultAddress(/^#\/?\?./.test(hash) ? [IMPLIED_SCENARIO] : scenarios);
  const parsed = parseAddress(hash, scenarios, fallback);
  const { address, problems } = parsed;
  const lens = /[?&]lens=/.test(hash) ? address.lens : firstPageOf(address.scenario, address.parameters);
  return { address: { ...applyPreset(parsed), lens }, problems };
}

/** The address, with its scenario's preset if the link is bare. */
export function applyPreset({ address, isBare }: ParsedAddress): Address {
  const preset = isBare && SCENARIO_OUTLINES.find(({ id }) => id === address.scenario)?.preset;
  return { ...address, ...(preset && { parameters: preset }) };
}

/** The link to this very moment, also of a run that plays. */
export function linkToNow(options: SessionOptions, ui = options.uiStore.getState()): string {
  const shown = withoutDemoFrame(currentAddress(options, ui), ui);
  const address = withoutDefaults(shown, options);
  const state = options.runStore.getState();
  const atUs = exactNowUs(state) ?? address.atUs;
  const hash = writeAddress({ ...address, atUs });
  return address.playground ? hash : withEndCheck(hash);
}

/** The address of what is on the screen; the moment belongs to it only while the run is paused. */
export function currentAddress(options: SessionOptions, ui = options.uiStore.getState()): Address {
  const { client, runStore } = options;
  const { assigns, scenarios, scrub } = runStore.getState();
  const { lens, selection, display, labs, course, playground, carried } = ui;
  const ids = scenarios.map((scenario) => scenario.id);
  const { run } = assigns;
  if (run === undefined) return readAddress(options, ids).address;
  const linked = linkedParamsOf(ui);
  return {
    ...client.settings(),
    ...(linked.length > 0 && { viewParams: Object.fromEntries(linked) }),
    ...(display !== WHOLE_PAGE && { display }),
    ...(labs !== null && { labs }),
    ...(course !== null && { course }),
    ...(playground === "draft" && { playground }),
    ...(carried !== NOTHING_CARRIED && { carried }),
    scenario: run.scenario,
    seed: run.seed,
    lens,
    selection,
    atUs: run.playing ? null : (scrub?.us ?? run.nowUs),
    untilUs: run.untilUs,
    speed: run.speed,
    inputs: client.inputs(),
  };
}
