/** Phrases for the nodes and values of an incident. */

import { nodeName } from "#beam/base/index.ts";
import { settingText } from "../narration/variable-wording.ts";
import type { Change, Impact, Incident } from "./incident.ts";

const ABSENCES = { down: "down", paused: "paused", cut_off: "cut off", partly: "partly cut off" } as const;
const VALUE_LENGTH_MAX = 24;

export function describeHarmNow(impact: Impact | null | undefined): string | undefined {
  if (!impact?.harmNow) return undefined;
  const isFailure = impact.harmNow === "failures";
  if (impact.calmSinceS === undefined) return isFailure ? "Requests are failing." : "Answers are late.";
  return `${isFailure ? "Requests failed" : "Answers were late"} until ${impact.calmSinceS} s.`;
}

/** "n1", "n1 and n2", or "3 nodes". */
export function nodesText(nodes: readonly number[]): string {
  const names = [...new Set(nodes)].sort((a, b) => a - b).map(nodeName);
  return names.length > 2 ? `${names.length} nodes` : names.join(" and ");
}

/** "n1 is down", "n2 and n3 are cut off". */
export function absenceClauses(
  nodes: Incident["nodes"],
  [singular, plural]: readonly [string, string],
  partlyCutOff: readonly number[] = [],
): readonly string[] {
  return Object.entries(ABSENCES).flatMap(([wanted, word]) => {
    const absent = nodes.flatMap((state, node) =>
      (partlyCutOff.includes(node) ? "partly" : state) === wanted ? node : [],
    );
    return absent.length === 0
      ? []
      : `${nodesText(absent)} ${absent.length === 1 ? singular : plural} ${word}`;
  });
}

/** A computed number, such as 0.30000000000000004, is rounded, and a long text is cut. */
export function shortValue(value: string): string {
  if (/^-?\d+\.\d{9,}$/.test(value)) return String(Number(Number(value).toPrecision(4)));
  return value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX - 1)}…` : value;
}

/** "a batch size of 12", or for many variables "3 settings". */
export function settingsText(changes: readonly Change[], field: "from" | "to" = "to"): string {
  if (changes.length > 2) return `${changes.length} ${field === "to" ? "other" : "earlier"} settings`;
  return changes.map((one) => settingText(one.words, shortValue(one[field]))).join(" with ");
}

/** For the middle of a sentence. An abbreviation or a name such as `Shop.Cart` keeps its capital. */
export function inLowerCase(text: string): string {
  return text.replace(/^[A-Z](?=[a-z'-]*(?:[ ,]|$))/, (first) => first.toLowerCase());
}
