/** The controls of the running system: a stepper of stages, and a switch for each flag. */
import type { ReactNode } from "react";
import type { Flag, StageReading } from "#mabeam/platform/index.ts";
import type { Action } from "#worker/protocol.ts";
import { STAGE_TITLES } from "../../../index.ts";

interface ControlProps {
  readonly running: StageReading;
  readonly flags: readonly Flag[];
  readonly act: (action: Action) => void;
}

export function Stepper({ running, flags, act }: ControlProps): ReactNode {
  const isExact = flags.every(({ id, phase }) => running.flags[id] === phase <= running.stage);
  const verbOf = (stage: number): string => {
    if (stage === running.stage) return isExact ? "Running" : "Running, with flags switched. Reset";
    return stage < running.stage ? "Roll back" : "Apply";
  };
  return (
    <ol className="roadmap-stepper" aria-label="Stages">
      {STAGE_TITLES.map((title, stage) => (
        <li key={title}>
          <button
            type="button"
            className="tile-button"
            aria-current={stage === running.stage ? "step" : undefined}
            data-reached={stage <= running.stage}
            onClick={() => act({ kind: "apply_stage", target: "network", stage })}
          >
            <span className="hint roadmap-note">{`Stage ${stage}`}</span>
            <strong>{title}</strong>
            <span className="roadmap-verb">{verbOf(stage)}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

export function FlagSwitches({ running, flags, act }: ControlProps): ReactNode {
  const on = flags.filter(({ id }) => running.flags[id]).length;
  return (
    <details className="roadmap-flags">
      <summary>{`Feature flags: ${on} of ${flags.length} on`}</summary>
      {[...new Set(flags.map(({ phase }) => phase))].map((phase) => (
        <fieldset key={phase}>
          <legend>{`Phase ${phase}`}</legend>
          {flags
            .filter((flag) => flag.phase === phase)
            .map(({ id, title, what }) => (
              <label key={id}>
                <input
                  type="checkbox"
                  checked={running.flags[id] === true}
                  onChange={({ currentTarget: { checked } }) =>
                    act({ kind: "switch_flag", target: "network", flag: id, to: checked ? "on" : "off" })
                  }
                />
                <span>
                  {title} <span className="hint roadmap-note">{what}</span>
                </span>
              </label>
            ))}
        </fieldset>
      ))}
    </details>
  );
}
