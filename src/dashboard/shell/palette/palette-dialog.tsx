/**
 * The command palette: one field, and below it everything that can be done now. Typing narrows, and adds passages
 * of the course and the manual; arrows choose, and Enter does it.
 *
 * Invariants
 * - The field keeps the focus; the chosen line is told to a screen reader (combobox with a listbox, ARIA 1.2).
 * - It closes before the command runs, so the command finds the page as it was left.
 */

import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from "react";
import { matching, wordsOf } from "#analysis/search/match.ts";
import type { ChapterEntry } from "#catalog/chapter-entry.ts";
import { useStoredChapters } from "#catalog/course/search.ts";
import { LABS } from "#catalog/labs.ts";
import type { FaultFacade } from "#worker/fault-facade.ts";
import { loadFaults } from "#worker/load-faults.ts";
import type { Action } from "#worker/protocol.ts";
import { canRunCode } from "#worker/published.ts";
import { useGlossary } from "../../parts/glossary/use-glossary.ts";
import { counted } from "../../parts/widgets/words.ts";
import { runStore, uiStore, useRun, useRunState } from "../../state/hooks.ts";
import { pagesOf } from "../../state/navigation/index.ts";
import { openCourse } from "../../state/open-course.ts";
import { openLabs } from "../../state/open-labs.ts";
import { ABOUT_THIS_RUN, closePalette, firstText } from "../../state/open-palette.ts";
import { playIfPaused } from "../../state/play-if-paused.ts";
import { dropView, type RunState } from "../../state/run-store.ts";
import { useSession } from "../../state/session-context.tsx";
import { loadIndex } from "../search/load-index.ts";
import { type Hit, search, type TextIndex } from "../search/text-index.ts";
import {
  type Command,
  commandsOf,
  listAboutRun,
  listPlacesFirst,
  needsDashboard,
  typedCommands,
  wordCommands,
} from "./command.ts";
import { usePaletteFrame } from "./palette-frame.ts";
import "./palette.css";

export function PaletteDialog() {
  const session = useSession();
  const frame = usePaletteFrame();
  const listId = useId();
  const [text, setText] = useState(firstText.getState);
  useEffect(() => firstText.setState("", true), []);
  const [chosen, setChosen] = useState(0);
  const context = useMemo(() => ({ session, runStore, uiStore }), [session]);
  const fetched = useFetchedCommands();
  const buttons = useButtonCommands();
  const all = useMemo(() => [...commandsOf(context), ...buttons, ...fetched], [context, buttons, fetched]);
  const results = useResults(all, text);
  const found =
    text.trim() === "" ? listPlacesFirst(results.found, context) : [...typedCommands(text), ...results.found];
  const run = (command: Command | undefined) => {
    if (command === undefined) return;
    frame.ref.current?.close();
    closePalette();
    if (needsDashboard(command)) uiStore.setState({ course: null });
    void command.run(context);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const next = stepped(event.key, chosen, found.length);
    if (event.key === "Enter") run(found[chosen]);
    else if (next !== undefined) setChosen(next);
    else return;
    event.preventDefault();
  };
  return (
    <dialog {...frame} aria-label="Command palette">
      <input
        className="palette-field"
        type="text"
        role="combobox"
        aria-label="Command"
        aria-expanded="true"
        aria-controls={listId}
        aria-activedescendant={found.length === 0 ? undefined : `${listId}-${chosen}`}
        placeholder="Search pages, scenarios, commands, the course and the manual"
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={(event) => {
          setText(event.currentTarget.value);
          setChosen(0);
        }}
        onKeyDown={onKeyDown}
      />
      <div id={listId} className="palette-list" role="listbox" aria-label="Commands">
        {found.map((command, index) => (
          <CommandLine
            key={command.id}
            id={`${listId}-${index}`}
            command={command}
            isChosen={index === chosen}
            onChoose={() => run(command)}
          />
        ))}
      </div>
      <p className="palette-count" role="status">
        {statusOf(found.length, text, results.state)}
      </p>
    </dialog>
  );
}

function statusOf(count: number, text: string, state: "ready" | "loading" | "failed"): string {
  if (count === 0 && state === "loading") return "Searching …";
  const found = count === 0 ? `No results for “${text}”.` : counted(count, "result");
  return state === "failed" ? `${found} (The text of the course and the manual could not be loaded.)` : found;
}

interface CommandLineProps {
  readonly id: string;
  readonly command: Command;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

function CommandLine({ id, command, isChosen, onChoose }: CommandLineProps) {
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isChosen) line.current?.scrollIntoView({ block: "nearest" });
  }, [isChosen]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the field above takes the keys for all lines.
    // biome-ignore lint/a11y/useFocusableInteractive: a listbox of a combobox is walked from its field.
    <div
      ref={line}
      id={id}
      className="palette-line"
      role="option"
      aria-selected={isChosen}
      title={command.description}
      onClick={onChoose}
    >
      <span className="palette-group">{command.group}</span>
      <span className="palette-text">
        {command.text}
        {command.description === undefined ? null : <small aria-hidden="true">{command.description}</small>}
        {command.excerpt === undefined ? null : (
          <small className="palette-excerpt">
            {/* biome-ignore lint/suspicious/noArrayIndexKey: the parts of an excerpt have no identity. */}
            {command.excerpt.map(({ text, isMatch }, i) => (isMatch ? <mark key={i}>{text}</mark> : text))}
          </small>
        )}
      </span>
      {command.face === undefined ? null : <kbd>{command.face}</kbd>}
    </div>
  );
}

/** The option index that this key moves to; undefined if the list does not handle the key. */
function stepped(key: string, chosen: number, count: number): number | undefined {
  const last = Math.max(0, count - 1);
  switch (key) {
    case "ArrowDown":
      return chosen >= last ? 0 : chosen + 1;
    case "ArrowUp":
      return chosen <= 0 ? last : chosen - 1;
    case "PageDown":
      return Math.min(last, chosen + 10);
    case "PageUp":
      return Math.max(0, chosen - 10);
    default:
      return undefined;
  }
}

// Commands that load when the palette first opens: faults, chapters and their sections, labs and glossary terms.

const LAB_COMMANDS: readonly Command[] = LABS.map(({ id, title, summary }) => ({
  id: `lab ${id}`,
  group: "Lab",
  text: title,
  description: summary,
  bias: -8,
  run: () => openLabs({ id }),
}));

const chapterCommand = ({ id, title, summary }: ChapterEntry): Command => ({
  id: `chapter ${id}`,
  group: "Chapter",
  text: title,
  description: summary,
  bias: -3,
  run: () => location.assign(`#/course/${id}`),
});

export function useFetchedCommands(): readonly Command[] {
  const faults = useFetched(loadFaults);
  const scenario = useRun((run) => run.scenario) ?? "";
  const chapters = useStoredChapters();
  const glossary = useGlossary();
  const kinds = useRun((run) => run.actionKinds);
  return useMemo(
    () => [
      ...(faults?.faults ?? []).map((fault) => faultCommand(fault, kinds?.includes(fault.id) ?? true)),
      ...chapters.map(chapterCommand),
      ...sectionCommands(chapters, scenario),
      ...(canRunCode() ? LAB_COMMANDS : []),
      ...wordCommands(glossary?.terms ?? []),
    ],
    [faults, kinds, chapters, scenario, glossary],
  );
}

/** Opens the fault panel at this fault, where its target is chosen. Those that the open run supports rank first. */
function faultCommand(
  { id, title, what, keywords }: FaultFacade["faults"][number],
  isSupported: boolean,
): Command {
  return {
    id: `fault ${id}`,
    group: "Fault",
    text: title,
    description: what,
    ...(keywords && { keywords, bias: isSupported ? 6 : 0 }),
    run: ({ uiStore }) => uiStore.setState({ breakOpen: true, teachOpen: false, wantedFault: id }),
  };
}

/** The sections that show this scenario. Their ids are those of the full-text index, so that none is listed twice. */
function sectionCommands(chapters: readonly ChapterEntry[], scenario: string): readonly Command[] {
  return chapters.flatMap((chapter) =>
    chapter.sections
      .filter(({ scenarios }) => scenarios?.includes(scenario))
      .map(({ id, title }) => ({
        id: `chapter ${chapter.id} ${id}`,
        group: ABOUT_THIS_RUN,
        text: `${chapter.title} › ${title}`,
        bias: -5,
        run: () => openCourse({ chapter: chapter.id, section: id }),
      })),
  );
}

/** Returns null until loaded, and stays null if loading fails. `load` must be a stable reference. */
function useFetched<T>(load: () => Promise<T>): T | null {
  const [fetched, setFetched] = useState<T | null>(null);
  useEffect(() => {
    let isWanted = true;
    load().then(
      (value) => {
        if (isWanted) setFetched(value);
      },
      () => undefined,
    );
    return () => {
      isWanted = false;
    };
  }, [load]);
  return fetched;
}

// The fault buttons of the platform's pages as commands, under the names that the buttons have now.

interface ButtonOffer {
  readonly title: string;
  readonly description: string;
  readonly action: Action | null;
}

function listOffers({ assigns: { overview } }: RunState): readonly (ButtonOffer | null)[] {
  const offers = overview?.data?.offers;
  return offers
    ? [
        offers.own ?? null,
        offers.traffic,
        offers.handwriting,
        offers.kill,
        offers.crash,
        ...offers.cures,
        ...offers.faults,
      ]
    : [];
}

function useButtonCommands(): readonly Command[] {
  useOverview();
  // As text, so that a frame which changes no offer does not repeat the search.
  const offers = useRunState((state) => JSON.stringify(listOffers(state)));
  return useMemo(() => (JSON.parse(offers) as readonly (ButtonOffer | null)[]).flatMap(toCommand), [offers]);
}

function toCommand(offer: ButtonOffer | null): Command | [] {
  if (!offer?.action) return [];
  const { title, description, action } = offer;
  return {
    id: `button ${title}`,
    group: "Action",
    text: title,
    description,
    bias: 7,
    async run({ session }) {
      if (await session.act(action)) playIfPaused(session);
    },
  };
}

/** The Overview's view has the offers, so it is mounted while the palette is open over another page. */
function useOverview(): void {
  const { client } = useSession();
  const isOffered = useRun((run) => pagesOf(run).includes("overview"));
  useEffect(() => {
    const isMounted = (): boolean => uiStore.getState().lens === "overview" || uiStore.getState().demoOpen;
    if (!isOffered || isMounted()) return;
    void client.mount({ view: "overview", params: {} });
    return () => {
      if (isMounted()) return;
      dropView(runStore, "overview");
      void client.unmount("overview");
    };
  }, [client, isOffered]);
}

// Adds what the full-text index finds to the commands that match by name. The index is fetched at the first typed word.

/** So many commands stand before the passages, and the others after them. */
const COMMANDS_FIRST = 6;
/** The best section of the course explains the term, so it stands after only so many. */
const COMMANDS_BEFORE_CHAPTER = 1;
const QUERY_LENGTH_MIN = 2;

let loading: Promise<TextIndex> | undefined;

interface Results {
  readonly found: readonly Command[];
  /** Of the index. Without it, only names are searched. */
  readonly state: "ready" | "loading" | "failed";
}

function useResults(commands: readonly Command[], text: string): Results {
  const [index, setIndex] = useState<TextIndex | "loading" | "failed">("loading");
  const isWanted = text.trim().length >= QUERY_LENGTH_MIN && text !== ABOUT_THIS_RUN;
  useEffect(() => {
    if (!isWanted) return;
    loading ??= loadIndex(location.href);
    loading.then(setIndex, () => {
      loading = undefined;
      setIndex("failed");
    });
  }, [isWanted]);
  const found = useMemo(
    () => resultsFor(text, commands, isWanted && typeof index !== "string" ? index : undefined),
    [text, commands, isWanted, index],
  );
  return { found, state: isWanted && typeof index === "string" ? index : "ready" };
}

const isChapter = ({ group }: Command): boolean => group === "Chapter";

/** Whether the command has the words outside its description. Only the last may be unfinished. */
function isNamedBy({ group, text, keywords = [] }: Command, query: string): boolean {
  const own = wordsOf([group, text, ...keywords].join(" "));
  return wordsOf(query).every((word, index, { length }) =>
    own.some((part) => (index === length - 1 ? part.startsWith(word) : part === word)),
  );
}

export function resultsFor(
  text: string,
  commands: readonly Command[],
  index?: TextIndex,
): readonly Command[] {
  if (text === ABOUT_THIS_RUN) return listAboutRun(commands);
  const named = matching(commands, text);
  const passages = index === undefined ? [] : search(index, text);
  const hits = passages.map((hit) => commandOf(hit, commands));
  // A passage with the very phrase is a better answer than a command with parts of its words here and there.
  const leading = passages[0]?.hasPhrase ? named.filter((command) => isNamedBy(command, text)) : named;
  const all = [
    ...leading.slice(0, COMMANDS_BEFORE_CHAPTER),
    ...hits.slice(0, COMMANDS_FIRST).filter(isChapter).slice(0, 1),
    ...leading.slice(0, COMMANDS_FIRST),
    ...hits,
    ...named,
  ];
  const seen = new Set<string>();
  return all.filter(({ id }) => !seen.has(id) && seen.add(id));
}

function commandOf({ id, kind, title, excerpt, address }: Hit, commands: readonly Command[]): Command {
  const term = commands.find(({ group, text }) => group === "Glossary" && title === `${group} › ${text}`);
  if (term !== undefined) return term;
  const follow = (): unknown =>
    address.startsWith("#") ? location.assign(address) : window.open(address, "_blank", "noopener");
  const run = commands.find((command) => command.id === id)?.run ?? follow;
  return { id, group: kind, text: title, excerpt, run };
}
