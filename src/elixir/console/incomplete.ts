/** Tells whether an entry goes on in the next line, as iex does. It scans tokens, so the page can ask without the parser. */

import { continuesExpression, scanTokens } from "../syntax/tokens.ts";

/** False for text that is wrong whatever follows, so that the compiler reports it at once. */
export function isIncomplete(text: string): boolean {
  const { tokens, ending } = scanTokens(text);
  const last = tokens.at(-1);
  return ending === "balanced" ? last !== undefined && continuesExpression(last) : ending !== "mismatched";
}
