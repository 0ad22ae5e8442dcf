/** Lists as parts of a sentence. */

/** "a", "a and b", "a, b and c". */
export function listed(items: readonly string[], conjunction: "and" | "or" = "and"): string {
  return items.length < 2
    ? items.join("")
    : `${items.slice(0, -1).join(", ")} ${conjunction} ${items.at(-1)}`;
}

/** "a, b and 3 more". A single further item is named, since "1 more" would be no shorter. */
export function listedUpTo(count: number, items: readonly string[]): string {
  const rest = items.length - count;
  return listed(rest > 1 ? [...items.slice(0, count), `${rest} more`] : items);
}
