/** Small helpers for the roadmap's sentences. */

export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${count} ${count === 1 ? noun : plural}`;
}

/** A registered name or a label as words: `event_store` is "event store". */
export function spelled(name: string): string {
  return name.replaceAll("_", " ");
}

export function listed(items: readonly string[]): string {
  return new Intl.ListFormat("en-GB").format(items);
}
