/** The three states of an invariant, and their icons. */
import type { InvariantLight } from "../../host/assigns/views.ts";
import type { IconName } from "../widgets/icon.tsx";

export type Light = "holding" | "unchecked" | "violated";

export const LIGHT_ICONS: Readonly<Record<Light, IconName>> = {
  holding: "check",
  unchecked: "clock",
  violated: "alert",
};

export function lightOf(light: InvariantLight): Light {
  if (light.violation !== null) return "violated";
  return light.checked === 0 ? "unchecked" : "holding";
}
