/** Converts between the plain data of the platform's agents and the terms of a user's Elixir callbacks. */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import { pairsIn } from "../project/feature-options.ts";
import { stringOf, textOf } from "../terms/binaries.ts";
import { isBinary, isEmptyList, isMap, isNumber, isRef, isTreeMap, isTuple } from "../terms/kinds.ts";
import { itemsOf, lengthOf, listOf } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";
import { structName } from "../terms/maps.ts";
import { toNumber } from "../terms/numbers.ts";
import { same } from "../terms/order.ts";
import { callbackError, printed, runFields } from "./agent-callbacks.ts";
import type { Callback } from "./agent-functions.ts";
import type { AgentKind, Team } from "./agent-team.ts";

const DECISIONS = ["accept", "reject", "abstain"] as const;
const SERVER_RESULTS = ["noreply", "reply", "ok", "stop"];

interface Facts {
  readonly name: string;
  readonly index: number;
  readonly peers: readonly string[];
  readonly from: string | null;
  readonly neighbours?: readonly string[];
}

interface Ballot {
  readonly proposer: string;
  readonly changes: readonly { readonly variable: string; readonly from: Term; readonly to: Term }[];
}

interface Outcome {
  readonly variable: string;
  readonly value: Term;
  readonly isAccepted: boolean;
  readonly reason: string | null;
}

export function agentTerm({ module }: AgentKind, { name, index, peers, from, neighbours }: Facts): Term {
  return {
    name,
    index,
    kind: module,
    peers: listOf(peers),
    from,
    ...(neighbours && { neighbours: listOf(neighbours) }),
  };
}

export function ballotTerms({ variables }: Team, { proposer, changes }: Ballot): Term[] {
  return changes.map(({ variable, from, to }) => ({
    variable,
    from: variables.termOf(variable, from),
    to: variables.termOf(variable, to),
    proposer,
  }));
}

/** Converts the outcome of a proposal to an Elixir term. Every other message was made by Elixir code, and is returned as it is. */
export function messageTerm({ variables }: Team, message: Term): Term {
  const outcome = isTagged(message, "decided") ? (message[1] as Partial<Outcome> | null) : undefined;
  if (typeof outcome?.isAccepted !== "boolean") return message;
  const { variable, value, isAccepted, reason } = outcome as Outcome;
  return [
    "decided",
    {
      variable,
      value: variables.termOf(variable, value),
      "accepted?": isAccepted,
      reason: reason === null ? null : stringOf(reason),
    },
  ];
}

/** Whether the callback probably forgot to return its state: the result looks like that of a final `if`, `send_to`, timer or `for`. */
function isForgottenState(next: Term, before: Term): boolean {
  if (before === undefined) return false;
  if (next === null || next === "ok") return true;
  if (isRef(next)) return !isRef(before) && before !== null;
  if (isEmptyList(next)) return isMap(before);
  return itemsOf(before) === undefined && itemsOf(next)?.every((one) => one === "ok" || isRef(one)) === true;
}

/** Returns the next state, or throws a `CallbackError` if `next` cannot be meant as one. `before` is undefined for `init/1`. */
export function checkedState(
  { program }: Team,
  kind: AgentKind,
  name: Callback,
  { before, next }: { readonly before: Term; readonly next: Term },
): Term {
  const isServerResult = isTuple(next) && next.length > 1 && SERVER_RESULTS.includes(next[0] as string);
  // An equal state is no change, so the platform need not save and replicate it.
  if (before !== undefined && same(next, before)) return before;
  if (!isServerResult && !isForgottenState(next, before)) return next;
  const advice = isServerResult
    ? "return the state itself, without the tuple of a GenServer"
    : "its last expression must be the next state, also in the else of an if";
  throw callbackError(kind, name, `it returned ${printed(next, program)}; ${advice}`);
}

/** Converts the result of `handle_vote/3` to a vote. Throws a `CallbackError` if it is not one. */
export function voteOf(
  { program }: Team,
  kind: AgentKind,
  result: Term,
): { readonly decision: (typeof DECISIONS)[number]; readonly reason?: string } {
  const [given, reason] = isTuple(result) && result.length === 2 ? result : [result];
  const decision = DECISIONS.find((one) => one === given);
  if (decision !== undefined && reason === undefined) return { decision };
  if (decision !== undefined && isBinary(reason)) return { decision, reason: textOf(reason) };
  const problem = `it returned ${printed(result, program)}; a vote is :accept, :reject or :abstain, alone or as {decision, "reason"}`;
  throw callbackError(kind, "handle_vote", problem);
}

/** The fields of the library's structs, such as those of a MapSet, mean nothing to a user. */
function isOpaque({ program }: Team, term: Term): boolean {
  const struct = structName(term);
  return struct !== undefined && !program.modules.has(struct);
}

/** The names and terms that pages and exports show of a state. */
export function fieldsOf(team: Team, kind: AgentKind, state: Term): readonly (readonly [string, Term])[] {
  const definition = kind.callback("fields");
  const shown = definition === undefined ? state : runFields(team, kind, definition, state);
  const pairs = isOpaque(team, shown) || isEmptyList(shown) ? undefined : pairsIn(shown);
  return (pairs ?? [["state", shown] as const]).filter(([name]) => name !== "__struct__");
}

/** Numbers, booleans and strings are shown as they are, and other values as Elixir prints them. */
export function fieldValue({ program }: Team, value: Term): number | boolean | string {
  if (isNumber(value)) return toNumber(value);
  if (typeof value === "boolean") return value;
  const text = printed(value, program);
  // Elixir prints a binary between quotes only if it is readable text.
  return isBinary(value) && text.startsWith('"') ? textOf(value) : text;
}

/** A map's key as a part of a field's name. The key `{:cold, :left}` gives `cold.left`. */
function keyText(team: Team, key: Term): string {
  if (isTuple(key)) return key.map((part) => keyText(team, part)).join(".");
  return typeof key === "string" ? key : String(fieldValue(team, key));
}

/**
 * A small map, list or tuple as arrays and objects of field values. Undefined for any other term, and for one that has more than
 * `size` items in a part or more than `depth` levels.
 */
export function plainParts(
  team: Team,
  term: Term,
  limits: { readonly size: number; readonly depth: number },
): Term {
  let isSmall = true;
  const convert = (part: Term, depth: number): Term => {
    if (!isSmall || isOpaque(team, part)) return undefined;
    const size = isTuple(part)
      ? part.length
      : isTreeMap(part)
        ? part.size
        : isMap(part)
          ? Object.keys(part).length
          : lengthOf(part);
    if (size < 0) return depth === 0 ? undefined : fieldValue(team, part);
    isSmall = size <= limits.size && depth < limits.depth;
    if (!isSmall) return undefined;
    const entries = isMap(part) ? entriesOf(part) : size > 0 ? pairsIn(part) : undefined;
    // A list of pairs with a repeated key, such as a log of messages, is no table.
    if (entries === undefined || new Set(entries.map(([key]) => key)).size < entries.length)
      return (isTuple(part) ? part : (itemsOf(part) ?? [])).map((item) => convert(item, depth + 1));
    const shown = entries.filter(([key]) => key !== "__struct__");
    return Object.fromEntries(shown.map(([key, value]) => [keyText(team, key), convert(value, depth + 1)]));
  };
  const plain = convert(term, 0);
  return isSmall ? plain : undefined;
}
