/** Agents' names in the values of a state: the page writes "School 6" for `:agent_06`, as its lanes and sentences do. */

import { labelAgent } from "#beam/base/index.ts";
import type { Fields } from "#mabeam/platform/index.ts";
import type { ChosenField, OwnRow, OwnTeamData } from "./assigns.ts";

/** The agent that a value names; undefined for any other value. */
export function findNamedAgent(value: Fields[string] | undefined): string | undefined {
  return typeof value === "string" ? /^:?(agent_\d+)$/.exec(value)?.[1] : undefined;
}

/** Returns a function that names a row in a sentence, such as "Bank 2". */
export function createNamer(rows: readonly OwnRow[]): (id: string) => string {
  const byId = new Map(rows.map((row) => [row.id, row]));
  return (id) => {
    const row = byId.get(id);
    if (row === undefined) return id === "" ? "A process" : labelAgent(id, "words");
    return `${row.kind} ${labelAgent(row.agent)}${row.isCopy ? " (old copy)" : ""}`;
  };
}

/** The rows, the lanes and the categories must all change alike, because a colour is looked up by its value. */
export function spellAgentNames(data: OwnTeamData): OwnTeamData {
  const { rows, sequence } = data;
  const nameOf = createNamer(rows);
  const spellText = (text: string): string =>
    text.replace(/"(agent_\d+)"|:?\b(agent_\d+)\b(?!…)/g, (_, quoted, bare) => nameOf(quoted ?? bare));
  const spell = (value: Fields[string]): Fields[string] =>
    typeof value === "string" ? spellText(value) : value;
  const spellFields = (fields: Fields): Fields =>
    Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, spell(value)]));
  const spellField = (field: ChosenField | null): ChosenField | null =>
    field?.type === "category"
      ? {
          ...field,
          usual: field.usual && spellText(field.usual),
          lines: field.lines.map((line) => ({ ...line, name: spellText(line.name) })),
        }
      : field;
  return {
    ...data,
    rows: rows.map((row) => ({ ...row, fields: row.fields && spellFields(row.fields) })),
    field: spellField(data.field),
    colouring: spellField(data.colouring),
    sequence: sequence && {
      ...sequence,
      lanes: sequence.lanes.map((lane) => ({
        ...lane,
        remark: spellText(lane.remark),
        values: lane.values.map(([fromUs, value]) => [fromUs, spell(value)]),
      })),
    },
  };
}
