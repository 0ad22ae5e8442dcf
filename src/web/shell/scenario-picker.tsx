/** Picks what to see: the open scenario's title on the button; behind it scenarios by subject, and named moments. */
import { lazy, Suspense } from "react";
import { useRun } from "../state/hooks.ts";
import { Icon } from "../widgets/icon.tsx";
import { Popover } from "../widgets/popover.tsx";
import "./scenario-picker.css";

const ScenarioMenu = lazy(async () => ({ default: (await import("./scenario-menu.tsx")).ScenarioMenu }));

export function ScenarioPicker() {
  const title = useRun((run) => run.scenarioTitle) ?? "Learning cluster";
  return (
    <Popover
      label={`Scenario: ${title}`}
      buttonClass="button scenario-button"
      face={
        <>
          <span className="scenario-title">{title}</span>
          <Icon name="chevronDown" size={14} />
        </>
      }
    >
      {(close) => (
        <Suspense fallback={<div className="scenario-menu" />}>
          <ScenarioMenu close={close} />
        </Suspense>
      )}
    </Popover>
  );
}
