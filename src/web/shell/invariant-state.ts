/** The states of an invariant, and their icons. */
import type { InvariantLight } from "../../host/assigns/views.ts";
import type { IconName } from "../widgets/icon.tsx";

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
