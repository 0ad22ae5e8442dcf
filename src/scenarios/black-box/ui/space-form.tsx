/** A form for a search space and its objective. It writes code, which runs in the sandbox and stays in the editor. */

import { type ReactNode, useState } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { err, ok, type Result } from "#beam/base/index.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { bindToRun } from "#dashboard/state/bound-session.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { checkSpace, type Parameter, type Space } from "#ml/samplers/index.ts";
import { loadCode, naming } from "#worker/load-code.ts";
import "./space-form.css";

const FILE_NAME = "search-space.ts";
const BLANK: ParameterRow = {
  name: "",
  kind: "float",
  low: "0",
  high: "1",
  step: "",
  log: false,
  choices: "",
  when: "",
};

const KINDS = ["float", "integer", "categorical"] as const;

/** A parameter as it is typed. */
export interface ParameterRow {
  readonly name: string;
  readonly kind: (typeof KINDS)[number];
  readonly low: string;
  readonly high: string;
  readonly step: string;
  readonly log: boolean;
  /** Separated by commas. */
  readonly choices: string;
  /** `optimizer = sgd, rmsprop`, or empty. */
  readonly when: string;
}

export interface SpaceDraft {
  readonly rows: readonly ParameterRow[];
  readonly direction: string;
  readonly expression: string;
}

/** Turns the search space form into the code of an objective, which then runs like any user's file. */
export function objectiveCode({ rows, direction, expression }: SpaceDraft): Result<string> {
  if (rows.length === 0) return err("Add at least one parameter.");
  if (expression.trim() === "") return err("Enter the objective as an expression of the parameters.");
  const misnamed = rows.find(({ name }) => !/^[A-Za-z_]\w*$/.test(name.trim()));
  if (misnamed !== undefined)
    return err(`“${misnamed.name}” is not a name: use letters, digits and _, and start with a letter.`);
  const withComma = rows.find(
    (row) => row.kind !== "categorical" && `${row.low}${row.high}${row.step}`.includes(","),
  );
  if (withComma !== undefined)
    return err(`Write the numbers of “${withComma.name}” with a decimal point and without commas.`);
  const space: Space = rows.map(parameterOf);
  try {
    checkSpace(space);
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
  return ok(`import { defineObjective } from "mabeam-live";

export default defineObjective({
  id: "my_objective",
  direction: ${JSON.stringify(direction)},
  space: [
${space.map((parameter) => `    ${JSON.stringify(parameter, null, 1).replace(/\n */g, " ")},\n`).join("")}  ],
  value: ({ ${space.map(({ name }) => name).join(", ")} }) =>
    ${expression.trim().replace(/;$/, "")},
});
`);
}

function parameterOf({ name, kind, low, high, step, log, choices, when }: ParameterRow): Parameter {
  const [parent = "", values = ""] = when.split(/=+/);
  const condition = when.trim() === "" ? {} : { when: { [parent.trim()]: valuesOf(values) } };
  if (kind === "categorical")
    return { name: name.trim(), type: "choice", choices: valuesOf(choices), ...condition };
  return {
    name: name.trim(),
    type: kind === "float" ? "float" : "int",
    low: numberOf(low),
    high: numberOf(high),
    ...(log && { log }),
    ...(step.trim() !== "" && { step: numberOf(step) }),
    ...condition,
  };
}

function numberOf(text: string): number {
  return text.trim() === "" ? Number.NaN : Number(text);
}

function valuesOf(text: string): readonly (string | number | boolean)[] {
  const words = text.split(",").map((word) => word.trim().replace(/^(["'])(.*)\1$/, "$2"));
  return words.filter(Boolean).map((word) => {
    if (/^(true|false)$/i.test(word)) return word.toLowerCase() === "true";
    return Number.isFinite(Number(word)) ? Number(word) : word;
  });
}

/** Outside the component, so that the form keeps its content when a run replaces the page. */
const draftStore = createStore<SpaceDraft>(() => ({
  rows: [
    { ...BLANK, name: "lr", low: "0.00001", log: true },
    { ...BLANK, name: "batch", kind: "integer", low: "16", high: "256", step: "16" },
    { ...BLANK, name: "optimizer", kind: "categorical", choices: "sgd, adam" },
    { ...BLANK, name: "momentum", high: "0.99", when: "optimizer = sgd" },
  ],
  direction: "minimize",
  expression: "(Math.log10(lr) + 2) ** 2 + Math.abs(batch - 64) / 256 + ((momentum ?? 0.5) - 0.9) ** 2",
}));

function loadEditor() {
  return loadCode(() =>
    Promise.all([
      import("#dashboard/tools/editor/run-draft.ts"),
      import("#dashboard/tools/editor/drafts.ts"),
    ]),
  );
}

export function SpaceForm({ onStarted }: { readonly onStarted: () => void }): ReactNode {
  const session = useSession();
  const draft = useStore(draftStore);
  const [error, setError] = useState<string | undefined>();
  const setRows = (rows: readonly ParameterRow[]): void => draftStore.setState({ rows });
  const run = async (): Promise<void> => {
    const bound = bindToRun(session);
    const code = objectiveCode(draft);
    if (!code.ok) return setError(code.error);
    const [{ runDraft }, { importDraft }] = await loadEditor();
    const result = await runDraft(bound, { fileName: FILE_NAME, text: code.value });
    if (!bound.isCurrent()) return;
    setError(result.error);
    if (result.error !== undefined) return;
    importDraft(FILE_NAME, code.value);
    onStarted();
  };
  return (
    <form
      className="space-form"
      aria-label="Search space"
      onSubmit={(event) => {
        event.preventDefault();
        run().catch((error: Error) => setError(naming("The code runner", error.message)));
      }}
    >
      {draft.rows.map((row, i) => (
        <Row
          // biome-ignore lint/suspicious/noArrayIndexKey: a row has no identity but its place, and no state of its own.
          key={i}
          row={row}
          number={i + 1}
          change={(part) => setRows(draft.rows.with(i, { ...row, ...part }))}
          remove={() => setRows(draft.rows.toSpliced(i, 1))}
        />
      ))}
      <div className="space-row">
        <Choice
          label="Direction"
          value={draft.direction}
          choices={["minimize", "maximize"]}
          onChange={(direction) => draftStore.setState({ direction })}
        />
        <Text
          label="Objective, as a TypeScript expression"
          isWide
          value={draft.expression}
          onChange={(expression) => draftStore.setState({ expression })}
        />
      </div>
      {error === undefined ? null : <p role="alert">{error}</p>}
      <div className="space-row">
        <button type="submit" className="button button-primary">
          Run study
        </button>
        <Button onPress={() => setRows([...draft.rows, { ...BLANK, name: `x${draft.rows.length + 1}` }])}>
          Add parameter
        </Button>
        <span>
          The code is kept under Playground → Open → TypeScript or Python, where the objective can be any
          function. Choose the sampler under Tools → Parameters.
        </span>
      </div>
    </form>
  );
}

interface RowProps {
  readonly row: ParameterRow;
  readonly number: number;
  readonly change: (part: Partial<ParameterRow>) => void;
  readonly remove: () => void;
}

function Row({ row, number, change, remove }: RowProps): ReactNode {
  return (
    <fieldset className="space-row" aria-label={`Parameter ${number}`}>
      <Text label="Name" value={row.name} onChange={(name) => change({ name })} />
      <Choice label="Type" value={row.kind} choices={KINDS} onChange={(kind) => change({ kind })} />
      {row.kind === "categorical" ? (
        <Text
          label="Choices, separated by commas"
          isWide
          value={row.choices}
          onChange={(choices) => change({ choices })}
        />
      ) : (
        <>
          <Text label="Low" value={row.low} onChange={(low) => change({ low })} />
          <Text label="High" value={row.high} onChange={(high) => change({ high })} />
          <Text label="Step (optional)" value={row.step} onChange={(step) => change({ step })} />
          <label>
            Log scale
            <input
              type="checkbox"
              checked={row.log}
              onChange={({ target }) => change({ log: target.checked })}
            />
          </label>
        </>
      )}
      <Text label="Only when (name = values)" isWide value={row.when} onChange={(when) => change({ when })} />
      <Button onPress={remove}>Remove</Button>
    </fieldset>
  );
}

interface ControlProps<Value> {
  readonly label: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

function Text({
  label,
  value,
  onChange,
  isWide,
}: ControlProps<string> & { readonly isWide?: boolean }): ReactNode {
  return (
    <label className={isWide === true ? "space-wide" : "space-text"}>
      {label}
      <input type="text" spellCheck={false} value={value} onChange={({ target }) => onChange(target.value)} />
    </label>
  );
}

function Choice<Word extends string>({
  label,
  value,
  choices,
  onChange,
}: ControlProps<Word> & { readonly choices: readonly Word[] }): ReactNode {
  return (
    <label>
      {label}
      <select value={value} onChange={({ target }) => onChange(target.value as Word)}>
        {choices.map((choice) => (
          <option key={choice}>{choice}</option>
        ))}
      </select>
    </label>
  );
}
