/** The labelled select fields of the seed search form. */
import { type ReactNode, useId } from "react";
import type { FaultRate } from "../../analysis/experiments/order.ts";
import type { SeededBug } from "../../analysis/seeded-bug.ts";
import { useRun } from "../state/hooks.ts";

/** Any invariant; no seeded bug. */
export const ANY = "";
export const NONE = "";

const FAULT_RATES: Readonly<Record<FaultRate, string>> = {
  many: "Many: several a second",
  few: "Few: one every few seconds",
  none: "None: only the scenario’s scripted faults",
};

interface ChoiceProps<T extends string> {
  readonly value: T;
  readonly onChange: (value: T) => void;
}

/** Lists the open run's invariants, plus the chosen seeded bug's even if the open scenario lacks it. */
export function CheckerSelect(props: ChoiceProps<string>) {
  const invariants = useRun((run) => run.invariants) ?? {};
  const { value } = props;
  const isKnown = value === ANY || invariants[value] !== undefined;
  return (
    <Labelled label="Invariant" {...props}>
      <option value={ANY}>Any</option>
      {Object.entries(invariants).map(([checker, { title }]) => (
        <option key={checker} value={checker}>
          {title}
        </option>
      ))}
      {isKnown ? null : <option value={value}>{value}</option>}
    </Labelled>
  );
}

export function BugSelect({
  defects,
  ...props
}: ChoiceProps<string> & { readonly defects: readonly SeededBug[] }) {
  return (
    <Labelled label="Seeded bug" {...props}>
      <option value={NONE}>None</option>
      {defects.map(({ id }) => (
        <option key={id} value={id}>
          {id}
        </option>
      ))}
    </Labelled>
  );
}

export function FaultRateSelect(props: ChoiceProps<FaultRate>) {
  return (
    <Labelled label="Random faults" {...props}>
      {Object.entries(FAULT_RATES).map(([choice, words]) => (
        <option key={choice} value={choice}>
          {words}
        </option>
      ))}
    </Labelled>
  );
}

interface LabelledProps<T extends string> extends ChoiceProps<T> {
  readonly label: string;
  readonly children: ReactNode;
}

function Labelled<T extends string>({ label, value, onChange, children }: LabelledProps<T>) {
  const id = useId();
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.currentTarget.value as T)}>
        {children}
      </select>
    </>
  );
}
