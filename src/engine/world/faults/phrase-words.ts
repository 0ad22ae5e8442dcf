/** How a plan writes a target or a field; `read-values.ts` reads the same value back. */

import type { FieldType, TargetKind } from "./action-spec.ts";

/** Unquoted names are read in lower case. */
const WORD = /^[a-z_][a-z0-9_]*$/;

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

/** Choices are written as words: `read only`. */
export function spaced(choice: string): string {
  return choice.replaceAll("_", " ");
}
