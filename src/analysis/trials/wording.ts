/** How the figures and verdicts of a search are written. */

import type { Effect, Evidence } from "#mabeam/platform/index.ts";

type Verdict = NonNullable<Evidence["verdict"]>;

const VERDICTS: Readonly<Record<Verdict, string>> = {
  running: "Running",
  better: "Better",
  worse: "Worse",
  harmful: "Harmful",
  no_gain: "No gain",
  not_sure: "Needs more data",
  harmless: "Harmless",
  suspect: "Suspect",
  no_data: "No data",
  stale: "Stale",
  conditions_changed: "Conditions changed",
  cancelled: "Cancelled",
};

const PROBATION_VERDICTS: Partial<typeof VERDICTS> = { harmless: "Passed", harmful: "Failed" };

export function verdictLabel(verdict: Verdict, purpose: Evidence["purpose"]): string {
  const isProbation = purpose === "probation" || purpose === "holdback";
  return (isProbation ? PROBATION_VERDICTS[verdict] : undefined) ?? VERDICTS[verdict];
}

/** The past that a probation compares with may include other values, which were on trial then. Only harm is told against it. */
export function hasMixedPast({
  by,
  purpose,
  verdict,
}: Pick<Evidence, "by" | "purpose" | "verdict">): boolean {
  return by === "node" && purpose === "probation" && (verdict === "harmless" || verdict === "running");
}

/** Three significant digits, or as many as `digits`. */
export function figureText(value: number, unit = "", digits = 3): string {
  const rounded = Number(value.toPrecision(digits));
  const text = Math.abs(rounded) >= 1e7 ? rounded.toExponential() : String(rounded);
  return `${text.replace(/^-/, "−")}${["", "%", "×"].includes(unit) ? "" : " "}${unit}`;
}

/** "+12 ms". */
export function changeText({ before, after }: Effect, unit: string): string {
  if (!Number.isFinite(after)) return "diverged";
  return `${after > before ? "+" : ""}${figureText(after - before, unit === "%" ? "points" : unit, 2)}`;
}

/** "400 → 70 ms". */
export function effectText({ before, after }: Pick<Effect, "before" | "after">, unit: string): string {
  return `${figureText(before, unit === "%" || unit === "×" ? unit : "")} → ${figureText(after, unit)}`;
}

/** A metric's hint, unless it only repeats an identifier. The default hint of a user's metric does. */
export function metricDescription(hint = ""): string {
  return /^(Recorded as|From the event) \S+$/.test(hint) ? "" : hint;
}
