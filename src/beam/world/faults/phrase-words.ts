/** How a plan writes a target or a field; `read-phrase.ts` reads the same value back. */

import type { ProposalValue } from "./action.ts";
import type { FieldType, TargetKind } from "./action-spec.ts";

/** Unquoted names are read in lower case, and `n01` as the node `n1`. */
const WORD = /^(?!n0\d)[a-z_][a-z0-9_]*$/;

/** `n1 > n2`, `n1 - n2`; a name that is not a word in quotes. */
export function writeTarget(target: string, kind: TargetKind): string {
  if (kind === "link") return writeLink(target);
  // A closing full stop is not read as part of a name.
  if (target.endsWith(".")) return JSON.stringify(target);
  return kind === "variable" && !WORD.test(target) ? JSON.stringify(target) : target;
}

function writeLink(link: string): string {
  return link.replace(/[->]/, " $& ");
}

export function writeField(value: unknown, type: FieldType): string {
  switch (type.is) {
    case "choice":
      return spaced(String(value));
    case "nodes":
      return (value as readonly string[]).join(", ");
    case "groups":
      return (value as readonly (readonly string[])[]).map((group) => group.join(", ")).join(" | ");
    case "links":
      return (value as readonly string[]).map(writeLink).join(", ");
    case "settings":
      return (value as readonly string[]).map((text) => text.replace("=", " = ")).join(" and ");
    case "value":
      return typeof value === "string" ? JSON.stringify(value) : String(value);
    default:
      return String(value);
  }
}

/** A name or value for people to read. It has quotes only where a plan would read something else without them. */
export function describeValue(value: ProposalValue): string {
  if (typeof value !== "string") return String(value);
  const isPath = value.split(".").every((word) => WORD.test(word)) && !/^(true$|false$|n\d+\.)/.test(value);
  return isPath || isCollection(value) ? value : JSON.stringify(value);
}

/** An object or array, as a plan's reader writes it. */
function isCollection(text: string): boolean {
  try {
    return /^[{[]/.test(text) && JSON.stringify(JSON.parse(text)) === text;
  } catch {
    return false;
  }
}

/** Choices are written as words: `read only`. */
export function spaced(choice: string): string {
  return choice.replaceAll("_", " ");
}
