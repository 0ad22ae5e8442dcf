/** Commands that load when the palette first opens: faults, chapters and their sections, labs and glossary terms. */

import { useEffect, useMemo, useState } from "react";
import type { ChapterEntry } from "../../catalog/chapter-entry.ts";
import { useStoredChapters } from "../../catalog/course/search.ts";
import { LABS } from "../../catalog/labs.ts";
import type { FaultFacade } from "../../host/fault-facade.ts";
import { loadFaults } from "../../host/load-faults.ts";
import { useGlossary } from "../glossary/use-glossary.ts";
import { useRun } from "../state/hooks.ts";
import { openCourse } from "../state/open-course.ts";
import { openLabs } from "../state/open-labs.ts";
import { type Command, wordCommands } from "./command.ts";
import { ABOUT_THIS_RUN } from "./open-palette.ts";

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
      ...LAB_COMMANDS,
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
