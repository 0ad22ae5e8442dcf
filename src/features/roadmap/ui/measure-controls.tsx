/** Chooses the stages and seeds, starts and cancels the measurement, and shows its progress. */
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { Button } from "../../../web/widgets/button.tsx";
import { STAGE_TITLES } from "../phases.ts";
import type { Report } from "../view/assigns.ts";
import { Choice } from "./choice.tsx";
import { cancelMeasurement, changeMeasurement, measure, measurementStore } from "./measurement-store.ts";

const STAGES = [...STAGE_TITLES.keys()];
const CHOICES = [
  ["before", "Stage before", STAGES],
  ["after", "Stage after", STAGES],
  ["seeds", "Seeds", [1, 2, 5, 10, 30]],
] as const;

export function MeasureControls({ report: { rows, jobs, missing } }: { readonly report: Report }): ReactNode {
  const { measurement, pool, problem } = useStore(measurementStore);
  const isRunning = pool !== null;
  const met = (side: "before" | "after"): number => rows.filter((row) => row[side]?.met).length;
  const done = jobs - missing.length;
  return (
    <div className="roadmap-controls">
      {CHOICES.map(([name, label, options]) => (
        <Choice<number>
          key={name}
          label={label}
          value={measurement[name]}
          options={options}
          disabled={isRunning}
          onChoose={(value) => changeMeasurement({ [name]: value })}
        />
      ))}
      <Button
        variant={isRunning ? "plain" : "primary"}
        disabled={!isRunning && done === jobs}
        onPress={() => (isRunning ? cancelMeasurement() : void measure(missing))}
      >
        {isRunning ? "Cancel" : "Measure"}
      </Button>
      <progress aria-label="Experiments done" value={done} max={jobs} />
      <span className="number">{`${done} of ${jobs} experiments`}</span>
      <strong role="status">
        {done === jobs
          ? `Criteria met: ${met("before")} before, ${met("after")} after, of ${rows.length}`
          : ""}
      </strong>
      {problem === null ? null : <p role="alert">{problem}</p>}
    </div>
  );
}
