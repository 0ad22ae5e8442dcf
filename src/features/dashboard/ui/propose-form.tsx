/** The overview's form that proposes a value for a variable of any type. */
import { type ReactNode, type SyntheticEvent, useEffect, useId, useState } from "react";
import type { Forecast, VariableReading } from "../../../platform/cluster/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { parseJson, valueText } from "../../../web/pages/variables/variable-values.ts";
import { type Field, parseField, rangeText } from "../../../web/parts/form-fields.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { Tuning } from "../view/tuning.ts";

interface ProposeFormProps extends Pick<PageProps<"overview">, "act"> {
  readonly tuning: Tuning;
  readonly push: (params: Readonly<Record<string, unknown>>) => void;
  /** Gets the change, if one was proposed. */
  readonly onClose: (change?: string) => void;
}

/** A null field follows the forecast. */
interface Draft {
  readonly name: string | null;
  readonly text: string | null;
  readonly error: string;
  /** The variable that the user chose from the list, for which the forecast is made. */
  readonly chosen?: string;
}

function choicesOf({ spec }: VariableReading): readonly string[] | undefined {
  if (spec.type === "boolean") return ["true", "false"];
  return spec.type === "categorical" ? spec.choices.map(String) : undefined;
}

function fieldOf({ name, spec }: VariableReading): Field {
  if (spec.type !== "float" && spec.type !== "integer")
    return { name, label: name, type: spec.type === "boolean" ? "boolean" : "text" };
  const type = spec.type === "float" ? "number" : "integer";
  return { name, label: name, type, min: spec.min, max: spec.max };
}

function parse(variable: VariableReading, text: string): ReturnType<typeof parseField> {
  if (variable.spec.type !== "structured") return parseField(fieldOf(variable), text);
  const json = parseJson(text);
  return json.ok ? { value: json.value } : { error: json.message };
}

/** What the field holds while there is no forecast. */
function initialText(variable: VariableReading): string {
  const text = String(variable.value);
  return choicesOf(variable)?.find((choice) => choice !== text) ?? text;
}

const OUTLOOKS: Readonly<Record<Forecast["outlook"], string>> = {
  likely: "Likely to win.",
  close: "It could go either way.",
  unlikely: "Unlikely to win, although it is the best value that was tried.",
};

const LIVE_NOTE = " It runs on a few nodes before the vote.";

function forecastText({ inFavour, asked, outlook }: Forecast): string {
  return `${OUTLOOKS[outlook]} In trials on copies, ${inFavour} of ${asked} agents measured a gain.`;
}

/** Typing replaces the suggested value, and Enter proposes it. */
function selectOnMount(input: HTMLInputElement | HTMLSelectElement | null): void {
  input?.focus();
  if (input instanceof HTMLInputElement) input.select();
}

let requests = 0;

/** Asks the worker for a value of this variable, or of any. Undefined until it has answered. */
function useForecast(
  { tuning, push }: ProposeFormProps,
  variable: string | null,
): Forecast | null | undefined {
  const [count] = useState(() => ++requests);
  const request = variable === null ? `${count}` : `${count} ${variable}`;
  useEffect(() => {
    push({ suggest: request });
    return () => push({ suggest: "" });
  }, [push, request]);
  return tuning.suggestion?.request === request ? tuning.suggestion.forecast : undefined;
}

/** It opens on the change that is most likely to win the vote. */
export function ProposeForm(props: ProposeFormProps): ReactNode {
  const {
    tuning: { variables, subject },
    act,
    onClose,
  } = props;
  const [draft, setDraft] = useState<Draft>({ name: null, text: null, error: "" });
  const forecast = useForecast(props, draft.chosen ?? null);
  const wanted = draft.name ?? forecast?.variable ?? subject[0];
  const variable = variables.find(({ name }) => name === wanted);
  if (variable === undefined) return null;
  const suggested = forecast === undefined ? "" : String(forecast?.value ?? initialText(variable));
  const text = draft.text ?? suggested;
  const isWaiting = draft.text === null && forecast === undefined;
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (isWaiting) return;
    const parsed = parse(variable, text);
    if ("error" in parsed) setDraft({ ...draft, error: parsed.error });
    else if (String(parsed.value) === String(variable.value))
      setDraft({ ...draft, error: `${variable.name} is ${text} already.` });
    else {
      act({ kind: "propose", target: variable.name, value: parsed.value });
      onClose(`${variable.name} = ${valueText(parsed.value)}`);
    }
  };
  const range = rangeText(fieldOf(variable));
  const hint =
    forecast && draft.text === null
      ? forecastText(forecast)
      : `Now ${valueText(variable.value)}.${range && ` Allowed: ${range}.`}${variable.isLive ? LIVE_NOTE : ""}`;
  const edit = (typed: string): void => setDraft({ ...draft, name: variable.name, text: typed, error: "" });
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementInteractions: Escape in any of its controls closes the form.
    <form
      className="tuned-form"
      aria-label="Propose a value"
      onSubmit={submit}
      onKeyDown={(event) => event.key === "Escape" && onClose()}
    >
      <select
        aria-label="Variable"
        value={variable.name}
        onChange={({ target }) =>
          setDraft({ name: target.value, chosen: target.value, text: null, error: "" })
        }
      >
        {variables.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <ValueField
        {...{ variable, text }}
        isSuggested={draft.text === null}
        isInvalid={draft.error !== ""}
        onEdit={edit}
      />
      <button type="submit" className="button button-primary" disabled={isWaiting}>
        Propose
      </button>
      <Button onPress={() => onClose()}>Cancel</Button>
      <p className="platform-quiet" role="status" data-error={draft.error !== ""}>
        {draft.error || (isWaiting ? "Trying values on copies of the agents…" : hint)}
      </p>
    </form>
  );
}

interface ValueFieldProps {
  readonly variable: VariableReading;
  readonly text: string;
  readonly isSuggested: boolean;
  readonly isInvalid: boolean;
  readonly onEdit: (text: string) => void;
}

function ValueField({ variable, text, isSuggested, isInvalid, onEdit }: ValueFieldProps): ReactNode {
  const id = useId();
  // The suggestion arrives after the field has got the focus.
  useEffect(() => {
    const field = document.activeElement;
    if (isSuggested && text !== "" && field instanceof HTMLInputElement && field.id === id) field.select();
  }, [id, isSuggested, text]);
  const [choices, range] = [choicesOf(variable), rangeText(fieldOf(variable))];
  const control = {
    id,
    ref: selectOnMount,
    "aria-label": "New value",
    "aria-invalid": isInvalid,
    value: text,
    onChange: ({ target }: { readonly target: { readonly value: string } }) => onEdit(target.value),
  };
  return choices === undefined ? (
    <input {...control} inputMode={range === "" ? "text" : "decimal"} />
  ) : (
    <select {...control}>
      {choices.map((choice) => (
        <option key={choice}>{choice}</option>
      ))}
    </select>
  );
}
