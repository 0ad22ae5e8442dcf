/** The sentences for the proposals of a user's own team. */

import { listed, pluralize } from "../../engine/base/index.ts";
import { variableTitle } from "../tuning/variable-wording.ts";
import type { Change, TeamSteps, ValuePath } from "./incident.ts";
import { shortValue } from "./words.ts";

/** More variables than these are only counted. */
const VARIABLES_NAMED = 2;

/** "raised the workers from 3 to 24". A value that went both ways is told with its turning point, or with its range. */
function describePath({ words, values }: ValuePath): string {
  const subject = `${words.title ? "the " : ""}${variableTitle(words)}`;
  const text = (value: string | number | undefined): string =>
    shortValue(String(value)) + (words.unit ? ` ${words.unit}` : "");
  const [from, to, numbers] = [text(values[0]), text(values.at(-1)), values.map(Number)];
  if (!numbers.every(Number.isFinite))
    return from === to
      ? `changed ${subject} and returned to ${to}`
      : `switched ${subject} from ${from} to ${to}`;
  const rises = numbers.slice(1).map((value, at) => value > (numbers[at] ?? value));
  const turns = values.filter((_, at) => at > 0 && at < rises.length && rises[at] !== rises[at - 1]);
  const [verb, reverse] = rises[0] ? ["raised", "lowered"] : ["lowered", "raised"];
  if (turns.length === 0) return `${verb} ${subject} from ${from} to ${to}`;
  if (turns.length === 1)
    return `${verb} ${subject} from ${from} to ${text(turns[0])}, then ${reverse} that to ${to}`;
  return `moved ${subject} between ${text(Math.min(...numbers))} and ${text(Math.max(...numbers))}, last to ${to}`;
}

/** The predicate of a sentence about the agents. */
function describePaths(paths: readonly ValuePath[]): string {
  const others = paths.length - VARIABLES_NAMED;
  return listed([
    ...paths.slice(0, VARIABLES_NAMED).map(describePath),
    ...(others > 0 ? [`changed ${pluralize(others, "other setting")}`] : []),
  ]);
}

/** As `describePaths`, for one step. */
export function describeStep(changes: readonly Change[]): string {
  return describePaths(changes.map(({ words, from, to }) => ({ words, values: [from, to] })));
}

/** For a team that has changed a value. `tally` is the sentence on the newest vote. */
export function describeSteps(
  { paths, steps, rejected }: TeamSteps,
  tally: readonly string[],
): readonly string[] {
  return [
    `The agents ${describePaths(paths)}.`,
    ...(steps > 1 ? [`They took ${steps} steps.`] : tally),
    ...(rejected > 0 ? [`They rejected ${pluralize(rejected, "other proposal")}.`] : []),
  ];
}
