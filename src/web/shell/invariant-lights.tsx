/** The state of all invariants on one button: holding, not all checked yet, failing as expected, or violated. It opens their list. */
import type { InvariantLight } from "../../host/assigns/views.ts";
import { useRun } from "../state/hooks.ts";
import { Icon } from "../widgets/icon.tsx";
import { countOf, LIGHT_ICONS, type Light, lightOf } from "./invariant-state.ts";
import { PopoverButton } from "./popover-button.tsx";
import "./invariant-lights.css";

export function InvariantLights() {
  // Strings, because the counts behind them change with every step.
  const overall = useRun((run) => overallLight(Object.values(run.invariants))) ?? "unchecked";
  const text = useRun((run) => summary(Object.values(run.invariants))) ?? "–";
  const figure = overall === "violated" ? text : text.split(" ")[0];
  return (
    <PopoverButton
      label={`Invariants: ${text}`}
      overlay="invariants"
      className={`button invariants-${overall}`}
    >
      <Icon name={LIGHT_ICONS[overall]} size={16} />
      <span className="invariants-word">Invariants</span> <span className="number">{figure}</span>
    </PopoverButton>
  );
}

/** The worst of all lights. */
function overallLight(lights: readonly InvariantLight[]): Light {
  const states = lights.map(lightOf);
  if (states.includes("violated")) return "violated";
  if (states.includes("expected")) return "expected";
  return !states.includes("holding") || states.includes("unchecked") ? "unchecked" : "holding";
}

/** "6/6 hold", "5/6 hold, 1 unchecked", "4/4 hold, 2 not applicable" or "1 violated". */
function summary(lights: readonly InvariantLight[]): string {
  const violated = countOf(lights, "violated");
  if (violated > 0) return `${violated} violated`;
  const inapplicable = countOf(lights, "inapplicable");
  const expected = countOf(lights, "expected");
  const others: readonly (readonly [count: number, words: string])[] = [
    [expected, expected === 1 ? "expected failure" : "expected failures"],
    [countOf(lights, "unchecked"), "unchecked"],
    [inapplicable, "not applicable"],
  ];
  return [
    `${countOf(lights, "holding")}/${lights.length - inapplicable} hold`,
    ...others.filter(([count]) => count > 0).map((part) => part.join(" ")),
  ].join(", ");
}
