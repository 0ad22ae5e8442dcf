/**
 * The teacher's state, stored only in this browser: draft questions, locked controls and students' answers.
 *
 * Invariants
 * - What cannot be read of the stored record is left out and set aside; nothing here throws.
 * - Questions shared in a link are remembered as they were, so that editing them later loses no answers.
 * - Only the teacher deletes a draft: one that is replaced is kept.
 */
import * as v from "valibot";
import type { StoreApi } from "zustand/vanilla";
import { LOCKS, type Lock, PARTS, type Part } from "#dashboard/state/display.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { changedFields, createSharedStore, type Versions } from "#dashboard/state/storage/shared-store.ts";
import { fieldsOf, isText, validItems } from "#dashboard/state/storage/stored-record.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import type { Slide } from "../../../migrations/ui/deck.ts";

const TABS = ["present", "questions", "link", "answers", "live"] as const;
export type BenchTab = (typeof TABS)[number];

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
  /** The talk of a release up to 0.7.0, until the course has made a chapter of it. */
  readonly talk: readonly Slide[];
}

export const EMPTY_BENCH: Bench = {
  tab: "present",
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

const SENT_MAX = 30;

const text = v.string();
const QUESTION = v.object({
  kind: v.picklist(["one", "some", "number"]),
  atUs: v.number(),
  ...v.entriesFromList(["text", "options", "min", "max", "step", "unit", "right", "tolerance"], text),
  explanation: v.optional(text),
  explainAtUs: v.optional(v.number()),
});
const EARLIER_DRAFT = v.object({
  draft: v.object({
    title: text,
    intro: text,
    questions: v.array(QUESTION),
    lock: v.array(text),
    hide: v.array(text),
  }),
  hash: text,
});
const SLIDE = v.object({ caption: text, hash: text });

export const benchStore: StoreApi<Bench> = createSharedStore<Bench>("mabeam.teach", {
  initial: EMPTY_BENCH,
  salvage: salvageBench,
  upgrade: (json) => (fieldsOf(json)["tab"] === "talk" ? { ...fieldsOf(json), tab: "present" } : json),
  perTab: ["tab"],
  merge: keepBoth,
});

/** Where two tabs have changed the same field, lists and pasted answers are joined, and the other tab's draft becomes an earlier one. */
function keepBoth({ base, own, stored }: Versions<Bench>): Partial<Bench> {
  const differences = [changedFields(base, own), changedFields(base, stored), changedFields(own, stored)];
  const conflicts = (name: string): boolean => differences.every((fields) => name in fields);
  const joined = <T>(listOf: (bench: Bench) => readonly T[]): readonly T[] => {
    const known = new Set([base, own].flatMap(listOf).map((item) => JSON.stringify(item)));
    return [...listOf(own), ...listOf(stored).filter((item) => !known.has(JSON.stringify(item)))];
  };
  const { title, intro, questions, lock, hide, hash } = stored;
  const setAside = ["title", "intro", "questions"].some(conflicts)
    ? [{ draft: { title, intro, questions, lock, hide }, hash }]
    : [];
  if (setAside.length > 0)
    addNotice(
      uiStore,
      "problem",
      "Another tab has also changed this quiz. Its version is kept under Earlier drafts.",
    );
  return {
    ...((setAside.length > 0 || conflicts("earlier")) && {
      earlier: [...setAside, ...joined(({ earlier }) => earlier)],
    }),
    ...(conflicts("pasted") && { pasted: joined(({ pasted }) => pasted.split("\n")).join("\n") }),
    ...(conflicts("sent") && { sent: joined(({ sent }) => sent) }),
  };
}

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

/** Invalid fields get their defaults, and invalid items of a list are left out. */
export function salvageBench(json: unknown): Bench {
  const { tab, title, intro, questions, lock, hide, hash, earlier, pasted, sent, talk } = fieldsOf(json);
  const textOf = (value: unknown): string => (isText(value) ? value : "");
  const listOf = <T>(list: unknown, schema: v.GenericSchema): readonly T[] =>
    validItems(list, (item) => v.is(schema, item));
  return {
    tab: TABS.find((known) => known === tab) ?? EMPTY_BENCH.tab,
    title: textOf(title),
    intro: textOf(intro),
    questions: listOf(questions, QUESTION),
    lock: Array.isArray(lock) ? listOf(lock, v.picklist(LOCKS)) : EMPTY_BENCH.lock,
    hide: listOf(hide, v.picklist(PARTS)),
    hash: textOf(hash),
    earlier: listOf(earlier, EARLIER_DRAFT),
    pasted: textOf(pasted),
    sent: listOf(sent, text),
    talk: listOf(talk, SLIDE),
  };
}
