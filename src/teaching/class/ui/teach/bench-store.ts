/**
 * The teacher's state, stored only in this browser: draft questions, locked controls and students' answers.
 *
 * Invariants
 * - Invalid or missing storage gives an empty state, and invalid storage is set aside; nothing here throws.
 * - Questions shared in a link are remembered as they were, so that editing them later loses no answers.
 * - Only the teacher deletes a draft: one that is replaced is kept.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import type { Lock, Part } from "../../../../web/state/display.ts";
import { readKept } from "../../../../web/state/kept-text.ts";
import type { Slide } from "../../../../web/state/teach/deck.ts";
import { setAside, writeAfterCopies } from "./unreadable.ts";

export type BenchTab = "questions" | "link" | "answers" | "live" | "talk";

/** The raw form fields of a question, which draft.ts parses. */
export interface DraftQuestion {
  readonly kind: "one" | "some" | "number";
  readonly atUs: number;
  readonly text: string;
  /** One option to a line, a star before the right ones. */
  readonly options: string;
  readonly min: string;
  readonly max: string;
  readonly step: string;
  readonly unit: string;
  /** Empty where no right answer is given. */
  readonly right: string;
  readonly tolerance: string;
  readonly explanation?: string;
  /** Absent until the teacher chooses a moment. */
  readonly explainAtUs?: number;
}

export type Draft = Pick<Bench, "title" | "intro" | "questions" | "lock" | "hide">;

export interface EarlierDraft {
  readonly draft: Draft;
  /** The link to the run that its questions are about. */
  readonly hash: string;
}

export interface Bench {
  readonly tab: BenchTab;
  readonly title: string;
  /** Shown above every question. */
  readonly intro: string;
  readonly questions: readonly DraftQuestion[];
  readonly lock: readonly Lock[];
  readonly hide: readonly Part[];
  /** The link to the run that the questions are about; empty while it is not known. */
  readonly hash: string;
  /** The newest first. */
  readonly earlier: readonly EarlierDraft[];
  /** What the students have sent, as it was pasted. */
  readonly pasted: string;
  /** The sheets that were shared, encoded as in their links, newest last. */
  readonly sent: readonly string[];
  /** Moments to present, in their order. */
  readonly talk: readonly Slide[];
}

export const EMPTY_BENCH: Bench = {
  tab: "questions",
  title: "",
  intro: "",
  questions: [],
  lock: ["faults", "seed", "scenario"],
  hide: [],
  hash: "",
  earlier: [],
  pasted: "",
  sent: [],
  talk: [],
};

const STORAGE_KEY = "mabeam.teach";
const SENT_MAX = 30;
const LISTS_OF_TEXTS: readonly string[] = ["lock", "hide", "sent"] satisfies (keyof Bench)[];

export const benchStore: StoreApi<Bench> = createStore<Bench>(() => parseBench(readKept(STORAGE_KEY)));

benchStore.subscribe((bench) => writeAfterCopies(STORAGE_KEY, JSON.stringify(bench)));

export function remember(ask: string): void {
  const { sent } = benchStore.getState();
  if (sent.at(-1) !== ask)
    benchStore.setState({ sent: [...sent.filter((other) => other !== ask), ask].slice(-SENT_MAX) });
}

/** Returns the draft that was set aside, unless it was empty or is the same. `hash` links to its run, and `nextHash` to that of `next`. */
export function replaceDraft(next: Partial<Draft>, hash: string, nextHash = ""): Draft | undefined {
  const { title, intro, questions, lock, hide, earlier } = benchStore.getState();
  const draft = { title, intro, questions, lock, hide };
  const isSame = (other: Draft): boolean => JSON.stringify(other) === JSON.stringify(draft);
  const isKept = (title !== "" || intro !== "" || questions.length > 0) && !isSame({ ...draft, ...next });
  const kept = isKept ? [{ draft, hash }, ...earlier.filter((one) => !isSame(one.draft))] : earlier;
  benchStore.setState({ ...next, hash: nextHash, earlier: kept });
  return isKept ? draft : undefined;
}

export function forgetDraft(draft: EarlierDraft): void {
  benchStore.setState(({ earlier }) => ({ earlier: earlier.filter((other) => other !== draft) }));
}

export function changeQuestion(place: number, change: Partial<DraftQuestion>): void {
  const { questions } = benchStore.getState();
  benchStore.setState({ questions: questions.map((one, i) => (i === place ? { ...one, ...change } : one)) });
}

/** Parses the stored state. Invalid fields get their defaults, and the text is then set aside. */
export function parseBench(text: string | null): Bench {
  try {
    const stored = JSON.parse(text ?? "{}") as Partial<Record<keyof Bench, unknown>>;
    const fits = ([key, initial]: [string, unknown]): boolean => {
      const value = stored[key as keyof Bench];
      if (!Array.isArray(initial)) return typeof value === typeof initial;
      const type = LISTS_OF_TEXTS.includes(key) ? "string" : "object";
      return Array.isArray(value) && value.every((one) => one !== null && typeof one === type);
    };
    const kept = Object.entries(EMPTY_BENCH).filter(fits);
    if (kept.length < Object.keys(stored).length) setAside(STORAGE_KEY, text ?? "");
    return { ...EMPTY_BENCH, ...Object.fromEntries(kept.map(([key]) => [key, stored[key as keyof Bench]])) };
  } catch {
    setAside(STORAGE_KEY, text ?? "");
    return EMPTY_BENCH;
  }
}
