/** The entries of the Tools menu, and the course's for a narrow window. Search offers them too. */

import { hasOwnTeam } from "#catalog/folders.ts";
import { canRunCode, publishedVersion } from "#worker/published.ts";
import type { MenuEntry, MenuGroup } from "../../parts/aria/menu.tsx";
import { openEvents } from "../../parts/event-link.tsx";
import { compareStore, toggleCompare } from "../../state/compare-store.ts";
import { partsOff } from "../../state/display.ts";
import { listOptionalFeatures } from "../../state/feature-choices.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { openCourse } from "../../state/open-course.ts";
import { openDataDialog } from "../../state/open-data-dialog.ts";
import { openLabs } from "../../state/open-labs.ts";
import type { Session } from "../../state/session.ts";
import { type OverlayName, toggleBreak, toggleConsole, toggleTeach } from "../../state/ui-store.ts";
import { toggleMeasure } from "../../tools/measure/measure-slot.tsx";
import { openPlayground } from "../../tools/opening/open-playground.ts";

function popover(name: OverlayName, title: string, description: string): MenuEntry {
  return {
    title,
    description,
    run: () => uiStore.setState({ course: null, popover: { name, label: title } }),
  };
}

function ifCodeRuns(...entries: readonly MenuEntry[]): readonly MenuEntry[] {
  return canRunCode() ? entries : [];
}

/** For the search and a narrow window, unless the link locks the scenario. */
export function galleryEntries(): readonly MenuEntry[] {
  if (partsOff(uiStore.getState().display).includes("lock-scenario")) return [];
  const entry = popover("scenarios", "Scenario gallery", "Open another simulation");
  return [{ ...entry, keywords: ["gallery", "scenarios"] }];
}

/** Without those that the run lacks, or that its link hides or locks. */
function runEntries(): readonly MenuEntry[] {
  const off = partsOff(uiStore.getState().display);
  const unless = (parts: readonly string[], entry: MenuEntry): readonly MenuEntry[] =>
    parts.some((part) => off.includes(part)) ? [] : [entry];
  const features = listOptionalFeatures(runStore.getState().assigns.run);
  const changed = features === undefined ? "Change them" : "Change them, add features";
  return [
    ...unless(["lock-scenario"], popover("parameters", "Parameters", `${changed} and restart the run`)),
    ...unless(["transport"], popover("details", "Run details", "Seed, stop time, hash and branches")),
  ];
}

/** Parts of other places, which only Search lists by their own names. */
export function searchOnlyEntries(): readonly MenuEntry[] {
  const off = partsOff(uiStore.getState().display);
  const hasFeatures = listOptionalFeatures(runStore.getState().assigns.run) && !off.includes("lock-scenario");
  const features: MenuEntry = {
    title: "Features",
    description: "In Parameters: add serving, security, Kubernetes and more",
    run: popover("features", "Parameters", "").run,
  };
  return [
    ...(hasFeatures ? [features] : []),
    {
      title: "Key events",
      description: "In Events: the marks of the timeline, as a list",
      run: () => openEvents({ tab: "keyEvents" }),
    },
    {
      title: "Narration",
      description: "In Events: what has happened so far, in sentences",
      run: () => openEvents({ tab: "narration" }),
    },
    ...ifCodeRuns({
      title: "Edit code in TypeScript or Python",
      description: "The editor that the Playground's Open menu leads to",
      keywords: [
        "editor",
        "TypeScript",
        "own code",
        "template",
        "example",
        "own variable",
        "cache TTL",
        "own agent",
        "own service",
      ],
      run: () => uiStore.setState({ editorOpen: true }),
    }),
  ];
}

function changeEntries(session: Session): readonly MenuEntry[] {
  const ownData = {
    title: "Use your own data",
    description: "Train a model on a table, and predict with it",
    run: () => openDataDialog(session),
  };
  const consoleEntry = {
    title: "Console",
    description: "Run Elixir on a node of this cluster",
    shortcut: "R",
    run: () => toggleConsole(uiStore),
  };
  // A published site has Elixir only in the sandbox, where a user's code runs.
  const hasConsole = publishedVersion() === undefined || Boolean(runStore.getState().code);
  return [
    {
      title: "Inject fault",
      description: "Crashes, partitions and delays, now or as a plan",
      shortcut: "D",
      run: () => toggleBreak(uiStore),
    },
    ...(hasOwnTeam(runStore.getState().assigns.run) ? [] : [ownData]),
    ...(hasConsole ? [consoleEntry] : []),
  ];
}

const ANALYSE: MenuGroup = {
  title: "Analyse",
  entries: [
    {
      title: "Measure",
      description: "Many seeds, parameter sweeps and seed search",
      shortcut: "M",
      run: toggleMeasure,
    },
    {
      title: "Compare",
      description: "This run against a variant with one change",
      shortcut: "B",
      run: () => toggleCompare(compareStore),
    },
  ],
};

export function toolGroups(session: Session): readonly MenuGroup[] {
  const groups = [
    { title: "Experiment", entries: changeEntries(session) },
    ANALYSE,
    { title: "This run", entries: runEntries() },
  ];
  return groups.filter(({ entries }) => entries.length > 0);
}

/** A published site does not have it. */
const MANUAL: MenuEntry = {
  title: "Manual",
  description: "Guides and reference, in a new tab",
  run: () => window.open("./manual/index.html", "_blank", "noopener"),
};

export const TEACH: MenuGroup = {
  title: "Teaching and help",
  entries: [
    {
      title: "Teach",
      description: "Presentation mode, figures for slides, quizzes and a live class",
      shortcut: "E",
      run: () => toggleTeach(uiStore),
    },
    ...(publishedVersion() === undefined ? [MANUAL] : []),
    {
      title: "Help and keyboard",
      description: "Shortcuts, symbols, pages and the theme",
      shortcut: "?",
      run: () => uiStore.setState({ helpOpen: true }),
    },
  ],
};

export const DASHBOARD: MenuEntry = {
  title: "Dashboard",
  description: "Leave the course for the live simulation",
  run: () => uiStore.setState({ course: null }),
};

/** For the search and a narrow window. A wide one has Course in the top bar. */
export const COURSE: MenuGroup = {
  title: "Course",
  entries: [
    {
      title: "Course",
      description: "Chapters with live figures and labs",
      keywords: ["learn", "tutorial", "lessons", "progress"],
      run: () => openCourse(),
    },
    ...ifCodeRuns(
      {
        title: "Playground",
        description: "Write and run your own Elixir, TypeScript or Python",
        keywords: [
          ...[
            "Livebook",
            "notebook",
            "run my Elixir code",
            "own application",
            "Mix project",
            "paste",
            "drop",
          ],
          ...["folder", "diagnose", "ExUnit", ".ex", ".exs"],
        ],
        run: () => openPlayground(),
      },
      {
        title: "Labs",
        description: "Write a protocol and have it checked under faults",
        keywords: ["exercise", "assignment", "homework", "autograder", "hand in", "submit"],
        run: () => openLabs(),
      },
    ),
    ...TEACH.entries,
  ],
};
