/** Lays out the documents of `Inspect.Algebra` within a width, by Lindig's strict version of Wadler's algorithm. */

import type { Term } from "#beam/kernel/index.ts";
import { binary } from "../terms/binaries.ts";
import { type Binary, isBinary, isTuple, type Tuple } from "../terms/kinds.ts";

/** What remains to be laid out, as a linked stack. */
interface Work {
  readonly indent: number;
  readonly isBroken: boolean;
  readonly doc: Term;
  readonly next: Work | undefined;
  /** Marks the end of a group in `fits`, and says whether a break had been passed before it. */
  readonly hadBreak?: boolean;
}

const bytesOf = (text: Term): string => (text as Binary).bytes;

function nested({ indent, isBroken, next }: Work, [, doc, level, mode]: Tuple, column: number): Work {
  const inner = level === "cursor" ? column : level === "reset" ? 0 : indent + (level as number);
  return { indent: mode === "always" || isBroken ? inner : indent, isBroken, doc, next };
}

function joined(work: Work, [, left, right]: Tuple): Work {
  const { indent, isBroken, next } = work;
  return { indent, isBroken, doc: left, next: { indent, isBroken, doc: right, next } };
}

/** Text that is too long counts only once there was a place to break before it. */
function fits(first: Work | undefined, width: number, start: number, isAfterBreak: boolean): boolean {
  let [work, column, hasBreak] = [first, start, isAfterBreak];
  while (column <= width || !hasBreak) {
    if (work === undefined) return true;
    const { doc, indent, isBroken, next } = work;
    const node = isTuple(doc) ? doc : [doc];
    const current = work;
    work = next;
    hasBreak = current.hadBreak ?? hasBreak;
    if (isBinary(doc)) column += doc.bytes.length;
    else if (node[0] === "doc_string") column += node[2] as number;
    else if (node[0] === "doc_cons") work = joined(current, node);
    else if (node[0] === "doc_nest") work = nested(current, node, column);
    else if (node[0] === "doc_group")
      work = {
        indent,
        isBroken: false,
        doc: node[1],
        next: { indent, isBroken, doc: null, next, hadBreak: hasBreak },
      };
    else if (node[0] === "doc_force") {
      if (!isBroken) return false;
      work = { ...current, doc: node[1] };
    } else if (isBroken && (node[0] === "doc_break" || doc === "doc_line")) return true;
    else if (doc === "doc_line") [column, hasBreak] = [indent, false];
    else if (node[0] === "doc_break") [column, hasBreak] = [column + bytesOf(node[1]).length, true];
  }
  return false;
}

/** `limit` is a number of columns or `infinity`. */
export function layOut(whole: Term, limit: Term): Binary {
  const width = typeof limit === "number" ? limit : Number.POSITIVE_INFINITY;
  let work: Work | undefined = { indent: 0, isBroken: false, doc: whole, next: undefined };
  let [text, column] = ["", 0];
  const write = (bytes: string, columns = bytes.length): void => {
    text += bytes;
    column += columns;
  };
  while (work !== undefined) {
    const current: Work = work;
    const { doc, indent, isBroken, next } = current;
    const node = isTuple(doc) ? doc : [doc];
    const newLine = (): void => write(`\n${" ".repeat(indent)}`, indent - column);
    work = next;
    if (isBinary(doc)) write(doc.bytes);
    else if (doc === "doc_line") newLine();
    else if (node[0] === "doc_string") write(bytesOf(node[1]), node[2] as number);
    else if (node[0] === "doc_cons") work = joined(current, node);
    else if (node[0] === "doc_nest") work = nested(current, node, column);
    else if (node[0] === "doc_force") work = { ...current, doc: node[1] };
    else if (node[0] === "doc_group") {
      const flat: Work = { indent, isBroken: false, doc: node[1], next: undefined };
      work = { ...flat, isBroken: limit !== "infinity" && !fits(flat, width, column, false), next };
    } else if (node[0] === "doc_break") {
      const space = bytesOf(node[1]);
      if (isBroken && (node[2] === "strict" || !fits(next, width, column + space.length, true))) newLine();
      else write(space);
    }
  }
  return binary(text);
}
