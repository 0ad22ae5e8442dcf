/** The states of an invariant, and their icons. */
import type { InvariantLight } from "#worker/assigns/views.ts";
import type { IconName } from "./widgets/icon.tsx";

/** With nothing to compare, a built-in invariant is "inapplicable". A user's is "unchecked", which may be a mistake in it. */
export type Light = "holding" | "inapplicable" | "unchecked" | "expected" | "violated";

export const LIGHT_ICONS: Readonly<Record<Light, IconName>> = {
  holding: "check",
  inapplicable: "minus",
  unchecked: "clock",
  expected: "alert",
  violated: "alert",
};

export function lightOf(light: InvariantLight): Light {
  if (light.violation !== null) return "violated";
  if (light.expectedFailure !== undefined) return "expected";
  if (light.applicable !== false) return "holding";
  return light.whyIdle === undefined ? "inapplicable" : "unchecked";
}

export function countOf(lights: readonly InvariantLight[], wanted: Light): number {
  return lights.filter((light) => lightOf(light) === wanted).length;
}

/** The figure on the button. It is the start of the summary, because a control's name must contain its visible text. */
export function figureOf(lights: readonly InvariantLight[]): string {
  const [first = ""] = summaryParts(lights);
  return first.includes("/") ? first.replace(" hold", "") : first;
}

/** "6/6 hold", "5 hold, 1 unchecked", "1 unchecked", "4/4 hold, 2 not applicable" or "1 violated". */
export function summaryOf(lights: readonly InvariantLight[]): string {
  return summaryParts(lights).join(", ");
}

/** The counts of the summary. A fraction such as 6/9 would read as three failures, so it is used only when all hold. */
function summaryParts(lights: readonly InvariantLight[]): string[] {
  const violated = countOf(lights, "violated");
  if (violated > 0) return [`${violated} violated`];
  const inapplicable = countOf(lights, "inapplicable");
  const holding = countOf(lights, "holding");
  const expected = countOf(lights, "expected");
  const allHold = holding === lights.length - inapplicable;
  const counts: readonly (readonly [count: number, words: string])[] = [
    [expected, expected === 1 ? "expected failure" : "expected failures"],
    [allHold ? 0 : holding, "hold"],
    [countOf(lights, "unchecked"), "unchecked"],
    [inapplicable, "not applicable"],
  ];
  const parts = counts.filter(([count]) => count > 0).map((part) => part.join(" "));
  return allHold ? [`${holding}/${holding} hold`, ...parts] : parts;
}
