/**
 * The one table of keyboard shortcuts: what a key does and what the help sheet says about it.
 *
 * Invariants
 * - No two entries react to the same key.
 * - Entries with a single key can be switched off together (WCAG 2.1.4); Escape and those with control stay.
 * - K, P, X and C carry no knowledge of the domain: they press the inspector's action with that key.
 */

import { isEventId } from "#beam/base/index.ts";
import type { Transport } from "#worker/protocol.ts";
import { canRunCode } from "#worker/published.ts";
import { compareStore, toggleCompare, toggleGhosts } from "../../state/compare-store.ts";
import { PAGE_ENTRIES, PAGE_IDS, type PageId, pathOf } from "../../state/navigation/index.ts";
import { ABOUT_THIS_RUN, openPalette } from "../../state/open-palette.ts";
import type { RunStore } from "../../state/run-store.ts";
import { whenExact } from "../../state/scrubbing.ts";
import type { Session } from "../../state/session.ts";
import { noteDeliberateSave } from "../../state/storage/persistence.ts";
import {
  select,
  setPage,
  toggleBreak,
  toggleConsole,
  toggleTeach,
  type UiStore,
} from "../../state/ui-store.ts";
import { SPEEDS } from "../../state/url-state.ts";
import { toggleMeasure } from "../measure/measure-slot.tsx";
import { pressInspectorAction, withInspector } from "./inspector-action.ts";

export interface ShortcutContext {
  readonly session: Session;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

export interface Shortcut {
  /** `KeyboardEvent.key`, lower case for letters. */
  readonly key: string;
  readonly shift?: true;
  /** Control, or command on a Mac. */
  readonly ctrl?: true;
  /** How the key is written in the help sheet. */
  readonly face: string;
  readonly group: "Time" | "Pages" | "Selection" | "General";
  readonly text: string;
  /** For the search. */
  readonly keywords?: readonly string[];
  /** It opens a panel or a menu, which a link can lock. */
  readonly isTool?: true;
  /** It also acts in the course, which leaves all other keys to the reader and its figures. */
  readonly actsInCourse?: true;
  /** A promise is settled when the worker has answered: until then a held key does not ask again. */
  readonly run: (context: ShortcutContext) => void | Promise<void>;
}

const CONSOLE_KEY = "r";

export const STEP_US = 100_000;

/** The least importance at which `,` and `.` stop. */
const MARK_IMPORTANCE = 2;

const FORK = sending("f", "F", "Fork: new branch from here", { kind: "fork" });

const TIME: readonly Shortcut[] = [
  { key: " ", face: "Space", group: "Time", text: "Play or pause", run: togglePlay },
  { key: "s", face: "S", group: "Time", text: "Play or pause, also on a focused button", run: togglePlay },
  sending("ArrowLeft", "←", "Step back", { kind: "step_event_back" }),
  sending("ArrowRight", "→", "Step forward", { kind: "step_event" }),
  {
    ...sending("ArrowLeft", "Shift ←", "Back 100 ms", { kind: "step_time", us: -STEP_US }),
    shift: true,
  },
  { ...sending("ArrowRight", "Shift →", "Forward 100 ms", { kind: "step_time", us: STEP_US }), shift: true },
  sending(",", ",", "Previous key event", {
    kind: "seek_mark",
    direction: -1,
    importance: MARK_IMPORTANCE,
  }),
  sending(".", ".", "Next key event", {
    kind: "seek_mark",
    direction: 1,
    importance: MARK_IMPORTANCE,
  }),
  { key: "[", face: "[", group: "Time", text: "Slower", run: (context) => changeSpeed(context, -1) },
  { key: "]", face: "]", group: "Time", text: "Faster", run: (context) => changeSpeed(context, 1) },
  {
    ...FORK,
    run(context) {
      noteDeliberateSave();
      return FORK.run(context);
    },
  },
  { ...sending("z", "Ctrl/⌘ Z", "Undo the last intervention", { kind: "undo" }), ctrl: true },
  {
    ...sending("z", "Ctrl/⌘ Shift Z", "Redo the intervention", { kind: "redo" }),
    ctrl: true,
    shift: true,
  },
  { ...sending("y", "Ctrl/⌘ Y", "Redo the intervention", { kind: "redo" }), ctrl: true },
];

const NAVIGATION: readonly Shortcut[] = [
  ...PAGE_IDS.flatMap((id: PageId): Shortcut | [] => {
    const { key } = PAGE_ENTRIES[id];
    if (key === undefined) return [];
    return { key, face: key, group: "Pages", text: pathOf(id), run: ({ uiStore }) => setPage(uiStore, id) };
  }).sort((a, b) => (a.key < b.key ? -1 : 1)),
  { key: "/", face: "/", group: "Pages", text: "Filter the page", run: focusFilter },
];

const SELECTION: readonly Shortcut[] = [
  pressing("k", "Kill the selected process, or a node’s consensus process"),
  pressing("p", "Pause, suspend or resume it"),
  pressing("x", "Crash the selected node, or restart it"),
  pressing("c", "Cut or heal the selected link, or isolate the node"),
  { key: "u", face: "U", group: "Selection", text: "Why it happened: the causes", run: openWhy },
];

const PAGE: readonly Shortcut[] = [
  {
    key: "l",
    face: "L",
    group: "General",
    text: "Course sections about this run",
    isTool: true,
    run: () => openPalette(ABOUT_THIS_RUN),
  },
  {
    key: "i",
    face: "I",
    group: "General",
    text: "Toggle the inspector",
    run: ({ uiStore }) => uiStore.setState({ inspectorOpen: !uiStore.getState().inspectorOpen }),
  },
  {
    key: "d",
    face: "D",
    group: "General",
    text: "Inject fault: now or as a plan",
    isTool: true,
    keywords: ["fault injection", "chaos", "crash", "partition", "nemesis"],
    run: ({ uiStore }) => toggleBreak(uiStore),
  },
  {
    key: CONSOLE_KEY,
    face: "R",
    group: "General",
    text: "Console: run Elixir on a node",
    isTool: true,
    keywords: ["iex", "repl", "shell"],
    run: ({ uiStore }) => toggleConsole(uiStore),
  },
  {
    key: "e",
    face: "E",
    group: "General",
    text: "Teach: present, or ask a class",
    isTool: true,
    actsInCourse: true,
    run: ({ uiStore }) => toggleTeach(uiStore),
  },
  {
    key: "m",
    face: "M",
    group: "General",
    text: "Measure: multi-seed runs and seed search",
    isTool: true,
    run: toggleMeasure,
  },
  {
    key: "b",
    face: "B",
    group: "General",
    text: "Compare with another run",
    keywords: ["compare without", "compare without tuning", "compare without one fault"],
    isTool: true,
    run: () => toggleCompare(compareStore),
  },
  {
    key: "g",
    face: "G",
    group: "General",
    text: "Toggle the compared run’s chart overlay",
    run: () => toggleGhosts(compareStore),
  },
  {
    key: "t",
    face: "T",
    group: "General",
    text: "Light, dark or system theme",
    run: ({ uiStore }) => nextTheme(uiStore),
  },
  {
    key: "k",
    ctrl: true,
    face: "Ctrl/⌘ K",
    group: "General",
    text: "Search and command palette",
    isTool: true,
    actsInCourse: true,
    run: ({ uiStore }) => uiStore.setState({ paletteOpen: true }),
  },
  {
    key: "?",
    face: "?",
    group: "General",
    text: "Help and keyboard",
    actsInCourse: true,
    run: ({ uiStore }) => toggleHelp(uiStore),
  },
  {
    key: "Escape",
    face: "Esc",
    group: "General",
    text: "Close, or up one level",
    run: ({ uiStore }) => goUp(uiStore),
  },
];

export const SHORTCUTS: readonly Shortcut[] = [...TIME, ...NAVIGATION, ...SELECTION, ...PAGE].filter(
  ({ key }) => key !== CONSOLE_KEY || canRunCode(),
);

export interface KeyPress {
  readonly key: string;
  readonly shiftKey: boolean;
  readonly ctrlKey?: boolean;
  readonly metaKey?: boolean;
}

/**
 * The shortcut of a key press, if any. Shift counts where the key is not printable or is pressed with control;
 * elsewhere it only tells how this keyboard writes the character.
 */
export function shortcutFor(press: KeyPress): Shortcut | undefined {
  const key = press.key.length === 1 ? press.key.toLowerCase() : press.key;
  const isCtrl = press.ctrlKey === true || press.metaKey === true;
  const isShiftFree = key.length === 1 && !isCtrl;
  return SHORTCUTS.find(
    (entry) =>
      entry.key === key &&
      (entry.ctrl ?? false) === isCtrl &&
      (isShiftFree || (entry.shift ?? false) === press.shiftKey),
  );
}

export function togglePlay({ session, runStore }: Pick<ShortcutContext, "session" | "runStore">): void {
  const { run } = runStore.getState().assigns;
  if (run !== undefined) void session.transport({ kind: run.playing ? "pause" : "play" });
}

function nextTheme(uiStore: UiStore): void {
  const order = ["system", "light", "dark"] as const;
  const at = order.indexOf(uiStore.getState().themeChoice);
  uiStore.setState({ themeChoice: order[(at + 1) % order.length] ?? "system" });
}

function sending(key: string, face: string, text: string, command: Transport): Shortcut {
  return { key, face, group: "Time", text, run: ({ session }) => session.transport(command) };
}

function pressing(key: string, text: string): Shortcut {
  const face = key.toUpperCase();
  return { key, face, group: "Selection", text, run: (context) => pressInspectorAction(context, face) };
}

/** The causes of the selected event, else of the last thing that happened to the selection or in the narration. */
function openWhy(context: ShortcutContext): void {
  const { runStore, uiStore } = context;
  const explain = (ofSelection?: string | null): void => {
    const told = runStore
      .getState()
      .assigns.run?.narration.findLast(
        ({ event, importance }) => event !== null && importance >= MARK_IMPORTANCE,
      );
    const event = ofSelection ?? told?.event;
    if (event === null || event === undefined) return;
    select(uiStore, event);
    setPage(uiStore, "events");
  };
  const { selection } = uiStore.getState();
  if (selection === null || isEventId(selection)) whenExact(runStore, () => explain(selection));
  else withInspector(context, ({ why }) => explain(why?.event));
}

function changeSpeed({ session, runStore }: ShortcutContext, step: 1 | -1): void {
  const speed = runStore.getState().assigns.run?.speed;
  if (speed === undefined) return;
  const next = step > 0 ? SPEEDS.find((entry) => entry > speed) : SPEEDS.findLast((entry) => entry < speed);
  if (next !== undefined) void session.transport({ kind: "speed", speed: next });
}

function focusFilter(): void {
  const field = document.querySelector<HTMLInputElement>("main input[type=search]");
  field?.focus();
  field?.select();
}

function toggleHelp(uiStore: UiStore): void {
  uiStore.setState({ helpOpen: !uiStore.getState().helpOpen });
}

/** Escape closes the innermost open thing: help, the fault palette, then the selection. */
function goUp(uiStore: UiStore): void {
  const { helpOpen, breakOpen, teachOpen } = uiStore.getState();
  if (helpOpen) uiStore.setState({ helpOpen: false });
  else if (breakOpen) toggleBreak(uiStore);
  else if (teachOpen) toggleTeach(uiStore);
  else select(uiStore, null);
}
