/** The connected components of a partitioned cluster. */

/** For each node the smallest index that it reaches; a node that is down reaches only itself. */
export function islandsOf(
  size: number,
  isUp: (node: number) => boolean,
  isCut: (a: number, b: number) => boolean,
): number[] {
  const island = Array.from({ length: size }, (_, i) => i);
  for (let node = 0; node < size; node++) {
    if (island[node] !== node || !isUp(node)) continue;
    const reached = [node];
    for (let i = 0; i < reached.length; i++) {
      for (let other = node + 1; other < size; other++) {
        if (island[other] !== other || !isUp(other) || isCut(reached[i] as number, other)) continue;
        island[other] = node;
        reached.push(other);
      }
    }
  }
  return island;
}
