/** What the page of a user's own agents says about the team, its messages and its mistakes. */

import { formatCount } from "#analysis/figures/numbers.ts";
import { listed, pluralize } from "#beam/base/index.ts";
import type { Fields, MessageCounts, Mistake } from "#mabeam/platform/index.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { counted, secondsText } from "../../../../parts/widgets/words.ts";
import type { InvariantError, OwnRow, OwnTeamData } from "../../view/own-team/assigns.ts";

export function introduction({ kinds, rows }: OwnTeamData): string {
  const size = kinds.reduce((sum, { count }) => sum + count, 0);
  // If there are several kinds of agent, the rows name them instead.
  const kind = kinds.length === 1 ? ` ${kinds[0]?.name}` : "";
  const working = rows.filter(({ isWorking, isCopy }) => isWorking && !isCopy);
  if (rows.every(({ fields }) => fields === null))
    return `${pluralize(size, "agent")} ${size === 1 ? "is" : "are"} starting.`;
  if (working.length === 0) return "No agent is running.";
  const share = working.length < size ? `${working.length} of ` : "";
  const nodes = pluralize(new Set(working.map(({ node }) => node)).size, "node");
  return `${share}${pluralize(size, "agent")} ${working.length === 1 ? "runs" : "run"}${kind} on ${nodes}.`;
}

/** "30 patron agents", or "1 bar and 30 patron agents". */
export function describeKinds({ kinds }: Pick<OwnTeamData, "kinds">): string {
  return `${listed(kinds.map(({ name, count }) => `${count} ${name}`))} ${kinds.length === 1 && kinds[0]?.count === 1 ? "agent" : "agents"}`;
}

/** A number in at most `length` characters, rounded if it is a fraction; undefined if it does not fit, and empty for any other value. */
export function abbreviateNumber(value: Fields[string] | undefined, length: number): string | undefined {
  if (typeof value !== "number") return "";
  const text = String(
    Math.abs(value) >= 10 ? Math.round(value) : Number(value.toFixed(Math.abs(value) < 1 ? 2 : 1)),
  );
  return text.length <= length ? text : undefined;
}

/** Formats a field's value. Integers are exact, and other numbers are rounded, mostly to four significant digits, also inside a map or a list. */
export function valueText(value: Fields[string]): string {
  if (typeof value === "string" && /^%?[\w.]*[{[]/.test(value))
    return value.replace(/\d+\.\d{5,}(e[+-]?\d+)?/g, (digits) => valueText(Number(digits)));
  if (typeof value !== "number" || Number.isSafeInteger(value)) return String(value);
  const rounded =
    Math.abs(value) >= 1_000 && Math.abs(value) < 1e9 ? Math.round(value) : value.toPrecision(4);
  return Math.abs(value) >= 1e9 || Math.abs(value) < 1e-3 ? value.toExponential(2) : String(Number(rounded));
}

/** Each field as "name value". The parts of a nested value are left out if its own text is whole. */
export function listFieldTexts(fields: Fields, except?: string): readonly string[] {
  const isRepeat = (name: string): boolean =>
    name.includes(".") && !String(fields[name.replace(/\..*/, "")] ?? "…").includes("…");
  return Object.entries(fields).flatMap(([name, value]) =>
    name === except || isRepeat(name) ? [] : `${name} ${valueText(value)}`,
  );
}

export const fieldsText = (fields: Fields): string => listFieldTexts(fields).join(", ");

export function messagesText({ sent, lost }: MessageCounts): string {
  if (sent === 0) return "No message yet";
  const all = counted(sent, "message");
  return lost === 0 ? `${all}, none lost` : `${formatCount(lost)} of ${all} lost`;
}

/** The start of each picture's text alternative. */
export function describeTeam(data: OwnTeamData): string {
  return `${introduction(data)} ${messagesText(data.messages)}.`;
}

/** An agent's tooltip and accessible name, with all its fields or `only` one. */
export function describeRow({ agent, kind, node, fields, note }: OwnRow, only?: string): string {
  const value = only === undefined ? undefined : fields?.[only];
  const state = value === undefined ? fields && fieldsText(fields) : `${only} ${valueText(value)}`;
  return [`${agent} (${kind}) on ${node}`, state, note?.text].filter(Boolean).join(", ");
}

function mistakeSentence(mistake: Mistake | InvariantError): string {
  const subject =
    "invariant" in mistake
      ? `The invariant ${mistake.invariant} has an error in its code`
      : `${mistake.agent} (${mistake.kind}) failed in ${mistake.callback}`;
  return `${subject}${mistake.line === null ? "" : `, line ${mistake.line}`}: ${mistake.reason}`;
}

/** The sentence about a failed callback, or else about the invariant that broke first; undefined if nothing has failed. */
export function failureText(
  mistake: OwnTeamData["mistake"],
  invariants: RunAssigns["invariants"],
): string | undefined {
  if (mistake !== null) return mistakeSentence(mistake);
  const [first] = Object.entries(invariants)
    .flatMap(([id, { violation }]) => (violation ? { id, ...violation } : []))
    .sort((a, b) => a.atUs - b.atUs);
  return first && `The invariant ${first.id} broke at ${secondsText(first.atUs)}: ${first.text}`;
}
