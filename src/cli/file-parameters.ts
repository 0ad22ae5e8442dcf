/** File parameters on the command line: paths become references, and a journal's embedded files are unpacked. */

import { existsSync } from "node:fs";
import { readBytes, userPath } from "#api/node/files.ts";
import {
  attachText,
  hasResource,
  markPrivateText,
  readResource,
  readResources,
} from "#api/node/resources.ts";
import type { ParsedOptions } from "#api/node/subcommand.ts";
import { attachTableText, isNewTable, parseReadingChoice } from "#api/node/table-text.ts";
import { ATTACHMENT_BYTES_MAX, decodeBytes, decodeFile, err, ok, type Result } from "#beam/base/index.ts";
import { type Attachments, fileNameOf, givenNameOf, isReference } from "#beam/world/attachments.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { READER_VERSION } from "#ml/learning/index.ts";
import { headerSettingOf } from "#ml/tables/index.ts";
import { recordedTextOf } from "#worker/attachments/recorded-text.ts";
import { type TableRequest, tableTextOf } from "#worker/attachments/table-file.ts";
import { nameWithChoice, readChoiceInName } from "#worker/attachments/table-name.ts";
import type { UserCode } from "#worker/user-code.ts";
import { isPrivateFile } from "./private-paths.ts";
import { attachTree } from "./tree-option.ts";

/** Options that set the parameter of their name, which is a file or describes one, each with the scenario that it implies. */
export const FILE_OPTIONS: Readonly<Record<string, string>> = {
  tree: "own-tree",
  data: "platform",
  target: "platform",
  types: "platform",
  decimal: "platform",
  header: "platform",
  split: "platform",
};

function readAttachment(path: string): Result<Uint8Array> {
  const bytes = readBytes(path, ATTACHMENT_BYTES_MAX);
  return bytes.ok ? bytes : err(`${path}: ${bytes.error.replace(/ \(--no-limits.*/, "")}`);
}

export function attachFile(path: string): Result<string> {
  const bytes = readAttachment(path);
  if (!bytes.ok) return bytes;
  const text = decodeFile(bytes.value);
  if (!text.ok) return err(`${path}: ${text.error}`);
  markPrivateText(text.value, isPrivateFile(path));
  return ok(attachText(path, text.value));
}

/** A journal that names this file gets the text that it was recorded with. */
async function attachTable(
  path: string,
  { sheet, lines, encoding }: TableRequest,
  settings: Parameters,
  recorded: Parameters,
): Promise<Result<string>> {
  const bytes = readAttachment(path);
  if (!bytes.ok) return bytes;
  const reference = String(recorded["data"] ?? "");
  const same = isReference(reference)
    ? await recordedTextOf(bytes.value, reference, recorded, encoding)
    : undefined;
  if (same !== undefined && ((sheet ?? lines) === undefined || !hasResource(reference)))
    return ok(attachText(nameWithChoice(path, readChoiceInName(fileNameOf(reference))), same));
  const { target = "", header = "auto" } = { ...recorded, ...settings };
  const request = { sheet, lines, encoding, target: String(target), header: String(header) };
  const text = await tableTextOf(bytes.value, request);
  return text.ok ? ok(attachTableText(path, text.value, request)) : err(`${path}: ${text.error}`);
}

/** The user's settings with each path replaced by a reference. A path that does not exist may name a shipped file. */
export async function attachSettings(
  scenario: Scenario,
  settings: Parameters,
  values: ParsedOptions["values"],
  recorded: Parameters = {},
): Promise<Result<Parameters>> {
  if (values.has("sheet") && !settings["data"]) return err("--sheet needs a workbook (--data FILE.xlsx)");
  const chosen = parseReadingChoice(values, settings["header"]?.toString());
  if (!chosen.ok) return chosen;
  const { lines, encoding } = chosen.value;
  const data = String(settings["data"] ?? "");
  const lacksOwnTable =
    data === "" || (hasResource(data) && !isReference(data) && !existsSync(userPath(data)));
  if (lines !== undefined && lacksOwnTable)
    return err("--header-line and --data-line need a table of your own (--data FILE)");
  if (encoding !== undefined && lacksOwnTable)
    return err("--encoding needs a table of your own (--data FILE); other files must be UTF-8");
  const attached = { ...settings };
  if (lines !== undefined) attached["header"] = headerSettingOf(lines);
  for (const { name, file } of scenario.parameters) {
    const path = String(settings[name] ?? "");
    if (file === undefined || path === "") continue;
    const isTable = name === "data" && scenario.parameters.some((spec) => spec.name === "split");
    const reference = isTable
      ? await attachTable(path, { sheet: values.get("sheet"), lines, encoding }, settings, recorded)
      : name === "tree"
        ? await attachTree(path, values.get("flip")?.split(",") ?? [])
        : attachFile(path);
    if (reference.ok) attached[name] = reference.value;
    else if (!hasResource(path) || (isTable && existsSync(userPath(path)))) return reference;
  }
  if (isNewTable(String(attached["data"])) && scenario.parameters.some(({ name }) => name === "tableReader"))
    attached["tableReader"] = READER_VERSION;
  return ok(attached);
}

export function attachEmbedded(attachments: Attachments = {}): void {
  for (const [reference, text] of Object.entries(attachments)) attachText(fileNameOf(reference), text);
}

/** A missing or invalid file. A journal names files by content, never by path, so it cannot make the command read one. */
export function fileProblem(scenario: Scenario, parameters: Parameters): string | undefined {
  for (const { name, file } of scenario.parameters) {
    const value = String(parameters[name] ?? "");
    if (file === undefined || value === "" || hasResource(value)) continue;
    const fileName = isReference(value) ? givenNameOf(value) : value;
    const option = Object.hasOwn(FILE_OPTIONS, name) ? `--${name} FILE` : `--set ${name}=FILE`;
    return `the run needs the file ${fileName}, which the journal does not contain; give it with ${option}`;
  }
  return scenario.checkFiles?.(parameters, readResources(scenario, parameters));
}

/** The name and text of an attached file. */
export function codeOf(reference: string): UserCode {
  return { fileName: fileNameOf(reference), text: decodeBytes(readResource(reference)) };
}
