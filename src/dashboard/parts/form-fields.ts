/** The typed fields of a form, and how the text of a control becomes a value. */

export type FieldValue = string | number | boolean;

interface FieldBase {
  readonly name: string;
  readonly label: string;
  /** Fields with the same group are folded away under this heading, after the others. */
  readonly group?: string | undefined;
  readonly hint?: string | undefined;
  readonly disabled?: boolean | undefined;
}

interface NumberField extends FieldBase {
  readonly type: "number" | "integer";
  readonly min?: number | undefined;
  readonly max?: number | undefined;
}

interface ChoiceField extends FieldBase {
  readonly type: "choice";
  readonly choices: readonly FieldValue[];
  /** What the list shows for each choice, if not its value. */
  readonly titles?: readonly string[];
}

interface TextField extends FieldBase {
  readonly type: "text";
  /** With it, the field is a text area of this height. */
  readonly lines?: number;
}

export type Field = NumberField | TextField | (FieldBase & { readonly type: "boolean" }) | ChoiceField;

export type Parsed = { readonly value: FieldValue } | { readonly error: string };

const DECIMAL = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

export function parseField(field: Field, text: string): Parsed {
  switch (field.type) {
    case "text":
      return { value: text };
    case "boolean":
      return { value: text === "true" };
    case "choice": {
      const value = field.choices.find((choice) => String(choice) === text);
      return value === undefined ? { error: `Choose one of ${field.choices.join(", ")}.` } : { value };
    }
    default:
      return parseNumber(field, text.trim());
  }
}

function parseNumber(field: NumberField, text: string): Parsed {
  const value = DECIMAL.test(text) ? Number(text) : Number.NaN;
  const isInteger = field.type === "integer";
  const hasType = isInteger ? Number.isSafeInteger(value) : Number.isFinite(value);
  if (hasType && value >= (field.min ?? value) && value <= (field.max ?? value)) return { value };
  const range = rangeText(field);
  return { error: `Enter a ${isInteger ? "whole number" : "number"}${range === "" ? "" : `, ${range}`}.` };
}

/** "1 to 20", "at least 0"; empty for a field without limits. */
export function rangeText(field: Field): string {
  if (field.type !== "number" && field.type !== "integer") return "";
  const { min, max } = field;
  if (min === undefined) return max === undefined ? "" : `at most ${max}`;
  return max === undefined ? `at least ${min}` : `${min} to ${max}`;
}
