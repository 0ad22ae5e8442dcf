/** A form for one row of the user's table, in the values of their file. */
import { memo, type ReactNode, useState } from "react";
import { Form } from "../../../web/parts/form.tsx";
import type { Field, FieldValue } from "../../../web/parts/form-fields.ts";
import { Button } from "../../../web/widgets/button.tsx";
import type { InputField, ModelInputs } from "../view/model-inputs.ts";

const FIELDS_UNFOLDED = 8;
const MISSING = "(missing)";

type Values = Readonly<Record<string, FieldValue>>;

interface RowInputProps {
  readonly fields: readonly InputField[];
  readonly examples: ModelInputs["examples"];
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

export const RowInput = memo(function RowInput({ fields, examples, send }: RowInputProps): ReactNode {
  const [index, setIndex] = useState(0);
  const [edited, setEdited] = useState<Values | null>(null);
  const example = examples[index % examples.length];
  const initial = fields.map(({ choices }, i) => {
    const text = String(example?.values[i] ?? "");
    return [i, choices === null || choices.includes(text) ? text : MISSING];
  });
  const submit = (values: Values, changed: Values): void => {
    if (Object.keys(changed).length > 0) setEdited(values);
    const cells = fields.map((field, i) => [field.name, cellOf(field, String(values[i]).trim())]);
    send(JSON.stringify(Object.fromEntries(cells)));
  };
  const showNext = (): void => {
    setIndex(index + 1);
    setEdited(null);
  };
  return (
    <div className="serving-row">
      <Form
        key={index}
        label="Row to predict"
        fields={fields.map(formField)}
        values={edited ?? Object.fromEntries(initial)}
        submitLabel="Predict"
        onSubmit={submit}
      >
        <Button onPress={showNext}>Next sample</Button>
      </Form>
      <p className="part-hint">
        {edited === null ? `This validation row's actual value is ${example?.actual}. ` : ""}
        An empty field is a missing value. A row that you send becomes part of the page's link.
      </p>
    </div>
  );
});
