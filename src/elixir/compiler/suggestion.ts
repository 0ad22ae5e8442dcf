/** Finds the function that a call of an undefined one most likely means. */

import { editDistance } from "../../engine/base/index.ts";
import { isKinoAbsent } from "../natives/kino.ts";
import { findModule } from "../runtime/modules.ts";
import { moduleText } from "../terms/kinds.ts";

/** A name of this length may have two mistakes. In a shorter one, two give another word. */
const LONG_NAME = 10;

const lettersOf = (name: string): string => [...name].sort().join("");

/** Two swapped letters are one mistake. */
function mistakesIn(typed: string, name: string): number {
  const distance = editDistance(typed, name);
  return distance === 2 && lettersOf(typed) === lettersOf(name) ? 1 : distance;
}

/** `Enum.map/2` for `mpa/2` or `map/3`. Undefined unless only the name is a little wrong, or only the arity. */
export function suggestionFor(module: string, key: string): string | undefined {
  if (isKinoAbsent(module)) return undefined;
  const slash = key.lastIndexOf("/");
  const [typed, arity] = [key.slice(0, slash), Number(key.slice(slash + 1))];
  const allowed = typed.length >= LONG_NAME ? 2 : 1;
  const [best] = [...(findModule(module)?.functions.values() ?? [])]
    .filter(({ kind, name }) => !kind.endsWith("p") && /^[a-z]/.test(name))
    .filter(({ name }) => Math.abs(name.length - typed.length) <= allowed)
    .map((one) => ({ one, mistakes: mistakesIn(typed, one.name), gap: Math.abs(one.arity - arity) }))
    .filter(({ mistakes, gap }) => mistakes <= allowed && (mistakes === 0) !== (gap === 0))
    .sort((a, b) => a.mistakes - b.mistakes || a.gap - b.gap);
  return best && `${moduleText(module)}.${best.one.name}/${best.one.arity}`;
}
