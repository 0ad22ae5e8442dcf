/** The sentences for the states that have changed since a fault. They name no cause. */

import { listedUpTo, pluralize } from "#beam/base/index.ts";
import type { StateField } from "#beam/world/state-field.ts";
import { formatNumber } from "../figures/numbers.ts";
import { nodesText } from "../incident/words.ts";
import { FIELD, type StateChange } from "./states.ts";

const TOLD_MAX = 3;
/** A field of such a name stands for the whole process. */
const OWN_STATE = /^(state|status|mode|)$/;

/** The last two segments of a module's name. */
export function shortenName(name: string): string {
  return name.replace(/^(\w+\.)+(?=\w+\.\w)/, "");
}

export function writeValue(value: StateField["value"]): string {
  return typeof value === "number" ? formatNumber(value) : value;
}

/** "3 rows". */
export function writeCount(count: number, unit: string): string {
  return pluralize(count, unit, unit === "process" ? "processes" : undefined);
}

/** The one value of all nodes, the range of their numbers, or their first atoms. */
function writeValues(values: readonly StateField["value"][]): string {
  const distinct = [...new Set(values)];
  const numbers = distinct.filter((one) => typeof one === "number");
  if (numbers.length < 2) return distinct.slice(0, 2).map(writeValue).join(" or ");
  return `${writeValue(Math.min(...numbers))}–${writeValue(Math.max(...numbers))}`;
}

/** Without a full stop. */
function describeChange({ line, field, kind, name, unit, nodes }: StateChange): string {
  const isOfMembers = line.kind === "pool" && field !== FIELD.members && kind !== "status";
  const subject = shortenName(isOfMembers ? line.note || line.label : line.label);
  const to = writeValues(nodes.map((one) => one.to));
  if (kind === "restart") return `${isOfMembers ? "A " : ""}${subject} was restarted`;
  if (kind === "status") return `${subject} ${to === "suspended" ? "was suspended" : "stopped"}`;
  if (field === FIELD.mailbox) return `The mailbox of ${subject} grew to ${to}`;
  const from = writeValues(nodes.flatMap((one) => one.from ?? []));
  const counted = unit && name === "" ? ` ${writeCount(to === "1" ? 1 : 2, unit).slice(2)}` : "";
  const step = from === "" ? `became ${to}` : `went from ${from} to ${to}${counted}`;
  if (OWN_STATE.test(name)) return `${isOfMembers ? "Each " : ""}${subject} ${step}`;
  return `In ${isOfMembers ? "each " : ""}${subject}, ${name} ${step}`;
}

/** One sentence for each of the first processes, with its most telling change, and where that happened. */
export function describeChanges(changes: readonly StateChange[], nodeCount: number): readonly string[] {
  const firsts = changes.filter((one) => changes.find(({ line }) => line.id === one.line.id) === one);
  const describePlace = ({ nodes }: StateChange): string =>
    nodes.length < nodeCount
      ? nodesText(nodes.map(({ node }) => node))
      : nodeCount === 2
        ? "both nodes"
        : `all ${nodeCount} nodes`;
  const restarts = firsts.filter(({ kind }) => kind === "restart");
  const isJoined = (one: StateChange): boolean =>
    restarts.length > 1 && restarts.includes(one) && describePlace(one) === describePlace(restarts[0] ?? one);
  const joined = restarts.filter(isJoined).map(({ line }) => shortenName(line.label));
  const told = firsts.filter((one) => !isJoined(one) || one === restarts[0]).slice(0, TOLD_MAX);
  const places = told.map(describePlace);
  const isShared = new Set(places).size === 1;
  const sentences = told.map((one, at) => {
    const text =
      isJoined(one) && joined.length > 1
        ? `${listedUpTo(2, joined.toReversed())} were restarted`
        : describeChange(one);
    if (one.nodes.length < nodeCount) return `${text} on ${places[at]}.`;
    const isCount = one.kind === "number" || one.kind === "size";
    return `${text}${isCount && nodeCount > 1 ? " per node" : ""}.`;
  });
  const isEverywhere = isShared && nodeCount > 1 && told[0]?.nodes.length === nodeCount;
  return isEverywhere ? [...sentences, `That happened on ${places[0]}.`] : sentences;
}
