/** The sentences for the proposals of a user's own team. */

import { listed, pluralize } from "#beam/base/index.ts";
import { variableTitle } from "../narration/variable-wording.ts";
import type { Change, TeamSteps, ValuePath } from "./incident.ts";
import { shortValue } from "./words.ts";

/** More variables than these are only counted. */
const VARIABLES_NAMED = 2;

function formatValue({ words }: ValuePath, value: string | number | undefined): string {
  return shortValue(String(value)) + (words.unit ? ` ${words.unit}` : "");
}

/** The numbers at which a path changed its direction. */
function listTurns({ values }: ValuePath): readonly number[] {
  const numbers = values.map(Number);
  return numbers.filter((one, at) => (one - (numbers[at - 1] ?? one)) * ((numbers[at + 1] ?? one) - one) < 0);
}

/** "raised the workers from 3 to 24". A value that turned once is told with its turning point. */
function describePath(path: ValuePath): string {
  const { words, values } = path;
  const subject = `${words.title ? "the " : ""}${variableTitle(words)}`;
  const [from, to] = [formatValue(path, values[0]), formatValue(path, values.at(-1))];
  const [isNumeric, turns] = [values.map(Number).every(Number.isFinite), listTurns(path)];
  if (!isNumeric || turns.length > 1)
    return from === to
      ? `changed ${subject} and returned to ${to}`
      : `${isNumeric ? "changed" : "switched"} ${subject} from ${from} to ${to}`;
  const [verb, reverse] =
    Number(values[1]) > Number(values[0]) ? ["raised", "lowered"] : ["lowered", "raised"];
  if (turns.length === 0) return `${verb} ${subject} from ${from} to ${to}`;
  return `${verb} ${subject} from ${from} to ${formatValue(path, turns[0])}, then ${reverse} that to ${to}`;
}

/** The range of a single variable that went up and down. Otherwise it is empty. */
function describeRange([path, other]: readonly ValuePath[]): string {
  if (!path || other || listTurns(path).length < 2) return "";
  const numbers = path.values.map(Number);
  return `, between ${formatValue(path, Math.min(...numbers))} and ${formatValue(path, Math.max(...numbers))}`;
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
    ...(steps > 1 ? [`They took ${steps} steps${describeRange(paths)}.`] : tally),
    ...(rejected > 0 ? [`They rejected ${pluralize(rejected, "other proposal")}.`] : []),
  ];
}
