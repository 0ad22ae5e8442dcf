/**
 * The text filter of the process table: whether the typed text occurs in a process's "pid name node kind status".
 *
 * A text without a space lies within one field, so fields are tested separately, and results for shared values (name, node,
 * kind, status) are cached. Only a text with a space may need the whole line, and only for processes with a field that ends
 * in the text's first word.
 */

import type { Process } from "../../../../engine/kernel/index.ts";
import { statusOf } from "../../../../host/views/process-facts.ts";

export interface Filtered {
  readonly process: Process;
  readonly label: string;
  readonly node: string;
  readonly kind: string;
}

export type TextFilter = (entry: Filtered) => boolean;

/** Characters a pid is written with. */
const PID_TEXT = /^[<>n.\d]+$/;

/** Returns undefined for an empty filter, which matches every process. */
export function createTextFilter(filter: string): TextFilter | undefined {
  if (filter === "") return undefined;
  const occursIn = remembered((text) => text.includes(filter));
  if (filter.includes(" ")) {
    const head = filter.slice(0, filter.indexOf(" "));
    const endsSo = remembered((text) => text.endsWith(head));
    const mayBeginWithPid = head === "" || head.endsWith(">");
    return (entry) => {
      const { label, node, kind } = entry;
      if (occursIn(label)) return true;
      if (!mayBeginWithPid && !endsSo(label) && !endsSo(node) && !endsSo(kind)) return false;
      return lineOf(entry).includes(filter);
    };
  }
  const isPidText = PID_TEXT.test(filter);
  return ({ process, label, node, kind }) =>
    occursIn(label) ||
    occursIn(node) ||
    occursIn(kind) ||
    occursIn(statusOf(process)) ||
    (isPidText && process.pid.toString().includes(filter));
}

/** Memoizes a predicate, which receives the text in lower case. */
function remembered(holds: (text: string) => boolean): (text: string) => boolean {
  const known = new Map<string, boolean>();
  return (text) => {
    let answer = known.get(text);
    if (answer === undefined) {
      answer = holds(text.toLowerCase());
      known.set(text, answer);
    }
    return answer;
  };
}

function lineOf({ process, label, node, kind }: Filtered): string {
  return `${process.pid.toString()} ${label} ${node} ${kind} ${statusOf(process)}`.toLowerCase();
}
