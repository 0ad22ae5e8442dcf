/** The menus of the top bar. A narrow window has all their entries in one. */
import type { ReactNode } from "react";
import { Menu, type MenuGroup } from "../aria/menu.tsx";
import type { OverlayProps } from "../aria/popover.tsx";
import { toggleMeasure } from "../measure/measure-slot.tsx";
import { startDemo } from "../shell/demo-slot.tsx";
import { toggleEditor } from "../shell/editor-slot.tsx";
import { compareStore, toggleCompare } from "../state/compare-store.ts";
import { uiStore } from "../state/hooks.ts";
import { openLabs } from "../state/open-labs.ts";
import { toggleBreak, toggleConsole, toggleLessons, toggleTeach } from "../state/ui-store.ts";
import { useShareGroups } from "./share-entries.ts";

const RUN: MenuGroup = {
  title: "Run",
  entries: [
    { title: "3-minute demo", description: "Learning, a crash and a replay, with captions", run: startDemo },
    {
      title: "Inject fault",
      description: "Crashes, partitions and delays, now or as a plan",
      shortcut: "D",
      run: () => toggleBreak(uiStore),
    },
    {
      title: "Edit code",
      description: "Write and run your own Elixir, TypeScript or Python",
      run: toggleEditor,
    },
    {
      title: "Console",
      description: "Run Elixir on a node of this cluster",
      shortcut: "R",
      run: () => toggleConsole(uiStore),
    },
    {
      title: "Search",
      description: "Every command, scenario and term by name",
      shortcut: "Ctrl K",
      run: () => uiStore.setState({ paletteOpen: true }),
    },
  ],
};

const ANALYSE: MenuGroup = {
  title: "Analyse",
  entries: [
    {
      title: "Measure",
      description: "Statistics over many seeds, and seed search",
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

const LEARN: MenuGroup = {
  title: "Learn",
  entries: [
    {
      title: "Lessons",
      description: "Predict, run, explain",
      shortcut: "L",
      run: () => toggleLessons(uiStore),
    },
    {
      title: "Labs",
      description: "Write a protocol and have it checked under faults",
      run: () => openLabs(),
    },
    {
      title: "Teach",
      description: "Quizzes, talks, and a live class with phones",
      shortcut: "E",
      run: () => toggleTeach(uiStore),
    },
    {
      title: "Present",
      description: "Large text and no tools, for a projector",
      // What a link has locked stays locked.
      run: () => uiStore.setState(({ display }) => ({ display: { ...display, frame: "present" } })),
    },
    {
      title: "Manual",
      description: "Guides and reference, in a new tab",
      run: () => window.open("./manual/index.html", "_blank", "noopener"),
    },
    {
      title: "Help and keyboard",
      description: "Shortcuts, symbols and pages",
      shortcut: "?",
      run: () => uiStore.setState({ helpOpen: true }),
    },
  ],
};

export function AnalyseMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={[ANALYSE]} />;
}

export function LearnMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={[LEARN]} />;
}

export function ShareMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={useShareGroups()} />;
}

export function AllToolsMenu(overlay: OverlayProps): ReactNode {
  return <Menu {...overlay} groups={[RUN, ANALYSE, LEARN, ...useShareGroups()]} />;
}
