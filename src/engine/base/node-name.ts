/** The one way to name a node. */

/** Indices start at 0 and names at 1, so the first node is "n1". */
export function nodeName(index: number): string {
  return `n${index + 1}`;
}
