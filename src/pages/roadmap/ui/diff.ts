/** The lines in which a program differs before and after its fix. */

export interface DiffLine {
  readonly change: "removed" | "added" | "kept";
  readonly text: string;
}

/**
 * One hunk from the first to the last line that differs, without its common indentation. A neighbouring line that is not
 * blank is added above and then below, as long as the hunk has fewer than `linesMax`.
 */
export function diffLines(before: string, after: string, linesMax: number): readonly DiffLine[] {
  const [old, fixed] = [before.split("\n"), after.split("\n")];
  const shorter = Math.min(old.length, fixed.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === fixed[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === fixed.at(-1 - tail)) tail++;
  const mark = (change: DiffLine["change"], texts: readonly (string | undefined)[]): DiffLine[] =>
    texts.flatMap((text) => (text?.trim() ? { change, text } : []));
  const lines = [
    ...mark("removed", old.slice(head, old.length - tail)),
    ...mark("added", fixed.slice(head, fixed.length - tail)),
  ];
  if (lines.length < linesMax) lines.unshift(...mark("kept", [old[head - 1]]));
  if (lines.length < linesMax) lines.push(...mark("kept", [old[old.length - tail]]));
  const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)));
  return lines.map(({ change, text }) => ({ change, text: text.slice(indent) }));
}
