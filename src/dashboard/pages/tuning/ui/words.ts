/** How the Tuning page names a variable, its values and the steps of its path. */

import type { VariableWords } from "#analysis/narration/variable-wording.ts";
import { nameSubject } from "#analysis/variants/verdict.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { placeText } from "../../../parts/picture/search/scales.ts";
import type { Step } from "../view/assigns.ts";

/** The one word for a value of the variable. */
export function nameValue(words: VariableWords): "size" | "value" {
  return nameSubject(words).endsWith(" size") ? "size" : "value";
}

/** "250 ms". */
export function formatValue({ unit }: VariableWords, value: VariableValue): string {
  return `${placeText([value])}${unit === undefined ? "" : `\u00a0${unit}`}`;
}

/** What led to a step, as a label beside it. */
export function describeStep(words: VariableWords, { cause, value, triedCount, moves }: Step): string {
  const text = placeText([value]);
  if (triedCount > 1 && cause === "agents") return `tried ${triedCount} ${nameValue(words)}s, chose ${text}`;
  return {
    start: `began at ${text}`,
    agents: `chose ${text}`,
    controller: `controller: ${placeText([moves[0]?.from ?? value])} to ${text}`,
    adopted: `agreed on ${text}`,
    pinned: `fixed at ${text}`,
    user: `you proposed ${text}`,
    script: `the script proposed ${text}`,
    forced: `forced to ${text}`,
    rollback: `rolled back to ${text}`,
    undo: `guard went back to ${text}`,
  }[cause];
}
