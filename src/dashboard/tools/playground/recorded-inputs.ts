/** Stores and describes the inputs of a Playground file's last run: console entries (typed expressions), kills and other actions. */

import type { InputInContext } from "#analysis/console/input-context.ts";
import type { Action, InputRecord } from "#worker/protocol.ts";
import { fieldsOf, isText, validItems } from "../../state/storage/stored-record.ts";
import { FIRST_NODE, queuedAtStart } from "../editor/run-elixir.ts";

export interface RecordedInput extends InputInContext {
  /** Why the input could not be repeated in this run, if so. It is kept for the next repetition. */
  readonly whyMissed?: string;
}

const isEntry = ({ action }: InputRecord): boolean => action.kind === "console";
const isKill = ({ action: { kind } }: InputRecord): boolean =>
  kind === "kill_process" || kind === "exit_process";
const isSameAction = (a: InputRecord, b: InputRecord | undefined): boolean =>
  JSON.stringify(a.action) === JSON.stringify(b?.action);

export const entryTextsOf = (inputs: readonly InputRecord[]): readonly string[] =>
  inputs.flatMap(({ action }) => (action.kind === "console" ? action.text : []));

export const startsWith = (inputs: readonly InputRecord[], start: readonly InputRecord[]): boolean =>
  start.every((input, index) => isSameAction(input, inputs[index]));

/** Whether the inputs are only the console entries that came with the code, as those of an example or a notebook do. */
export const areQueuedAtStart = (inputs: readonly InputRecord[]): boolean =>
  startsWith(queuedAtStart(entryTextsOf(inputs)), inputs) &&
  inputs.every(({ atUs }, index) => atUs === index + 1);

function isInput(json: unknown): json is RecordedInput {
  const { atUs, action, place } = fieldsOf(json);
  const { kind, target, text } = fieldsOf(action);
  const isAction = isText(kind) && isText(target) && (kind !== "console" || isText(text));
  return Number.isInteger(atUs) && isAction && (place === undefined || isText(fieldsOf(place)["name"]));
}

/** Parses stored inputs, and leaves out damaged ones. */
export const readInputs = (json: unknown): readonly RecordedInput[] => validItems(json, isInput);

/**
 * Returns a run's inputs with their contexts (see `InputContext`). `before` is the previous record. It supplies the contexts of
 * inputs that a rewound run has not reached yet, and the inputs that could not be repeated, which the run itself lacks.
 */
export function recordOf(
  inputs: readonly InputRecord[],
  reached: readonly InputInContext[],
  before: readonly RecordedInput[],
): readonly RecordedInput[] {
  const known = [...reached, ...before.filter(({ whyMissed }) => whyMissed === undefined)];
  const record: RecordedInput[] = inputs.map(
    (input) => known.find((one) => one.atUs === input.atUs && isSameAction(one, input)) ?? input,
  );
  for (const [index, input] of before.entries()) {
    if (input.whyMissed !== undefined) record.splice(index, 0, input);
    else if (!isSameAction(input, record[index])) break;
  }
  return record;
}

function targetName({ place, action }: RecordedInput): string {
  if (place === undefined) return action.target;
  return (place.name || "an unnamed process") + (place.node === FIRST_NODE ? "" : ` on ${place.node}`);
}

const wordsOf = ({ kind }: Action): string => kind.replaceAll("_", " ");

/** An entry's text, or a comment for another action. */
export function previewOf(input: RecordedInput): string {
  const { action } = input;
  if (action.kind !== "console") return `# ${wordsOf(action)} ${targetName(input)}`;
  return action.target === FIRST_NODE ? action.text : `${action.text} # on ${action.target}`;
}

export function missedNotice(input: RecordedInput): string {
  const { action, whyMissed } = input;
  const text = action.kind === "console" ? action.text : `${wordsOf(action)} ${targetName(input)}`;
  return `${isKill(input) ? `The kill of ${targetName(input)}` : `“${text}”`} was skipped: ${whyMissed}.`;
}

/** The label of the button that repeats the inputs. An interrupt counts as a part of the entry that it interrupts. */
export function repeatLabel(inputs: readonly InputRecord[]): string {
  const counted = ({ length }: readonly InputRecord[], one: string, many: string): readonly string[] =>
    length === 0 ? [] : [length === 1 ? `the ${one}` : `the ${length} ${many}`];
  const actions = inputs.filter((input) => !isEntry(input) && input.action.kind !== "interrupt_console");
  const parts = [
    ...counted(inputs.filter(isEntry), "entry", "entries"),
    ...(actions.every(isKill) ? counted(actions, "kill", "kills") : counted(actions, "action", "actions")),
  ];
  return `Run ${parts.join(" and ")} again`;
}
