/** Counts, times and names as parts of a sentence. It is apart from `format.ts`, which the first load includes. */

export { counted } from "#analysis/figures/numbers.ts";

/** To a tenth of a second: "1.5 s", "4 s". */
export function secondsText(us: number): string {
  return `${Number((us / 1_000_000).toFixed(1))}\u00a0s`;
}

/** A registered name or a label as words: `event_store` is "event store". */
export function spelled(name: string): string {
  return name.replaceAll("_", " ");
}

/** At most `length` characters, the last of which is an ellipsis if any were cut. */
export function shortened(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, Math.max(1, length - 1))}…` : text;
}

/** As `shortened`, but a module's name loses its start, because related modules differ at their ends. */
export function shortenLabel(label: string, length: number): string {
  const isCutOnLeft = label.length > length && /^[A-Z]\w*\./.test(label);
  return isCutOnLeft ? `…${label.slice(-Math.max(1, length - 1))}` : shortened(label, length);
}

/** A note on a table names the command line's option, for which the page has a field. */
export function withoutSplitOption(note: string): string {
  return note.replace(/ \(--split [^()]*\)/, "");
}
