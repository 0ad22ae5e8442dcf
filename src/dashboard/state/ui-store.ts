/**
 * UI state that is not part of the run: page, selection, open panels, theme and keyboard settings.
 *
 * Invariants
 * - Changing the page changes neither the selection nor the parameters of other pages.
 * - Parameters are kept per view, so a page opens as it was left.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { Level, ViewName } from "#worker/assigns/views.ts";
import type { InputRecord } from "#worker/protocol.ts";
import { type Carried, NOTHING_CARRIED } from "./carried.ts";
import type { CoursePlace } from "./course-place.ts";
import { type Display, type Lock, lockSentence, WHOLE_PAGE } from "./display.ts";
import type { LabPlace } from "./lab-place.ts";
import type { PageId } from "./navigation/index.ts";

export type ThemeChoice = "light" | "dark" | "system";

/** The popovers and menus of the shell. */
export type OverlayName =
  | "scenarios"
  | "pages"
  | "variants"
  | "features"
  | "parameters"
  | "tools"
  | "share"
  | "allTools"
  | "narration"
  | "keyEvents"
  | "branches"
  | "invariants"
  | "details";

export type Params = Readonly<Record<string, unknown>>;

/** A message for the user about a problem or a success. */
export interface Notice {
  readonly id: number;
  readonly tone: "info" | "problem";
  readonly text: string;
  /** What the person can do about it; such a notice stays until dismissed. */
  readonly action?: NoticeAction;
  /** Whether opening another run dismisses the notice. */
  readonly isAboutRun?: boolean;
  /** It tells of work that is under way, so it does not time out. */
  readonly isPending?: boolean;
  /** It is shown in place of the page, because the run behind it is not the one that was asked for. */
  readonly coversPage?: boolean;
}

export interface NoticeAction {
  readonly label: string;
  readonly press: () => void;
  /** The notice gets the focus, because it is the way back from a page that the user has just been taken to. */
  readonly takesFocus?: boolean;
  /** The notice stands above the page, because it stays for long and must cover nothing. */
  readonly isDocked?: boolean;
  /** It leads back to the run before. There is one such notice at most, and the newest wins. */
  readonly isWayBack?: boolean;
  /** A second button, which stands before this one. */
  readonly other?: Pick<NoticeAction, "label" | "press">;
}

/** Code from a link or journal, which the editor shows until the user decides whether to run it. */
export interface CodeOffer {
  readonly reference: string;
  /** The run's console entries and faults, which the Playground offers together with the code. */
  readonly inputs: readonly InputRecord[];
  /** Undefined if the run names no number. */
  readonly nodes: number | undefined;
  readonly decide: (isApproved: boolean) => void;
  /** Closes the offer without a decision. Its link stays in the address bar, and a notice leads back to the offer. */
  readonly postpone: () => void;
}

/** Console lines from a link, journal or plan, which the console shows until the user decides whether to run them. */
export interface LineOffer {
  /** A line without a time would run at once. */
  readonly lines: readonly { readonly atUs?: number; readonly node: string; readonly text: string }[];
  /** `withdrawn`: something else was opened or offered meanwhile. */
  readonly decide: (decision: "approved" | "declined" | "withdrawn") => void;
}

export interface UiState {
  /** The open page. The name is public, through links and `window.mabeam`. */
  readonly lens: PageId;
  /** The page that the user came from, to which a dialog returns. */
  readonly lensBefore?: PageId;
  /** The scenario of the newest search for good values. The navigation of its runs lists that page. */
  readonly searchedScenario?: string;
  readonly selection: string | null;
  readonly params: Readonly<Partial<Record<ViewName, Params>>>;
  /** False hides the inspector until the next selection. Without a selection it is closed either way. */
  readonly inspectorOpen: boolean;
  readonly inspectorWidth: number;
  /** The run was opened at its start, from the gallery or a link, and none of its topic's controls has been used. */
  readonly isFresh: boolean;
  /** The hash of the link that the newest run was opened from, if any. */
  readonly openedLink?: string | undefined;
  readonly helpOpen: boolean;
  readonly paletteOpen: boolean;
  /** The popover that a menu or Search has opened. */
  readonly popover: { readonly name: OverlayName; readonly label: string } | null;
  readonly savedWorkOpen: boolean;
  /** Why some of the user's work is not saved, as sentences; null while all of it is. */
  readonly saveProblem: string | null;
  readonly explained: string | null;
  readonly breakOpen: boolean;
  /** The fault that the user asked for by name; null once the fault panel shows it. */
  readonly wantedFault: string | null;
  readonly keyboardEnabled: boolean;
  readonly themeChoice: ThemeChoice;
  readonly systemTheme: "light" | "dark";
  /** The narration style, used wherever events are described. */
  readonly level: Level;
  /** The display options from this run's link. */
  readonly display: Display;
  /** The Labs screen, which covers the run; null while it is closed. */
  readonly labs: LabPlace | null;
  /** The course, which is shown in place of the dashboard; null while it is closed. */
  readonly course: CoursePlace | null;
  /**
   * Why the Playground covers a run that is not its own: its open file has not started, or its run is on the way. The
   * Playground is also shown while this is null, if the open run is an `iex -S mix` run.
   */
  readonly playground: "draft" | "opening" | null;
  /** Whether the teacher's panel (questions, answers, live class) is open. */
  readonly teachOpen: boolean;
  /** This tab presents a live class. */
  readonly isClassLive: boolean;
  readonly editorOpen: boolean;
  readonly demoOpen: boolean;
  readonly codeOffer: CodeOffer | null;
  readonly consoleOpen: boolean;
  readonly lineOffer: LineOffer | null;
  /** The questions or the incident that came with the link. */
  readonly carried: Carried;
  /** Counts the times that a screen could not show what a link names. */
  readonly linkRefusals: number;
  readonly notices: readonly Notice[];
}

export type UiStore = StoreApi<UiState>;

export const INSPECTOR_WIDTH = { min: 320, initial: 340, max: 560 } as const;
/** More notices than this push the oldest out. */
const NOTICES_MAX = 4;

export const INITIAL_UI: UiState = {
  lens: "stage",
  selection: null,
  params: {},
  inspectorOpen: true,
  inspectorWidth: INSPECTOR_WIDTH.initial,
  isFresh: false,
  helpOpen: false,
  paletteOpen: false,
  popover: null,
  savedWorkOpen: false,
  saveProblem: null,
  explained: null,
  breakOpen: false,
  wantedFault: null,
  keyboardEnabled: true,
  themeChoice: "system",
  systemTheme: "light",
  level: "operator",
  display: WHOLE_PAGE,
  labs: null,
  course: null,
  playground: null,
  teachOpen: false,
  isClassLive: false,
  editorOpen: false,
  demoOpen: false,
  codeOffer: null,
  consoleOpen: false,
  lineOffer: null,
  carried: NOTHING_CARRIED,
  linkRefusals: 0,
  notices: [],
};

export function createUiStore(initial: Partial<UiState> = {}): UiStore {
  return createStore<UiState>(() => ({ ...INITIAL_UI, ...initial }));
}

/** The theme in force. */
export function themeOf(state: UiState): "light" | "dark" {
  const { display, themeChoice, systemTheme } = state;
  if (display.theme !== null) return display.theme;
  // Dark pages wash out on a projector.
  if (display.frame === "present") return "light";
  return themeChoice === "system" ? systemTheme : themeChoice;
}

/** Selects an entity, which opens the inspector on it. */
export function select(store: UiStore, target: string | null): void {
  store.setState(target === null ? { selection: null } : { selection: target, inspectorOpen: true });
}

export function setPage(store: UiStore, lens: PageId): void {
  const lensBefore = store.getState().lens;
  if (lens !== lensBefore && !isLocked(store, "lens")) store.setState({ lens, lensBefore });
}

export function setParams(store: UiStore, view: ViewName, params: Params): void {
  store.setState({ params: { ...store.getState().params, [view]: params } });
}

export function toggleBreak(store: UiStore): void {
  store.setState({ breakOpen: !store.getState().breakOpen, teachOpen: false });
}

export function toggleTeach(store: UiStore): void {
  store.setState({ teachOpen: !store.getState().teachOpen, breakOpen: false });
}

/** Closes the screens and panels that would cover or repeat the Playground. */
export function showPlayground(store: UiStore, playground: UiState["playground"]): void {
  const ofOtherRun = playground === "draft" && {
    selection: null,
    breakOpen: false,
    demoOpen: false,
  };
  store.setState({
    playground,
    course: null,
    labs: null,
    editorOpen: false,
    consoleOpen: false,
    ...ofOtherRun,
  });
}

/** Closing the console declines the lines that it offers. */
export function toggleConsole(store: UiStore): void {
  const { consoleOpen, lineOffer } = store.getState();
  if (consoleOpen) lineOffer?.decide("declined");
  store.setState({ consoleOpen: !consoleOpen });
}

/** Whether the link locks this. If it does, this also shows a notice. */
export function isLocked(store: UiStore, lock: Lock): boolean {
  const locked = store.getState().display.lock.includes(lock);
  if (locked) addNotice(store, "info", lockSentence(lock));
  return locked;
}

export function addNotice(store: UiStore, tone: Notice["tone"], text: string, action?: NoticeAction): void {
  const notices = store.getState().notices.filter((one) => !(action?.isWayBack && one.action?.isWayBack));
  if (notices.some((notice) => notice.text === text)) return;
  const id = (notices.at(-1)?.id ?? 0) + 1;
  store.setState({
    notices: [...notices, { id, tone, text, ...(action && { action }) }].slice(-NOTICES_MAX),
  });
}

/** Shows a notice for as long as `work` takes. */
export async function withNotice(store: UiStore, text: string, work: () => Promise<void>): Promise<void> {
  addNotice(store, "info", text);
  store.setState(({ notices }) => ({
    notices: notices.map((one) => (one.text === text ? { ...one, isPending: true } : one)),
  }));
  try {
    await work();
  } finally {
    store.setState(({ notices }) => ({ notices: notices.filter((one) => one.text !== text) }));
  }
}

/** A problem with the current run, or with opening it. */
export function addRunProblem(store: UiStore, text: string): void {
  addRunNotice(store, "problem", text);
}

/** A notice that goes when another run is opened. */
export function addRunNotice(
  store: UiStore,
  tone: Notice["tone"],
  text: string,
  action?: NoticeAction,
): void {
  addNotice(store, tone, text, action);
  const { notices } = store.getState();
  store.setState({ notices: notices.map((one) => (one.text === text ? { ...one, isAboutRun: true } : one)) });
}

export function dismissRunProblems(store: UiStore): void {
  store.setState({ notices: store.getState().notices.filter(({ isAboutRun }) => !isAboutRun) });
}

export function dismissNotice(store: UiStore, id: number): void {
  store.setState({ notices: store.getState().notices.filter((notice) => notice.id !== id) });
}

export function setInspectorWidth(store: UiStore, width: number): void {
  const clamped = Math.min(INSPECTOR_WIDTH.max, Math.max(INSPECTOR_WIDTH.min, Math.round(width)));
  store.setState({ inspectorWidth: clamped });
}
