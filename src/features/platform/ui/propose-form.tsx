/** The overview's form that proposes a value for a variable of any type. */
import { type ReactNode, type SyntheticEvent, useState } from "react";
import type { VariableReading } from "../../../platform/cluster/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { parseJson, valueText } from "../../../web/pages/variables/variable-values.ts";
import { type Field, parseField, rangeText } from "../../../web/parts/form-fields.ts";
import { Button } from "../../../web/widgets/button.tsx";

interface ProposeFormProps extends Pick<LensProps<"overview">, "act"> {
  readonly variables: readonly VariableReading[];
  readonly onClose: () => void;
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

function draftFor(variable: VariableReading | undefined) {
  const { name = "", value = "" } = variable ?? {};
  const other = variable && choicesOf(variable)?.find((choice) => choice !== String(value));
  const text = name === "batch_size" ? (value === 128 ? "32" : "128") : (other ?? String(value));
  return { name, text, error: "" };
}

/** Typing replaces the suggested value, and Enter proposes it. */
function selectOnMount(input: HTMLInputElement | HTMLSelectElement | null): void {
  input?.focus();
  if (input instanceof HTMLInputElement) input.select();
}

/** It opens on a feature's variable if agents tune one, and else on a proposal that can be sent as it is. */
export function ProposeForm({ variables, act, onClose }: ProposeFormProps): ReactNode {
  const named = (wanted: string) => variables.find(({ name }) => name === wanted);
  const [draft, setDraft] = useState(
    draftFor(variables.find(({ spec }) => spec.metric) ?? named("batch_size")),
  );
  const variable = named(draft.name);
  if (variable === undefined) return null;
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    const parsed = parse(variable, draft.text);
    if ("error" in parsed) setDraft({ ...draft, error: parsed.error });
    else if (String(parsed.value) === String(variable.value))
      setDraft({ ...draft, error: `${variable.name} is ${draft.text} already.` });
    else {
      act({ kind: "propose", target: variable.name, value: parsed.value });
      onClose();
    }
  };
  const [choices, range] = [choicesOf(variable), rangeText(fieldOf(variable))];
  const control = {
    ref: selectOnMount,
    "aria-label": "New value",
    "aria-invalid": draft.error !== "",
    value: draft.text,
    onChange: ({ target }: { readonly target: { readonly value: string } }) =>
      setDraft({ ...draft, text: target.value, error: "" }),
  };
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
        value={draft.name}
        onChange={({ target }) => setDraft(draftFor(named(target.value)))}
      >
        {variables.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      {choices === undefined ? (
        <input {...control} inputMode={range === "" ? "text" : "decimal"} />
      ) : (
        <select {...control}>
          {choices.map((choice) => (
            <option key={choice}>{choice}</option>
          ))}
        </select>
      )}
      <button type="submit" className="button button-primary">
        Propose
      </button>
      <Button onPress={onClose}>Cancel</Button>
      <p className="platform-quiet" role="status" data-error={draft.error !== ""}>
        {draft.error || `Now ${valueText(variable.value)}.${range && ` Allowed: ${range}.`}`}
      </p>
    </form>
  );
}
