/** What stands around the questions of a teacher, for the students, in every language. */
import type { Language } from "../../analysis/lessons/lesson.ts";

const en = {
  class: "Questions",
  hide: "Put the questions aside",
  hidden: "The questions wait for you; your answers are kept.",
  show: "Back to the questions",
  question: "Question",
  of: "of",
  waiting: "The run stops at {time} and asks.",
  playThere: "Play up to there",
  goThere: "Go there at once",
  answer: "Answer",
  skip: "I do not know",
  done: "That was all. Give this code to your teacher:",
  copy: "Copy the code",
  copied: "Copied. Send it to your teacher.",
  notCopied: "This browser does not let the page copy. Read the code aloud, or type it.",
  aloud: "To read aloud: groups of four, 0 is always zero, and there are no letters I, L, O and U.",
  name: "Name before the code, if you like",
  yours: "Your answers",
  none: "no answer",
  right: "right",
  wrong: "not quite",
  again: "Answer once more",
  stored: "Your answers stay in this browser; the code holds nothing else about you.",
  readable: "These can still be read:",
  askAgain: "Ask for the link again; codes of a damaged link could not be read.",
};

export type ClassWords = Readonly<Record<keyof typeof en, string>>;

const de: ClassWords = {
  class: "Fragen",
  hide: "Fragen beiseitelegen",
  hidden: "Die Fragen warten auf dich; deine Antworten bleiben.",
  show: "Zurück zu den Fragen",
  question: "Frage",
  of: "von",
  waiting: "Der Lauf hält bei {time} an und fragt.",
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
