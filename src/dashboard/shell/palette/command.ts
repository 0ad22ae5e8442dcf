/**
 * The commands available now, as one flat list: shortcuts, actions of the selection, scenarios, branches, speeds,
 * menu entries, glossary terms, and a time or seed typed into the field.
 *
 * Invariant: the list is built from the same tables as keys, menus and buttons, so it offers exactly what they offer.
 */

import type { GlossaryTerm } from "#analysis/glossary/term.ts";
import type { Searchable } from "#analysis/search/match.ts";
import { searchableScenario } from "#catalog/gallery.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import type { Level } from "#worker/assigns/views.ts";
import { formatTime } from "../../parts/widgets/format.ts";
import { openRunOnPage } from "../../state/bound-session.ts";
import { WHOLE_PAGE } from "../../state/display.ts";
import { incidentHash } from "../../state/incident-place.ts";
import { PAGE_ENTRIES, PAGE_IDS, pagesOf } from "../../state/navigation/index.ts";
import { navigationOf } from "../../state/navigation/navigation-pages.ts";
import { openCourse } from "../../state/open-course.ts";
import { ABOUT_THIS_RUN } from "../../state/open-palette.ts";
import type { RunStore } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";
import { startDemo } from "../../state/start-demo.ts";
import { startPresenting } from "../../state/start-presenting.ts";
import { select, setPage, type UiStore } from "../../state/ui-store.ts";
import { parseSeed, parseTime, SPEEDS } from "../../state/url-state.ts";
import { openTemplate, TEMPLATES } from "../../tools/opening/templates.ts";
import { SHORTCUTS, type Shortcut } from "../../tools/shortcuts/shortcuts.ts";
import { LICENCES } from "../licences.ts";
import { SEARCHABLE_EXAMPLES } from "../menus/example-projects.ts";
import { shareGroups } from "../menus/share-entries.ts";
import { COURSE, galleryEntries, searchOnlyEntries, toolGroups } from "../menus/tool-entries.ts";
import type { ExcerptPart } from "../search/text-index.ts";

export interface CommandContext {
  readonly session: Session;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

export interface Command extends Searchable {
  readonly id: string;
  /** The key that does the same. */
  readonly face?: string;
  /** The passage of its text that was found, which is shown in place of the description. */
  readonly excerpt?: readonly ExcerptPart[];
  readonly run: (context: CommandContext) => unknown;
}

const LEVELS: readonly (readonly [Level, string])[] = [
  ["novice", "Plain language"],
  ["operator", "Technical terms"],
  ["raw", "Raw events"],
];

/** All commands that make sense now, those about the selected thing first. */
export function commandsOf(context: CommandContext): readonly Command[] {
  return [
    ...selectionCommands(context),
    ...SHORTCUTS.filter(isCommand).map(shortcutCommand),
    ...pageCommands(context),
    ...speedCommands(),
    ...branchCommands(context),
    ...openCommands(),
    ...thingCommands(context),
    ...menuCommands(context),
    ...LEVELS.map(levelCommand),
    ...frameCommands(context),
    ...licenceCommands(),
  ];
}

/** The places outside the sidebar that Search opens on, by the ids of their commands. */
const PLACES = [
  "menu Scenario Scenario gallery",
  ...["Course", "Playground", "Labs"].map((title) => `menu ${COURSE.title} ${title}`),
  "demo",
  `menu ${COURSE.title} Manual`,
];

/** What Search lists before anything is typed: the selection's actions, the sidebar's pages, the other places, the sections about the run, and then the rest. */
export function listPlacesFirst(
  commands: readonly Command[],
  { runStore }: CommandContext,
): readonly Command[] {
  const { run } = runStore.getState().assigns;
  const withId = (wanted: string): readonly Command[] => commands.filter(({ id }) => id === wanted);
  const first = [
    ...commands.filter(({ id }) => id.startsWith("act ")),
    ...(run === undefined ? [] : navigationOf(run)).flatMap(({ title, pageIds }) =>
      withId(`page ${pageIds[0]}`).map((command) => ({ ...command, text: title })),
    ),
    ...PLACES.flatMap(withId),
    ...commands.filter(({ group }) => group === ABOUT_THIS_RUN),
  ];
  return [...first, ...commands.filter(({ id }) => first.every((one) => one.id !== id))];
}

/** The sections that show the open scenario. Where there is none, the course's first page stands in for them. */
export function listAboutRun(commands: readonly Command[]): readonly Command[] {
  const sections = commands.filter(({ group }) => group === ABOUT_THIS_RUN);
  const description = "No section of the course shows this scenario.";
  const course = commands.filter(({ id }) => id === `menu ${COURSE.title} Course`);
  return sections.length > 0 ? sections : course.map((command) => ({ ...command, description }));
}

/** Whether it acts on the run or its pages, which the course covers. */
export function needsDashboard({ id, group }: Command): boolean {
  const others = ["Chapter", ABOUT_THIS_RUN, "Manual", "Share", COURSE.title, "Glossary"];
  return !others.includes(group) && !["key T", "key ?"].includes(id);
}

/** One command per glossary term. */
export function wordCommands(terms: readonly GlossaryTerm[]): readonly Command[] {
  return terms.map(({ id, name, forms, meaning }) => ({
    id: `word ${id}`,
    group: "Glossary",
    text: name,
    keywords: forms.split(","),
    description: meaning,
    bias: -20,
    run: ({ uiStore }: CommandContext) => uiStore.setState({ explained: id }),
  }));
}

/** Commands parsed from the typed text: go to a time, or use a seed. */
export function typedCommands(text: string): readonly Command[] {
  const wanted = text.trim();
  const commands: Command[] = [];
  const us = /^t?\s*\d/.test(wanted) ? parseTime("t", wanted.replace(/^t\s*/, "").replace(/\s*s$/, "")) : "";
  if (typeof us === "number") {
    const run = ({ session }: CommandContext) => session.transport({ kind: "seek", us });
    commands.push({ id: "typed-time", group: "Time", text: `Go to ${formatTime(us)}`, run });
  }
  const seed = parseSeed(wanted.replace(/^seed\s*/, ""));
  if (typeof seed === "number") {
    const run = ({ session }: CommandContext) => session.openRun({ seed });
    commands.push({ id: "typed-seed", group: "Scenario", text: `Seed ${seed}, from the start`, run });
  }
  return commands;
}

/** K, P, X and C are already listed as actions of the selection, and S as Space; Escape closes the palette itself. */
function isCommand({ key, group }: Shortcut): boolean {
  if (PAGE_IDS.some((id) => PAGE_ENTRIES[id].key === key)) return false;
  return !["Escape", "/", "s"].includes(key) && (group !== "Selection" || key === "u");
}

/** Every page. One that does not apply to the open scenario opens the first scenario that has it. */
function pageCommands({ runStore }: CommandContext): readonly Command[] {
  const here = pagesOf(runStore.getState().assigns.run);
  return PAGE_IDS.map((id): Command => {
    const { title, hint, keywords, key } = PAGE_ENTRIES[id];
    const home = here.includes(id)
      ? undefined
      : SUMMARIES.find((entry) => pagesOf({ scenario: entry.id }).includes(id));
    return {
      id: `page ${id}`,
      group: "Page",
      text: title,
      keywords,
      description: home === undefined ? hint : `In “${home.title}”: ${hint}`,
      bias: home === undefined ? 3 : 1,
      ...(key === undefined ? {} : { face: key }),
      async run({ session, uiStore }) {
        if (home === undefined) setPage(uiStore, id);
        else await openRunOnPage(session, { scenario: home.id }, id);
      },
    };
  });
}

function shortcutCommand({ face, group, text, keywords, run }: Shortcut): Command {
  return { id: `key ${face}`, group, text, keywords, bias: 3, face, run };
}

function selectionCommands({ runStore, uiStore }: CommandContext): readonly Command[] {
  const { selection } = uiStore.getState();
  const { inspector } = runStore.getState().assigns;
  if (selection === null || inspector?.target !== selection) return [];
  return inspector.actions.map((entry) => ({
    id: `act ${entry.label}`,
    group: inspector.title,
    text: entry.label,
    ...(entry.key === null ? {} : { face: entry.key.toUpperCase() }),
    run: ({ session }) => session.actFromInspector(entry),
  }));
}

function speedCommands(): readonly Command[] {
  return SPEEDS.map((speed) => ({
    id: `speed ${speed}`,
    group: "Time",
    text: Number.isFinite(speed) ? `Speed ${speed} ×` : "Maximum speed",
    run: ({ session }) => session.transport({ kind: "speed", speed }),
  }));
}

function branchCommands({ runStore }: CommandContext): readonly Command[] {
  const { timeline } = runStore.getState().assigns;
  if (timeline === undefined || timeline.branchOrder.length < 2) return [];
  return timeline.branchOrder
    .filter((id) => id !== timeline.branch)
    .map((id) => ({
      id: `branch ${id}`,
      group: "Branch",
      text: timeline.branches[id]?.name ?? id,
      run: ({ session }) => session.transport({ kind: "branch", id }),
    }));
}

function openCommands(): readonly Command[] {
  return [
    ...SUMMARIES.map(
      (entry): Command => ({
        ...searchableScenario(entry),
        id: `open ${entry.id}`,
        group: "Scenario",
        bias: 2,
        run: ({ session }) => session.openRun({ scenario: entry.id }),
      }),
    ),
    {
      id: "lying coordinator",
      group: "Exercise",
      text: "Lying coordinator",
      keywords: ["coordinator", "PBFT vote"],
      description: "Opens the platform's Decisions page under PBFT. Click the coordinator to make it lie.",
      bias: 4,
      async run({ session }) {
        await openRunOnPage(
          session,
          { scenario: "platform", parameters: { protocol: "pbft" } },
          "coordination",
        );
      },
    },
    {
      id: "incident",
      group: "Exercise",
      text: "Incident drill: find the root cause of an alert",
      run: () => location.assign(incidentHash()),
    },
  ];
}

/** Nodes and variables, where their page is open. */
function thingCommands({ runStore }: CommandContext): readonly Command[] {
  const { stage, tuning } = runStore.getState().assigns;
  const variables = tuning?.data?.variables.map(({ name }) => name) ?? [];
  return [...(stage?.order ?? []), ...variables].map((target) => ({
    id: `select ${target}`,
    group: "Select",
    text: target,
    run: ({ uiStore }) => select(uiStore, target),
  }));
}

/** An entry with a key is listed as that shortcut. */
function menuCommands({ session }: CommandContext): readonly Command[] {
  const gallery = { title: "Scenario", entries: galleryEntries() };
  const share = shareGroups(session).flatMap((group) => [group, ...(group.submenu?.groups ?? [])]);
  const parts = { title: "Go to", entries: searchOnlyEntries() };
  return [gallery, ...toolGroups(session), parts, COURSE, ...share].flatMap(({ title: group, entries }) =>
    entries
      .filter(({ shortcut, isDisabled }) => shortcut === undefined && isDisabled !== true)
      .map(({ title, ...entry }) => ({
        ...entry,
        id: `menu ${group} ${title}`,
        group: group.startsWith("Export") ? "Export" : group,
        text: title,
        bias: group === COURSE.title ? 3 : 0,
      })),
  );
}

/** Commands that no menu has. */
function frameCommands({ uiStore }: CommandContext): readonly Command[] {
  const leave = (): void => uiStore.setState({ display: WHOLE_PAGE });
  return [
    ...(uiStore.getState().display.frame === "page"
      ? []
      : [{ id: "whole", group: "Page", text: "Leave presentation mode", run: leave }]),
    { id: "demo", group: "Page", text: "3-minute demo", keywords: ["guided tour"], run: startDemo },
    {
      id: "present",
      group: COURSE.title,
      text: "Presentation mode",
      description: "This run or figure in large text, for a projector",
      bias: 3,
      run: startPresenting,
    },
    {
      id: "progress",
      group: COURSE.title,
      text: "Save or load progress",
      keywords: ["save progress", "load progress", "reset progress"],
      description: "Opens the course, whose first page ends with “Your progress”",
      run: () => openCourse(),
    },
    {
      id: "invariants",
      group: "This run",
      text: "Invariants of this run",
      run: () => uiStore.setState({ popover: { name: "invariants", label: "Invariants" } }),
    },
    ...TEMPLATES.map((one): Command => ({ ...one, run: () => openTemplate(one.id) })),
    ...SEARCHABLE_EXAMPLES.map(
      (example): Command => ({ ...example, run: ({ session }) => session.openRun({ scenario: example.id }) }),
    ),
  ];
}

function licenceCommands(): readonly Command[] {
  return LICENCES.map(({ title, path }) => ({
    id: `licence ${path}`,
    group: "Manual",
    text: `Third-party licences: ${title}`,
    keywords: ["licence", "license", "third-party", "open source", "copyright"],
    description: "The licence texts, in a new tab",
    run: () => window.open(`./${path}`, "_blank", "noopener"),
  }));
}

function levelCommand([level, text]: (typeof LEVELS)[number]): Command {
  return {
    id: `level ${level}`,
    group: "Narration",
    text,
    run: ({ uiStore }) => uiStore.setState({ level }),
  };
}
