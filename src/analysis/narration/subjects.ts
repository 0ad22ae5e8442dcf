/** Names the subject of a message in plain language, from its tag or kind. */

import type { Term } from "../../engine/kernel/index.ts";
import type { Language } from "../lessons/lesson.ts";

type Subjects = Readonly<Record<string, string>>;

/** In the order in which they are looked for: what is inside an envelope tells more than the envelope. */
const ENGLISH: Subjects = {
  timeout: "its own alarm",
  EXIT: "the news that a process has ended",
  DOWN: "the news that a process has ended",
  append: "what is new from the leader",
  heartbeat: "a sign of life of the leader",
  append_reply: "an answer to the leader",
  request_vote: "a request for its vote",
  pre_vote: "the question whether it could win an election",
  vote_reply: "an answer to a request for votes",
  $gen_call: "a question that wants an answer",
  $gen_cast: "a notice",
};

const GERMAN: Subjects = {
  timeout: "den eigenen Wecker",
  EXIT: "die Nachricht vom Ende eines Prozesses",
  DOWN: "die Nachricht vom Ende eines Prozesses",
  append: "Neues vom Anführer",
  heartbeat: "ein Lebenszeichen des Anführers",
  append_reply: "eine Antwort an den Anführer",
  request_vote: "eine Bitte um Stimmen",
  pre_vote: "die Frage, ob eine Wahl zu gewinnen wäre",
  vote_reply: "eine Antwort auf die Bitte um Stimmen",
  $gen_call: "eine Frage, die eine Antwort will",
  $gen_cast: "eine Mitteilung",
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
