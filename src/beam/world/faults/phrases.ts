/** Writes an action in the words of its `ActionSpec`: `n1 > n2 loses 30%`, `disturb n2 - n3, delay 50 ms, loss 5%`. */

import { ensure } from "../../base/index.ts";
import { type Action, fieldOf } from "./action.ts";
import type { ActionSpec, FieldSpec, Phrase } from "./action-spec.ts";
import { writeField, writeTarget } from "./phrase-words.ts";

/** `{count} times`, `{count} bad jobs`. A noun whose singular takes more than dropping the s stays plural. */
const COUNTED_NOUN = /\{(\w+)\}(?: [a-z]{3,})?? [a-z]{3,}(?<![isu]|[hisx]e)s\b/g;

/** The action as a plan says it. */
export function writePhrase(action: Action, spec: ActionSpec): string {
  const phrase = ensure(
    spec.phrases.find((candidate) => isMeant(candidate, action)),
    `no phrase says ${JSON.stringify(action)}`,
  );
  const inflected = phrase.words.replace(COUNTED_NOUN, (text, name: string) =>
    fieldOf(action, name) === 1 ? text.slice(0, -1) : text,
  );
  const words = inflected.replace(/\{(\w+)\}/g, (_, name: string) => {
    if (name === "target") return writeTarget(action.target, spec.target);
    return writeField(fieldOf(action, name), fieldNamed(spec, name).type);
  });
  const clauses = Object.entries(spec.clauses ?? {}).flatMap(([name, [before, after]]) => {
    const value = fieldOf(action, name);
    return value === undefined ? [] : [`${before}${writeField(value, fieldNamed(spec, name).type)}${after}`];
  });
  return [words, ...clauses].join(", ");
}

/** Whether the phrase has a hole for what the action has. */
function isMeant({ words, when = {} }: Phrase, action: Action): boolean {
  if (Object.entries(when).some(([name, value]) => fieldOf(action, name) !== value)) return false;
  return holesOf(words).every((name) => fieldOf(action, name) !== undefined);
}

function holesOf(words: string): readonly string[] {
  return Array.from(words.matchAll(/\{(\w+)\}/g), (match) => match[1] as string);
}

export function fieldNamed(spec: ActionSpec, name: string): FieldSpec {
  return ensure(
    spec.fields.find((field) => field.name === name),
    `${spec.kind} has no field ${name}`,
  );
}
