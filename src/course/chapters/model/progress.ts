/** How far a reader is in a chapter, and when a section or a chapter is done. */

import type { ChapterOutline, SectionEntry } from "./chapter.ts";

export interface ChapterProgress {
  /** The sections whose heading and then end the reader has seen. */
  readonly read: readonly string[];
  /** By prediction, the guess in the form that links use; null where it was skipped. */
  readonly answers: Readonly<Record<string, string | null>>;
  /** The ids of the solved exercises, and the `goalKey` of each goal that was met. */
  readonly solved: readonly string[];
  /** By exercise, the reader's code. In a teacher's chapter, the key is `own:` and the exercise's id. */
  readonly code: Readonly<Record<string, string>>;
}

export const NOT_BEGUN: ChapterProgress = { read: [], answers: {}, solved: [], code: {} };

/** Goals share the list of the exercises, which older versions of the page keep when they store or merge progress. */
export function goalKey(figure: string): string {
  return `goal:${figure}`;
}

export interface Standing {
  /** The sections that have goals, all of which are met. A section or a chapter can be done without them. */
  readonly sectionsWithGoalsMet: readonly string[];
  readonly doneSections: readonly string[];
  readonly isDone: boolean;
}

/** A chapter is done without them, and its slides leave them out. */
export const OPTIONAL_SECTIONS: readonly string[] = ["further-exercises", "sources"];

const isRequired = ({ id, isOptional }: SectionEntry): boolean =>
  !(isOptional || OPTIONAL_SECTIONS.includes(id));

/** A chapter is done when it is read, its predictions are made, and one of its labs or exercises is passed. */
export function standingIn(
  { sections }: Pick<ChapterOutline, "sections">,
  { read, answers, solved }: ChapterProgress,
  hasPassed: (lab: string) => boolean,
): Standing {
  // A rewritten section may ask new questions, which must not take a finished chapter away from its reader.
  const isStudied = ({ id, formerIds = [], predictions }: SectionEntry): boolean =>
    formerIds.some((former) => read.includes(former)) ||
    (read.includes(id) && predictions.every((prediction) => Object.hasOwn(answers, prediction)));
  const isPractised = (among: readonly SectionEntry[]): boolean => {
    const tasks = among.flatMap(({ exercises, labs }) => [
      ...exercises.map((id) => solved.includes(id)),
      ...labs.map(hasPassed),
    ]);
    return tasks.length === 0 || tasks.includes(true);
  };
  return {
    sectionsWithGoalsMet: sections
      .filter(({ goals }) => goals?.every((id) => solved.includes(goalKey(id))))
      .map(({ id }) => id),
    doneSections: sections.filter((one) => isStudied(one) && isPractised([one])).map(({ id }) => id),
    isDone: sections.every((one) => !isRequired(one) || isStudied(one)) && isPractised(sections),
  };
}

const OTHER_CODE = "# From the progress file:";

/** Where both have code for an exercise, the other's is kept below as a comment. */
function mergeCode(own: string, other: string): string {
  const comment = `${OTHER_CODE}\n${other.replace(/^/gm, "# ")}`;
  if (own.startsWith(other) || own.includes(comment)) return own;
  return other.startsWith(own) ? other : `${own}\n\n${comment}`;
}

export function mergeChapter(own: ChapterProgress, other: ChapterProgress): ChapterProgress {
  const code = new Map(Object.entries(other.code));
  for (const [id, text] of Object.entries(own.code)) code.set(id, mergeCode(text, code.get(id) ?? ""));
  const guessed = Object.entries(own.answers).filter(([, guess]) => guess !== null);
  return {
    read: [...new Set([...own.read, ...other.read])],
    answers: { ...own.answers, ...other.answers, ...Object.fromEntries(guessed) },
    solved: [...new Set([...own.solved, ...other.solved])],
    code: Object.fromEntries(code),
  };
}
