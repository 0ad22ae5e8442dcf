/** The words of the application's picture, cut to the room that they have, and its text alternative. */

import { writeCount, writeValue } from "#analysis/application/change-text.ts";
import { FIELD, type PictureCell, type PictureRow } from "#analysis/application/states.ts";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { listedUpTo } from "#beam/base/index.ts";
import type { StateField } from "#beam/world/state-field.ts";

/** An estimate for the typeface at 13 px. Cells are narrow, so one width for all characters would waste too much. */
export function measureText(text: string, isBold = false): number {
  const widthOf = (character: string): number =>
    /[ .,:;'!|iIlj]/.test(character)
      ? 3.7
      : /["tfr()/[\]{}]/.test(character)
        ? 5.3
        : /[mwMW%@…]|[^\p{Script=Latin}\p{N}\p{P}\s]/u.test(character)
          ? 12.5
          : /[A-Z\d]/.test(character)
            ? 8.8
            : 7.5;
  return (isBold ? 1.07 : 1) * [...text].reduce((sum, character) => sum + widthOf(character), 0);
}

/** The first that fits. If none does, the last is cut. */
export function chooseText(choices: readonly string[], width: number, isBold = false): string {
  const fits = (text: string): boolean => measureText(text, isBold) <= width;
  const whole = choices.find(fits);
  if (whole !== undefined) return whole;
  const characters = [...(choices.at(-1) ?? "")];
  while (characters.length > 0 && !fits(`${characters.join("")}…`)) characters.pop();
  return `${characters.join("")}…`;
}

/** As `chooseText`, but it takes smaller type before it cuts. */
export function fitText(
  choices: readonly string[],
  width: number,
  isBold: boolean,
): { text: string; size: number } {
  const size = choices.some((text) => measureText(text, isBold) <= width) ? 13 : 11;
  return { text: chooseText(choices, (width * 13) / size, isBold), size };
}

/** A name, and the same without more and more of its leading namespaces. */
export function listShortNames(name: string): readonly string[] {
  const [, rest] = /^[A-Z]\w*\.([A-Z].*)$/.exec(name) ?? [];
  return [name, ...(rest === undefined ? [] : listShortNames(rest))];
}

function writeField({ id, name, value, unit }: StateField): string {
  if (id === FIELD.mailbox) return `${writeValue(value)} in mailbox`;
  if (name !== "") return `${name}: ${writeValue(value)}`;
  return unit === undefined ? writeValue(value) : writeCount(Number(value), unit);
}

/** What a cell can say, from the whole to the least. */
export function listCellTexts({ status, fields, isRestarted }: PictureCell): readonly string[] {
  if (status !== "running") return [status];
  const parts = [...(isRestarted ? ["restarted"] : []), ...fields.map(writeField)];
  const [first] = fields;
  const texts = parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(", "));
  if (isRestarted || first === undefined) return texts.length > 0 ? texts : ["running"];
  const lastWord = first.name.split(/[._]/).at(-1) ?? "";
  // A number says nothing without its name, so another field that fits whole is better.
  const others = first.kind === "atom" ? [] : parts.slice(1);
  return [...texts, writeField({ ...first, name: lastWord }), ...others, writeValue(first.value)];
}

/** A sentence for each row, in which nodes that show the same are named together. */
export function describeApplication(rows: readonly PictureRow[], { nodes }: ClusterPictureData): string {
  const lines = rows.map(({ label, note, kind, cells }) => {
    const texts = cells.flatMap((cell, node) =>
      cell === null || (kind === "supervisor" && cell.status === "running")
        ? []
        : { node, text: `${listCellTexts(cell)[0]}${cell.isChanged ? " (new)" : ""}` },
    );
    const states = [...Map.groupBy(texts, ({ text }) => text)].map(
      ([text, all]) =>
        `${text} on ${listedUpTo(
          3,
          all.map(({ node }) => nodes[node]?.name ?? ""),
        )}`,
    );
    return `${[label, note].filter(Boolean).join(", ")}${states.length > 0 ? ": " : ""}${states.join("; ")}.`;
  });
  return lines.join(" ");
}
