/** The button that opens the list of invariants. It is only an icon until one of them fails. */
import type { InvariantLight } from "#worker/assigns/views.ts";
import { figureOf, LIGHT_ICONS, type Light, lightOf, summaryOf } from "../parts/invariant-state.ts";
import { Icon } from "../parts/widgets/icon.tsx";
import { useRun } from "../state/hooks.ts";
import { PopoverButton } from "./popover-button.tsx";
import "./invariant-lights.css";

export function InvariantLights() {
  // Strings, because the counts behind them change with every step.
  const overall = useRun((run) => overallLight(Object.values(run.invariants))) ?? "unchecked";
  const text = useRun((run) => summaryOf(Object.values(run.invariants))) ?? "–";
  const figure = useRun((run) => figureOf(Object.values(run.invariants))) ?? "–";
  const hasFailed = overall === "violated" || overall === "expected";
  return (
    <PopoverButton
      label={`Invariants: ${text}`}
      overlay="invariants"
      className={`button button-quiet invariants-${overall}`}
    >
      <Icon name={LIGHT_ICONS[overall]} size={16} />
      {hasFailed ? (
        <>
          <span className="invariants-word">Invariants</span> <span className="number">{figure}</span>
        </>
      ) : null}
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
