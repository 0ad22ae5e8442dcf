/** A count with its noun. The page's `counted` also groups the digits of large numbers. */

/** "1 key", "3 keys". */
export function pluralize(count: number, noun: string, plural = `${noun}s`): string {
  return `${count} ${count === 1 ? noun : plural}`;
}
