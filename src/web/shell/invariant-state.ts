/** The states of an invariant, and their icons. */
import type { InvariantLight } from "../../host/assigns/views.ts";
import type { IconName } from "../widgets/icon.tsx";

export type Light = "holding" | "unchecked" | "expected" | "violated";

export const LIGHT_ICONS: Readonly<Record<Light, IconName>> = {
  holding: "check",
  unchecked: "clock",
  expected: "alert",
  violated: "alert",
};

export function lightOf(light: InvariantLight): Light {
  if (light.violation !== null) return "violated";
  if (light.expectedFailure !== undefined) return "expected";
  return light.checked === 0 ? "unchecked" : "holding";
}
