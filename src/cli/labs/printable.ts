/** Other people's text, made safe for a terminal and for one cell of a table. */

const LENGTH_MAX = 600;

/** Control characters can move the cursor or retitle the window, and bidirectional ones can reorder a line. */
const UNSAFE = /[\p{Cc}\p{Bidi_Control}\p{Cs}]/gu;

/** One line of bounded length. */
export function printable(text: string): string {
  const line = text.replace(/[\t\n\r\u2028\u2029]+/g, " ");
  return (line.length > LENGTH_MAX ? `${line.slice(0, LENGTH_MAX - 1)}…` : line).replace(UNSAFE, "\uFFFD");
}
