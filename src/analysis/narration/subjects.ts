/** Names the subject of a message in plain language, from its tag or kind. */

import type { Term } from "../../engine/kernel/index.ts";
import type { Language } from "./language.ts";

type Subjects = Readonly<Record<string, string>>;

/** In lookup order: a wrapped message is more informative than its envelope. */
const ENGLISH: Subjects = {
  timeout: "a timer message",
  EXIT: "a notice that a process has exited",
  DOWN: "a notice that a process has exited",
  append: "new log entries from the leader",
  heartbeat: "a heartbeat from the leader",
  append_reply: "a reply to the leader",
  request_vote: "a vote request",
  pre_vote: "a pre-vote request",
  vote_reply: "a reply to a vote request",
  $gen_call: "a call (a request that expects a reply)",
  $gen_cast: "a cast (a one-way message)",
};

const GERMAN: Subjects = {
  timeout: "eine Timer-Nachricht",
  EXIT: "die Nachricht vom Ende eines Prozesses",
  DOWN: "die Nachricht vom Ende eines Prozesses",
  append: "neue Log-Einträge vom Leader",
  heartbeat: "einen Heartbeat des Leaders",
  append_reply: "eine Antwort an den Leader",
  request_vote: "eine Stimmanfrage",
  pre_vote: "eine Pre-Vote-Anfrage",
  vote_reply: "eine Antwort auf eine Stimmanfrage",
  $gen_call: "einen Call (eine Anfrage mit Antwort)",
  $gen_cast: "einen Cast (eine Nachricht ohne Antwort)",
};

const SUBJECTS: Readonly<Record<Language, Subjects>> = { en: ENGLISH, de: GERMAN };
const ANY: Readonly<Record<Language, string>> = { en: "a message", de: "eine Nachricht" };

export function subjectOf(payload: Term, language: Language): string {
  const words = wordsIn(payload, 0);
  const known = Object.keys(ENGLISH).find((word) => words.includes(word));
  return (known === undefined ? undefined : SUBJECTS[language][known]) ?? ANY[language];
}

const DEPTH_MAX = 3;

function wordsIn(term: Term, depth: number): readonly string[] {
  if (typeof term === "string") return [term];
  if (depth > DEPTH_MAX || typeof term !== "object" || term === null || ArrayBuffer.isView(term)) return [];
  if (Array.isArray(term))
    return (term as readonly Term[]).slice(0, 3).flatMap((item) => wordsIn(item, depth + 1));
  const { kind } = term as { readonly kind?: Term };
  return typeof kind === "string" ? [kind] : [];
}
