/** The result of a seed search, with buttons to open it, shrink it and open the shrunk run. */
import { useStore } from "zustand";
import type { SeedResult } from "../../analysis/experiments/order.ts";
import { pluralize } from "../../engine/base/index.ts";
import { experimentStore, type ShrinkRun } from "../state/experiment-store.ts";
import { Button } from "../widgets/button.tsx";
import { formatTime } from "../widgets/format.ts";
import { closeOnPhone, writeInputs } from "./messages.ts";
import { ProgressRow } from "./progress-row.tsx";

const open = (form: "whole" | "shrunk") => {
  void experimentStore.getState().verbs?.openFound(form);
  closeOnPhone();
};

export function FoundRun({
  found,
  seededBug,
}: {
  readonly found: SeedResult;
  readonly seededBug: string | null;
}) {
  const shrink = useStore(experimentStore, (state) => state.shrink);
  const { violation, seed, inputs } = found;
  if (violation === null) return null;
  const isShrinking = shrink?.status === "running";
  return (
    <section className="slab measure-found" aria-label="Failing run">
      <p role="status">
        <strong>Seed {seed}</strong> violates <span className="data">{violation.checker}</span> at{" "}
        {formatTime(violation.atUs)}{" "}
        {inputs.length === 0 ? "without any input" : `after ${writeInputs(inputs.length)}`}: {violation.text}.
      </p>
      {seededBug === null ? null : (
        <p className="measure-planted">
          This run has a seeded bug: <span className="data">{seededBug}</span>.
        </p>
      )}
      <div className="control-row">
        <Button onPress={() => open("whole")}>Open just before the violation</Button>
        {inputs.length === 0 || shrink?.status === "done" ? null : (
          <Button disabled={isShrinking} onPress={() => void experimentStore.getState().verbs?.shrink()}>
            Shrink inputs
          </Button>
        )}
      </div>
      {shrink === null ? null : <Shrinking shrink={shrink} />}
    </section>
  );
}

function Shrinking({ shrink }: { readonly shrink: ShrinkRun }) {
  const { from, progress, status, result } = shrink;
  const left = progress.inputs.length;
  const words = { running: "left so far", done: "needed", stopped: "left when stopped" }[status];
  const text = `${left} of ${writeInputs(from)} ${words}, ${pluralize(progress.tries, "run")} tried`;
  const isRunning = status === "running";
  return (
    <>
      <ProgressRow label="Shrinking" share={isRunning ? null : 1} text={text} isRunning={isRunning} />
      {result?.violation == null ? null : (
        <>
          <ol className="measure-script">
            {result.inputs.map(({ atUs, action }) => (
              <li key={atUs}>
                <span className="data">{formatTime(atUs)}</span> {describe(action)}
              </li>
            ))}
          </ol>
          <p>
            The shrunk run fails at {formatTime(result.violation.atUs)}: {result.violation.text}.
          </p>
          <div className="control-row">
            <Button variant="primary" onPress={() => open("shrunk")}>
              Open the shrunk run
            </Button>
          </div>
        </>
      )}
    </>
  );
}

/** "kill process &lt;n1.3&gt;": the kind with spaces, what it aims at, and its fields. */
function describe(action: SeedResult["inputs"][number]["action"]): string {
  const { kind, target, ...fields } = action;
  const values = Object.entries(fields).map(([name, value]) => `${name} ${String(value)}`);
  return [`${kind.replaceAll("_", " ")} ${target}`, ...values].join(", ");
}
