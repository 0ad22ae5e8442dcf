/** What the agents learn: the digits, or the user's table. */

import { mistake, type Result } from "#beam/base/index.ts";
import type { Context, Module } from "#beam/kernel/index.ts";
import { givenNameOf } from "#beam/world/attachments.ts";
import type { ParameterSpec, Parameters, Resources } from "#beam/world/scenario.ts";
import {
  type Dataset,
  DIGITS_SHAPE,
  describeTask,
  digitsOf,
  type ModelShape,
  type Preprocessing,
  READER_VERSION,
  type TableSettings,
  type TableTask,
  type TaskDescription,
  tableTaskOf,
  UNRECORDED_READER,
} from "#ml/learning/index.ts";
import type { PlatformParameters } from "./parameters.ts";

export const DATA_PARAMETERS = [
  { name: "data", title: "Data", initial: "", file: { accept: ".csv,.tsv,.txt,.xlsx" } },
  { name: "target", title: "Target column", initial: "", describesFile: true },
  { name: "types", title: "Corrected column types", initial: "", describesFile: true },
  {
    name: "decimal",
    title: "Decimal separator",
    initial: "auto",
    choices: ["auto", "point", "comma"],
    describesFile: true,
  },
  {
    name: "header",
    title: "Header row",
    initial: "auto",
    choices: ["auto", "yes", "no"],
    describesFile: true,
  },
  // It does not change the run. A model that the run exports reads new files by the same rules.
  {
    name: "tableReader",
    title: "Version of the reader that took the file in",
    initial: UNRECORDED_READER,
    min: 1,
    max: READER_VERSION,
    isWhole: true,
    describesFile: true,
  },
  { name: "split", title: "Split", initial: "auto", describesFile: true },
  {
    name: "splitSeed",
    title: "Seed of the validation split",
    initial: 1,
    min: 0,
    max: 1_000_000,
    isWhole: true,
    group: "Your data",
  },
] as const satisfies readonly ParameterSpec[];

export interface LearningTask extends Partial<Pick<TableTask, "frameTask" | "heldOutFrameRows">> {
  /** The prefix of its datasets' names. */
  readonly name: string;
  readonly train: Dataset;
  readonly heldOut: Dataset;
  /** The training rows without the generated ones, if there are any. */
  readonly originalTrain?: Dataset;
  /** Absent for the digits. */
  readonly preprocessing?: Preprocessing;
  readonly notes?: readonly string[];
  /** Rows that features have taken out of the other two sets, under names of their choice. */
  readonly reserved?: Readonly<Record<string, Dataset>>;
}

function readGiven(parameters: PlatformParameters, resources: Resources): Result<TableTask> | undefined {
  const name = String(parameters.data ?? "");
  if (name === "") return undefined;
  const bytes = resources[name] ?? mistake(`the host did not load the file ${name}`);
  return tableTaskOf(bytes, tableSettingsOf(parameters));
}

export function tableSettingsOf(parameters: PlatformParameters): TableSettings {
  return parameters as Required<Pick<PlatformParameters, keyof TableSettings>>;
}

export function checkData(parameters: PlatformParameters, resources: Resources): string | undefined {
  const task = readGiven(parameters, resources);
  if (task !== undefined)
    return task.ok ? undefined : `${givenNameOf(String(parameters.data))}: ${task.error}`;
  if ((parameters.split ?? "auto") !== "auto") return "split needs a file (--data FILE)";
  return parameters.target || parameters.types ? "target and types need a file (--data FILE)" : undefined;
}

/** With all rows, also those that a feature has reserved. Readers of a run use `taskOf`. */
export function learningTaskOf(parameters: PlatformParameters, resources: Resources): LearningTask {
  const task = readGiven(parameters, resources);
  if (task !== undefined) return task.ok ? { name: "table", ...task.value } : mistake(task.error);
  const { train, augmented, heldOut } = digitsOf(resources);
  // The scanned digits have few closed fours, plain sevens and ones with a foot, which the generated drawings supply.
  return parameters.drawnDigits === "on"
    ? { name: "digits", train: augmented, originalTrain: train, heldOut }
    : { name: "digits", train, heldOut };
}

const TASK_MODULE = "learning_task";

export function taskModule(task: LearningTask): Module {
  return { name: TASK_MODULE, callbacks: task };
}

/** The task as the run's agents have it, without reserved rows. Takes a process's context, or any node. */
export function taskOf(where: Pick<Context, "code"> | undefined): LearningTask {
  const task = where?.code.get(TASK_MODULE)?.callbacks as LearningTask | undefined;
  return task ?? mistake("only the nodes of the platform have a learning task");
}

/** Undefined for the digits. */
export function describeData(
  nodes: readonly Pick<Context, "code">[],
  { parameters, resources }: { readonly parameters: PlatformParameters; readonly resources: Resources },
): TaskDescription | undefined {
  const whole = readGiven(parameters, resources);
  if (!whole?.ok) return undefined;
  const { train, heldOut } = taskOf(nodes[0]);
  const reservedRows = whole.value.train.rows + whole.value.heldOut.rows - train.rows - heldOut.rows;
  return { ...describeTask(whole.value), ...(reservedRows > 0 && { reservedRows }) };
}

export function shapeFor({ featureCount, classCount }: Dataset): ModelShape {
  return { inputs: featureCount, hidden: DIGITS_SHAPE.hidden, outputs: classCount };
}

/** Process state is hashed, and must not depend on a file's name or on how a column is spelled. */
export function withoutData(parameters: PlatformParameters): Parameters {
  const isData = (name: string): boolean => DATA_PARAMETERS.some((spec) => spec.name === name);
  return Object.fromEntries(Object.entries(parameters).filter(([name]) => !isData(name)));
}
