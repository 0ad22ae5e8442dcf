/** The students' UI text for a teacher's questions, in every language. */
import type { Language } from "../../analysis/lessons/lesson.ts";

const en = {
  class: "Questions",
  hide: "Hide the questions",
  hidden: "The questions are hidden; your answers are kept.",
  show: "Back to the questions",
  question: "Question",
  of: "of",
  waiting: "The next question is at {time}.",
  playThere: "Play to the question",
  goThere: "Skip to the question",
  answer: "Answer",
  skip: "I do not know",
  done: "All done. Give this code to your teacher:",
  copy: "Copy the code",
  copied: "Copied. Send it to your teacher.",
  notCopied: "The browser blocked clipboard access. Read the code aloud, or type it.",
  aloud: "To read aloud: groups of four, 0 is always zero, and there are no letters I, L, O and U.",
  name: "Name to add to the code (optional)",
  yours: "Your answers",
  none: "no answer",
  right: "right",
  wrong: "not quite",
  again: "Answer again",
  stored: "Your answers stay in this browser; the code contains nothing else about you.",
  readable: "These can still be read:",
  askAgain: "Ask for the link again: result codes from a damaged link cannot be read.",
};

export type ClassWords = Readonly<Record<keyof typeof en, string>>;

const de: ClassWords = {
  class: "Fragen",
  hide: "Fragen ausblenden",
  hidden: "Die Fragen sind ausgeblendet; deine Antworten bleiben erhalten.",
  show: "Zurück zu den Fragen",
  question: "Frage",
  of: "von",
  waiting: "Die nächste Frage kommt bei {time}.",
  playThere: "Bis dorthin laufen lassen",
  goThere: "Gleich dorthin",
  answer: "Antworten",
  skip: "Weiß ich nicht",
  done: "Das war alles. Gib diesen Code deiner Lehrkraft:",
  copy: "Code kopieren",
  copied: "Kopiert. Schick ihn deiner Lehrkraft.",
  notCopied: "Dieser Browser lässt die Seite nicht kopieren. Lies den Code vor oder tippe ihn ab.",
  aloud: "Zum Vorlesen: Vierergruppen, 0 ist immer null, und es gibt kein I, L, O und U.",
  name: "Name vor dem Code, wenn du magst",
  yours: "Deine Antworten",
  none: "keine Antwort",
  right: "richtig",
  wrong: "nicht ganz",
  again: "Noch einmal antworten",
  stored: "Deine Antworten bleiben in diesem Browser; im Code steht sonst nichts über dich.",
  readable: "Diese sind noch lesbar:",
  askAgain: "Lass dir den Link noch einmal geben; Codes eines beschädigten Links wären nicht lesbar.",
};

export const CLASS_WORDS: Readonly<Record<Language, ClassWords>> = { en, de };
