/**
 * A form with typed controls. It submits only when every edited field is valid.
 *
 * Invariant: a field that the user has not edited follows `values`; an edited one keeps what was typed.
 */
import { type ChangeEvent, type ReactNode, type SyntheticEvent, useId, useState } from "react";
import { type Field, type FieldValue, parseField, rangeText } from "./form-fields.ts";
import "./form.css";

type Values = Readonly<Record<string, FieldValue>>;

export interface FormProps {
  readonly label: string;
  readonly fields: readonly Field[];
  /** The current values, by field name. */
  readonly values: Values;
  readonly submitLabel: string;
  /** Gets all values, and those that differ from `values`. Return a string to refuse them and keep the edits. */
  readonly onSubmit: (values: Values, changed: Values) => unknown;
  /** Controls above the fields, whose state the caller keeps. */
  readonly lead?: ReactNode;
  /** More buttons, beside the submit button. */
  readonly children?: ReactNode;
}

export function Form(props: FormProps): ReactNode {
  const { label, fields, values, submitLabel, onSubmit, lead, children } = props;
  const [drafts, setDrafts] = useState<Readonly<Record<string, string>>>({});
  const [errors, setErrors] = useState<Readonly<Record<string, string>>>({});
  const [refusal, setRefusal] = useState<string | null>(null);
  const groups = [...new Set([undefined, ...fields.map(({ group }) => group)])];
  const fieldsIn = (group: string | undefined) => fields.filter((field) => field.group === group);
  const submit = (event: SyntheticEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const changed: Record<string, FieldValue> = {};
    const invalid: Record<string, string> = {};
    for (const field of fields) {
      const draft = drafts[field.name];
      if (draft === undefined) continue;
      const parsed = parseField(field, draft);
      if ("error" in parsed) invalid[field.name] = parsed.error;
      else if (parsed.value !== values[field.name]) changed[field.name] = parsed.value;
    }
    setErrors(invalid);
    const firstInvalid = groups.flatMap(fieldsIn).findIndex(({ name }) => name in invalid);
    if (firstInvalid >= 0) {
      const control = event.currentTarget.querySelectorAll<HTMLElement>(
        ".part-field > :is(input, select, textarea)",
      )[firstInvalid];
      control?.closest("details")?.setAttribute("open", "");
      control?.focus();
      return;
    }
    const answer = onSubmit({ ...values, ...changed }, changed);
    setRefusal(typeof answer === "string" ? answer : null);
    if (typeof answer !== "string") setDrafts({});
  };
  const row = (field: Field): ReactNode => (
    <FieldRow
      key={field.name}
      field={field}
      text={drafts[field.name] ?? String(values[field.name] ?? "")}
      error={errors[field.name]}
      onEdit={(text) => setDrafts({ ...drafts, [field.name]: text })}
    />
  );
  return (
    <form className="part-form" aria-label={label} noValidate onSubmit={submit}>
      {lead}
      {fieldsIn(undefined).map(row)}
      {groups.slice(1).map((group) => (
        <details key={group} className="part-form-group">
          <summary>{group}</summary>
          <div className="part-form">{fieldsIn(group).map(row)}</div>
        </details>
      ))}
      {refusal === null ? null : (
        <p className="part-form-error" role="alert">
          {refusal}
        </p>
      )}
      <div className="control-row part-form-buttons">
        <button type="submit" className="button button-primary">
          {submitLabel}
        </button>
        {children}
      </div>
    </form>
  );
}

interface FieldRowProps {
  readonly field: Field;
  readonly text: string;
  readonly error: string | undefined;
  readonly onEdit: (text: string) => void;
}

function FieldRow({ field, text, error, onEdit }: FieldRowProps): ReactNode {
  const id = useId();
  const common = {
    id,
    disabled: field.disabled,
    "aria-invalid": error !== undefined,
    "aria-describedby": `${id}-note`,
  };
  const onChange = (event: ChangeEvent<HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement>) =>
    onEdit(event.target.value);
  return (
    <div className="part-field">
      <label htmlFor={id}>{field.label}</label>
      {field.type === "choice" ? (
        <select {...common} value={text} onChange={onChange}>
          {field.choices.map((choice, at) => (
            <option key={String(choice)} value={String(choice)}>
              {field.titles?.[at] ?? String(choice)}
            </option>
          ))}
        </select>
      ) : field.type === "text" && field.lines !== undefined ? (
        <textarea
          {...common}
          className="data"
          rows={field.lines}
          spellCheck={false}
          value={text}
          onChange={onChange}
        />
      ) : field.type === "boolean" ? (
        <input
          {...common}
          type="checkbox"
          checked={text === "true"}
          onChange={(event) => onEdit(String(event.target.checked))}
        />
      ) : (
        <input
          {...common}
          type={field.type === "text" ? "text" : "number"}
          {...(field.type === "number" || field.type === "integer"
            ? { min: field.min, max: field.max, step: field.type === "integer" ? 1 : "any" }
            : {})}
          value={text}
          onChange={onChange}
        />
      )}
      <p
        id={`${id}-note`}
        className={error === undefined ? undefined : "part-form-error"}
        role={error === undefined ? undefined : "alert"}
      >
        {error ?? [field.hint, rangeText(field)].filter(Boolean).join(" · ")}
      </p>
    </div>
  );
}
