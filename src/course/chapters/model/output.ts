/** Compares what a program printed with the text of an `output` block. */

/** Editors remove the spaces at the end of a line, and blank lines around the text are easy to miss. */
export function isSameOutput(printed: string, expected: string): boolean {
  const tidy = (text: string): string => text.replace(/[ \t]+$/gm, "").replace(/^\n+|\n+$/g, "");
  return tidy(printed) === tidy(expected);
}
