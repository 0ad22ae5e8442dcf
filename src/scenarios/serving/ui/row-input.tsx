/** A form for one row of the user's table, in the values of their file. */
import { memo, type ReactNode, useState } from "react";
import { Form } from "#dashboard/parts/form.tsx";
import type { Field, FieldValue } from "#dashboard/parts/form-fields.ts";
import type { InputField, ModelInputs } from "../view/model-inputs.ts";

const FIELDS_UNFOLDED = 7;
const MISSING = "(missing)";

type Values = Readonly<Record<string, FieldValue>>;

interface RowInputProps {
  readonly fields: readonly InputField[];
  /** What the fields start with. */
  readonly values: ModelInputs["examples"][number]["values"];
  readonly send: (request: string) => void;
}

/** Text that is not a plain number is sent as typed, and the gateway reads it as it would a cell of the file. */
function cellOf({ isNumber }: InputField, text: string): string | number | null {
  if (text === "" || text === MISSING) return null;
  return isNumber && Number.isFinite(Number(text)) ? Number(text) : text;
}

function formField({ name, choices }: InputField, index: number): Field {
  const common = {
    name: `${index}`,
    label: name,
    group: index < FIELDS_UNFOLDED ? undefined : "More columns",
  };
  return choices === null
    ? { ...common, type: "text" }
    : { ...common, type: "choice", choices: [...choices, MISSING] };
}

/** An empty field is a missing value. */
export const RowInput = memo(function RowInput({ fields, values, send }: RowInputProps): ReactNode {
  const [edited, setEdited] = useState<Values | null>(null);
  const initial = fields.map(({ choices }, i) => {
    const text = String(values[i] ?? "");
    return [i, choices === null || choices.includes(text) ? text : MISSING];
  });
  const submit = (given: Values): void => {
    setEdited(given);
    const cells = fields.map((field, i) => [field.name, cellOf(field, String(given[i]).trim())]);
    send(JSON.stringify(Object.fromEntries(cells)));
  };
  return (
    <div className="predict-row">
      <Form
        label="Row to predict"
        fields={fields.map(formField)}
        values={edited ?? Object.fromEntries(initial)}
        submitLabel="Predict"
        onSubmit={submit}
      />
    </div>
  );
});
