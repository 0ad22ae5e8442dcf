/** The Protocol Buffers wire format, for writing: a message is the concatenation of its fields. */

export type Bytes = Uint8Array<ArrayBuffer>;

const [VARINT, LENGTH_DELIMITED] = [0, 2];

export function concat(parts: readonly Uint8Array[]): Bytes {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/** A lone surrogate becomes U+FFFD. */
export function utf8(text: string): Bytes {
  const escaped = encodeURIComponent(text.toWellFormed()).match(/%..|./g) ?? [];
  return Uint8Array.from(escaped, (one) =>
    one.length === 1 ? one.charCodeAt(0) : Number.parseInt(one.slice(1), 16),
  );
}

/** A negative number takes ten bytes, as its 64-bit two's complement. */
function varint(value: number): number[] {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  return [...bytes, Number(rest)];
}

export function integerField(field: number, value: number): Bytes {
  return Uint8Array.from([...varint(8 * field + VARINT), ...varint(value)]);
}

/** A repeated field of integers that are not negative. */
export function packedField(field: number, values: readonly number[]): Bytes {
  const bytes: number[] = [];
  for (let rest of values) {
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push((rest % 0x80) | 0x80);
    bytes.push(rest);
  }
  return bytesField(field, Uint8Array.from(bytes));
}

/** Also an embedded message, given as its fields. */
export function bytesField(field: number, ...parts: readonly Uint8Array[]): Bytes {
  const body = concat(parts);
  return concat([Uint8Array.from([...varint(8 * field + LENGTH_DELIMITED), ...varint(body.length)]), body]);
}

export function textField(field: number, text: string): Bytes {
  return bytesField(field, utf8(text));
}
