/** Narrates an input in the past tense: the sentence that ends a chain of causes. The wording is the action's own. */

import type { ActionSet } from "../../engine/world/faults/action-set.ts";
import { type Action, describeAction } from "../../engine/world/input.ts";
import type { Language } from "../lessons/lesson.ts";

const WORDS = {
  en: { you: "You", script: "The script", did: "did this" },
  de: { you: "Du hast", script: "Das Skript hat", did: "dies getan" },
} as const;

export interface InputAuthor {
  readonly who: "you" | "script";
  /** A killed process is called by the name it had, where that is known. */
  readonly processName: (pid: string) => string;
  readonly language?: Language;
}

export function describeInput(
  action: Action,
  actions: ActionSet,
  { who, processName, language = "en" }: InputAuthor,
): string {
  const spec = actions.find(action.kind);
  const words = WORDS[language];
  if (spec?.narration === undefined) return `${words[who]} ${words.did}: ${describeAction(action, actions)}`;
  const { narration, family } = spec;
  const target = family === "process" ? processName(action.target) : action.target;
  return narration[language]?.(action, words[who], target) ?? narration.en(action, WORDS.en[who], target);
}
