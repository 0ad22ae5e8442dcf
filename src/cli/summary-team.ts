/** Writes the lines of the command line's run summary about a user's own agents: their results, fields and messages. */

import { formatSeconds } from "#analysis/figures/numbers.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { ModelResult, TeamSummary } from "#mabeam/platform/index.ts";
import { wrappedLines } from "./summary-text.ts";

/** The largest team for which each agent's value is listed. A larger one gets only statistics; `--details` has every agent. */
const AGENTS_LISTED_MAX = 20;

/** Six significant digits show a small difference between agents, and no rounding error. */
function numberText(value: number): string {
  return Number.isInteger(value) ? String(value) : String(Number(value.toPrecision(6)));
}

function resultLine(result: ModelResult): string {
  if (result.type === "number")
    return `  ${result.name}: ${result.value === null ? "no value" : numberText(result.value)}`;
  const { name, heldAtUs } = result;
  return `  ${name}: ${heldAtUs === null ? "has not held" : `first held at ${formatSeconds(heldAtUs / SECOND_US, 3)}`}`;
}

function oldCopyLines(copies: NonNullable<TeamSummary["oldCopies"]>): string[] {
  if (copies.length === 0) return [];
  const lines = copies.slice(0, AGENTS_LISTED_MAX).flatMap(({ agent, node, fields }) =>
    wrappedLines(
      `${agent} on ${node}`,
      Object.entries(fields).map(
        ([name, value]) => `${name} ${typeof value === "number" ? numberText(value) : value}`,
      ),
    ),
  );
  const more = copies.length > AGENTS_LISTED_MAX ? [`and ${copies.length - AGENTS_LISTED_MAX} more`] : [];
  return [
    "old copies still run behind the partition; invariants and the figures above leave them out:",
    ...[...lines, ...more].map((line) => `  ${line}`),
  ];
}

export function teamLines({
  kinds,
  messages,
  fields,
  agents,
  oldCopies = [],
  results = [],
  notes = [],
  crashes = [],
}: TeamSummary): string[] {
  const { sent, delivered, underWay, lost } = messages;
  const states = Object.values(agents);
  const fieldLines = Object.entries(fields).flatMap(([name, figures]) => {
    const numbers = states.map((state) => state[name]).filter((value) => typeof value === "number");
    const statistics = Object.entries(figures).map(([label, value]) =>
      numbers.length > 0 ? `${label} ${numberText(value)}` : `${value} × ${label}`,
    );
    const isListed = numbers.length > 1 && numbers.length <= AGENTS_LISTED_MAX;
    return [
      ...wrappedLines(name, numbers.length === 1 ? numbers.map(numberText) : statistics),
      ...(isListed ? wrappedLines("  by agent", numbers.map(numberText)) : []),
    ];
  });
  return [
    ...crashes.map(
      ({ agent, kind, reason, atUs }) =>
        `${agent} (${kind}) crashed at ${formatSeconds(atUs / SECOND_US, 3)}: ${reason}`,
    ),
    ...notes.map((text) => `note: ${text}`),
    ...(results.length === 0 ? [] : ["results:", ...results.map(resultLine)]),
    ...wrappedLines(
      "agents",
      Object.entries(kinds).map(([kind, count]) => `${count} × ${kind}`),
    ),
    ...(states.length === 0 ? ["  none has begun, because the team has not joined yet"] : []),
    ...fieldLines.map((line) => `  ${line}`),
    ...oldCopyLines(oldCopies),
    `messages: ${sent} sent, ${delivered} delivered, ${underWay > 0 ? `${underWay} under way, ` : ""}${lost} lost`,
  ];
}
