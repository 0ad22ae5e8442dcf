/**
 * The inline form that proposes a new value for one variable, and optionally for others with it. It shows the allowed
 * range and validation errors, and never submits a value outside the bounds.
 */
import { type FormEvent, type KeyboardEvent, useEffect, useId, useRef, useState } from "react";
import { variableTitle } from "#analysis/narration/variable-wording.ts";
import {
  choicesOf,
  isText,
  type ProposedVariable,
  parseOthers,
  parseProposal,
  type VariableValue,
  valueText,
} from "../../../parts/variables/variable-values.ts";
import { Button } from "../../../parts/widgets/button.tsx";
import "./propose-form.css";

const NOBODY: readonly ProposedVariable[] = [];

export interface ProposeFormProps {
  readonly variable: ProposedVariable;
  /** Variables that may be changed in the same proposal. */
  readonly others?: readonly ProposedVariable[];
  /** `also`: the others that change with it, as settings of the action. */
  readonly onPropose: (value: VariableValue, also: readonly string[]) => void;
  readonly onClose: () => void;
}

/** A browser submits a form without a submit button only if it has a single field, so Enter is handled here. */
function fieldKeys(
  submit: (event: KeyboardEvent) => void,
  close: () => void,
): (event: KeyboardEvent) => void {
  return (event) => {
    event.stopPropagation();
    if (event.key === "Escape") close();
    if (event.key === "Enter") submit(event);
  };
}

function suggestionFor(variable: ProposedVariable): string {
  const current = String(variable.value);
  return isText(variable) ? current : (choicesOf(variable)?.find((choice) => choice !== current) ?? "");
}

export function ProposeForm({ variable, others = NOBODY, onPropose, onClose }: ProposeFormProps) {
  const id = useId();
  const field = useRef<HTMLInputElement & HTMLSelectElement>(null);
  const choices = choicesOf(variable);
  const [text, setText] = useState(() => suggestionFor(variable));
  const [tried, setTried] = useState(false);
  const [more, setMore] = useState<Readonly<Record<string, string>>>({});
  const parsed = parseProposal(variable, text);
  const together = parseOthers(others, more);
  const error = !tried ? null : !parsed.ok ? parsed.message : together.ok ? null : together.message;
  useEffect(() => field.current?.focus(), []);
  const submit = (event?: FormEvent | KeyboardEvent) => {
    event?.preventDefault();
    setTried(true);
    if (parsed.ok && together.ok) onPropose(parsed.value, together.also);
    else if (!parsed.ok) field.current?.focus();
  };
  const onKeyDown = fieldKeys(submit, onClose);
  const shared = {
    ref: field,
    id,
    value: text,
    "aria-invalid": error !== null,
    "aria-describedby": `${id}-hint ${id}-error`,
    onKeyDown,
    onChange: (event: { readonly currentTarget: { readonly value: string } }) =>
      setText(event.currentTarget.value),
  };
  return (
    <form
      className="control-row propose-form"
      onSubmit={submit}
      noValidate={true}
      aria-label={`Propose a value for ${variableTitle(variable)}`}
    >
      <label htmlFor={id}>New value</label>
      {choices === null ? (
        <input
          {...shared}
          className="data"
          type="text"
          inputMode={isText(variable) ? "text" : "decimal"}
          autoComplete="off"
        />
      ) : (
        <select {...shared}>
          {choices.map((choice) => (
            <option key={choice}>{choice}</option>
          ))}
        </select>
      )}
      {others.length === 0 ? null : (
        <OtherVariables others={others} texts={more} onChange={setMore} onKeyDown={onKeyDown} />
      )}
      <Button variant="primary" onPress={submit}>
        Propose
      </Button>
      <Button onPress={onClose}>Cancel</Button>
      <p className="hint propose-hint" id={`${id}-hint`}>
        {`Allowed: ${variable.bounds}. Now ${valueText(variable.value)}. The agents vote on it.`}
      </p>
      <p className="propose-error" id={`${id}-error`} role="alert">
        {error}
      </p>
    </form>
  );
}

interface OthersProps {
  readonly others: readonly ProposedVariable[];
  readonly texts: Readonly<Record<string, string>>;
  readonly onChange: (texts: Readonly<Record<string, string>>) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** A field for each variable that may change with the first; an empty one leaves it as it is. */
function OtherVariables({ others, texts, onChange, onKeyDown }: OthersProps) {
  return (
    <fieldset className="control-row propose-others">
      <legend>Together with</legend>
      {others.map(({ name, title = name, value }) => (
        <label key={name}>
          {title}
          <input
            className="data"
            type="text"
            autoComplete="off"
            placeholder={`${valueText(value)}, unchanged`}
            value={texts[name] ?? ""}
            onKeyDown={onKeyDown}
            onChange={(event) => onChange({ ...texts, [name]: event.currentTarget.value })}
          />
        </label>
      ))}
    </fieldset>
  );
}
