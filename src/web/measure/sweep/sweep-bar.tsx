/** The form of a sweep, as one sentence with fields. */

import type { FormEvent, ReactNode } from "react";
import type { Factor } from "../../../analysis/experiments/sweep.ts";
import { labelVariable } from "../../../analysis/tuning/variable-wording.ts";
import { pluralize } from "../../../engine/base/index.ts";
import { SEED_COUNTS, type SweepForm } from "./form.ts";

interface SweepBarProps {
  readonly form: SweepForm;
  readonly factors: readonly Factor[];
  readonly isRunning: boolean;
  /** Reports changed fields. A field set to undefined returns to its default. */
  readonly onChange: (fields: { readonly [K in keyof SweepForm]?: string | undefined }) => void;
  /** Starts the sweep, or stops the one that is running. */
  readonly onSubmit: () => void;
}

const GROUPS = [
  ["variable", "Variables, held fixed"],
  ["parameter", "Parameters"],
  ["setting", "Settings"],
] as const;

export function SweepBar({ form, factors, isRunning, onChange, onSubmit }: SweepBarProps): ReactNode {
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    onSubmit();
  };
  const field = (name: keyof SweepForm, label: string) => ({
    "aria-label": label,
    className: `sweep-${name}`,
    value: form[name],
    onChange: ({ currentTarget: { value } }: { currentTarget: { value: string } }) =>
      onChange({ [name]: value, ...(name === "vary" && { values: undefined }) }),
  });
  const groups = GROUPS.map(([kind, label]) => ({
    label,
    members: factors.filter((one) => one.kind === kind),
  }));
  return (
    <form className="sweep-form" aria-label="Sweep" onSubmit={submit}>
      <span>
        Repeat this run with each
        <select {...field("vary", "What to vary")}>
          {factors.every(({ name }) => name !== form.vary) && <option>{form.vary}</option>}
          {groups
            .filter(({ members }) => members.length > 0)
            .map(({ label, members }) => (
              <optgroup key={label} label={label}>
                {members.map((one) => (
                  <option key={one.name} value={one.name}>
                    {labelVariable(one)}
                  </option>
                ))}
              </optgroup>
            ))}
        </select>
      </span>
      <input {...field("values", "Values, separated by commas")} autoComplete="off" spellCheck={false} />
      <span>
        on
        <select {...field("seeds", "Seeds")}>
          {[...new Set([...SEED_COUNTS, form.seeds])].map((count) => (
            <option key={count} value={count}>
              {pluralize(Number(count), "seed")}
            </option>
          ))}
        </select>
        until
        <input {...field("until", "End of each run, in seconds")} inputMode="decimal" autoComplete="off" />s
      </span>
      <button type="submit" className={isRunning ? "button" : "button button-primary"}>
        {isRunning ? "Stop" : "Run"}
      </button>
    </form>
  );
}
