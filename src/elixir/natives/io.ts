/** Iodata, chardata and writing. */

/**
 * The iodata that a function returns can be nested differently.
 *
 * @difference Values and printing
 */

import type { Term } from "#beam/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { writeOutput } from "../runtime/output.ts";
import { COST_NS, countWork } from "../runtime/work.ts";
import { binary, encodeCodePoint, isCodePoint } from "../terms/binaries.ts";
import { isBinary, isEmptyList, isList, isSmall } from "../terms/kinds.ts";
import { collectItems } from "../terms/lists.ts";
import type { NativeModule } from "./native-module.ts";

/** The bytes of nested lists of binaries and integers, or undefined when there is anything else. */
function flattenBytes(data: Term, bytesOf: (value: number) => string | undefined): string | undefined {
  let bytes = "";
  // A stack, because iodata that is built by appending is as deep as it is long.
  const pending: Term[] = [data];
  if (isSmall(data)) return undefined;
  while (pending.length > 0) {
    const next = pending.pop();
    if (isList(next)) {
      const items: Term[] = [];
      const end = collectItems(next, items);
      countWork(items.length * COST_NS.comparison);
      if (isBinary(end)) pending.push(end);
      else if (!isEmptyList(end)) return undefined;
      while (items.length > 0) pending.push(items.pop());
      continue;
    }
    const part = isBinary(next) ? next.bytes : isSmall(next) ? bytesOf(next) : undefined;
    if (part === undefined) return undefined;
    bytes += part;
  }
  return bytes;
}

const byte = (value: number): string | undefined =>
  value >= 0 && value < 256 ? String.fromCharCode(value) : undefined;
const character = (value: number): string | undefined =>
  isCodePoint(value) ? encodeCodePoint(value) : undefined;
export const iodataToBinary = (data: Term): Term =>
  binary(flattenBytes(data, byte) ?? badArgument(1, "not an iodata term"));

export const IO_MODULES: readonly NativeModule[] = [
  { name: "erlang", functions: { "iolist_to_binary/1": iodataToBinary } },
  { name: "Elixir.IO", functions: { "iodata_to_binary/1": iodataToBinary } },
  {
    name: "elixir",
    functions: {
      "write/2": (device, text) => writeOutput(device, text),
      "chardata_or_nil/1": (data) => {
        const bytes = flattenBytes(data, character);
        return bytes === undefined ? null : binary(bytes);
      },
    },
  },
];
