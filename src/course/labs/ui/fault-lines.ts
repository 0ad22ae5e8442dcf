/** Shortens a list of faults in which one episode hits many links. A stored Check has its faults only as text. */

interface Line {
  /** Absent if the text names the time. */
  readonly atUs?: number;
  readonly text: string;
}

const LINK = /\bn\d+ [->] n\d+\b/;
/** Up to this many links are named, because it may matter which they are. */
const NAMED_MAX = 3;

export function mergeLinkFaults<T extends Line>(lines: readonly T[]): readonly T[] {
  const keyOf = ({ atUs, text }: Line): string => `${atUs} ${text.replace(LINK, "")}`;
  return lines.flatMap((line) => {
    const alike = LINK.test(line.text) ? lines.filter((other) => keyOf(other) === keyOf(line)) : [];
    if (alike.length <= NAMED_MAX) return [line];
    const text = line.text.replace(LINK, `$& and ${alike.length - 1} more links`);
    return line === alike[0] ? [{ ...line, text }] : [];
  });
}
