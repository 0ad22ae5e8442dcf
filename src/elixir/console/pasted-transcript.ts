/**
 * Finds the code in an iex session that was copied from a terminal, a book or documentation.
 *
 * Invariant: a prompt inside a module or a heredoc is part of that code, so a file with doctests is no transcript.
 */

import { normaliseText } from "#beam/base/index.ts";
import { isIncomplete } from "./incomplete.ts";

export interface PastedEntry {
  readonly text: string;
  /** Where it begins in the pasted text, from 1. */
  readonly line: number;
}

export interface PastedTranscript {
  /** The modules, and the code before the first prompt. All other lines are empty, so that line numbers hold. */
  readonly source: string;
  readonly entries: readonly PastedEntry[];
}

/** `iex>`, `iex(1)>`, `iex(a@host)1>` and `iex 1>`, and the same with dots for a continuation. */
const PROMPT = /^\s*(?<word>iex|\.{3}|…)(?<counter>(?:\([^()\s]*\))?(?: ?\d+)?)>\s?/;
const DEFINITION = /^\s*def(?:module|protocol|impl)[ (]/;
/** What iex does not print: a directive, a call, or a match. */
const STATEMENT =
  /^\s*(?:(?:alias|import|require) [A-Z:]|[:\w][\w.]*[?!]?\(|(?:[a-z_]\w*|[{[%][^="]*) =(?: |$))/;
/** A shell's command, the banners of iex and Mix, and a Markdown fence. */
const TERMINAL_LINE =
  /^\s*(?:(?:\S*\$|%|(?:PS )?\w:\\[^>]*>) ?(?:iex|mix|cd)\b|\$ |iex(?: -|$)|Erlang\/OTP |\[(?:async-threads|ds|smp|jit)\b|Interactive Elixir|Compiling \d|Generated \w+ app|```|~~~)/;
/** No Elixir begins with an alias and a further word, unless that word is an operator. */
const SENTENCE = /^\s*\p{Lu}[\p{L}'’]*(?::$|,? (?!(?:in|not|and|or) )[\p{L}\d`])/u;
/** The numbered marks by which a book refers to a line. */
const CALLOUT = /\s[\u2460-\u2473\u2776-\u2793]$/;
const PIPE = /^\s*\|>/;
const ERROR = /^\s*\*\* \(/;
/** The command that starts iex, after any shell's prompt, or the first line that it prints. */
const IEX_START = /^(?:[^"=#]*[\s$%>])?iex(?:\.bat)?(?: -.*| \S+\.exs?)?$|^\s*Erlang\/OTP /;
/** A log's line, a result with a pid or a reference, and a comment of Markdown. */
const PRINTED = /^\s*(?:\d\d:\d\d:\d\d|[{[%][^"=#]*#(?:PID|Reference)<|<!--)/;
/** Each test for completeness reads the whole expression, so one that never ends is not tested for ever. */
const TESTS_MAX = 500;

const indentOf = (line: string): number => line.search(/\S|$/);
const startsEntry = (line: string): boolean => PROMPT.exec(line)?.groups?.["word"] === "iex";
const startsOutput = (line: string): boolean => [IEX_START, PRINTED, ERROR].some((sign) => sign.test(line));
const counterOf = (line: string): string | undefined => PROMPT.exec(line)?.groups?.["counter"];

/** Web pages indent with no-break spaces, which Elixir refuses outside a string. */
function cleaned(line: string): string {
  const spaced = line.replace(/"[^"]*"|\u00a0/g, (found) => (found.length === 1 ? " " : found));
  return spaced.trimEnd().replace(CALLOUT, "").trimEnd();
}

/** The lines of the entry whose prompt is at `start`, without their prompts. */
function promptedAt(lines: readonly string[], start: number): readonly string[] {
  const first = lines[start] ?? "";
  const taken = [first.replace(PROMPT, "")];
  for (let line = lines[start + 1]; line !== undefined; line = lines[start + taken.length]) {
    const isMarked = (PROMPT.test(line) && !startsEntry(line)) || PIPE.test(line);
    // Doctests may repeat `iex>` within an expression, and books print no prompt there.
    const isOver = ERROR.test(line) || (startsEntry(line) && counterOf(line) !== counterOf(first));
    if (!isMarked && (isOver || (taken.length < TESTS_MAX && !isIncomplete(taken.join("\n"))))) break;
    taken.push(line.replace(PROMPT, ""));
  }
  return taken;
}

/** The lines of the expression that begins at `start` without a prompt. A line that is indented further belongs to it. */
function unpromptedAt(lines: readonly string[], start: number): readonly string[] {
  const indent = indentOf(lines[start] ?? "");
  let [end, tests, isInHeredoc] = [start + 1, 0, false];
  for (; end < lines.length; end++) {
    const line = lines[end] ?? "";
    if ((isInHeredoc ? /^\s*("""|''')/ : /("""|''')$/).test(lines[end - 1] ?? "")) isInHeredoc = !isInHeredoc;
    if (isInHeredoc || line === "" || PIPE.test(line)) continue;
    const isOutside = indentOf(line) <= indent;
    if (isOutside && startsEntry(line)) break;
    if (!isOutside && !startsEntry(line)) continue;
    if (tests++ < TESTS_MAX && !isIncomplete(lines.slice(start, end).join("\n"))) break;
  }
  return lines.slice(start, end);
}

interface Piece extends PastedEntry {
  readonly hasPrompt: boolean;
}

/** All the code in its order. What follows an entry is its output, until a module, or a statement after an empty line. */
function piecesOf(lines: readonly string[]): readonly Piece[] {
  const pieces: Piece[] = [];
  let promptIndent: number | undefined;
  const isCode = (line: string, at: number): boolean => {
    if (promptIndent === undefined) return line !== "" && !TERMINAL_LINE.test(line) && !SENTENCE.test(line);
    const isApart = lines[at - 1] === "" || pieces.at(-1)?.hasPrompt === false;
    return DEFINITION.test(line) || (isApart && indentOf(line) <= promptIndent && STATEMENT.test(line));
  };
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? "";
    const hasPrompt = startsEntry(line);
    // Output also precedes the first prompt: an application logs as it starts, and a copy may begin at a result.
    if (hasPrompt || (promptIndent === undefined && startsOutput(line))) promptIndent = indentOf(line);
    if (!hasPrompt && !isCode(line, at)) continue;
    const taken = (hasPrompt ? promptedAt : unpromptedAt)(lines, at);
    pieces.push({ text: taken.join("\n").trim(), line: at + 1, hasPrompt });
    at += taken.length - 1;
  }
  return pieces;
}

/** False for an empty prompt, a comment, and an entry that its author gave up. */
function isWorthRunning({ text }: Piece): boolean {
  return /^ *[^\s#]/m.test(text) && !text.endsWith("#iex:break");
}

/** Undefined for a text that has no prompt. */
export function readPastedTranscript(pasted: string): PastedTranscript | undefined {
  const lines = normaliseText(pasted).split("\n");
  const pieces = lines.some(startsEntry) ? piecesOf(lines.map(cleaned)) : [];
  const firstPrompt = pieces.findIndex(({ hasPrompt }) => hasPrompt);
  if (firstPrompt < 0) return undefined;
  const source = lines.map(() => "");
  const entries: PastedEntry[] = [];
  const heads = new Set<string>();
  let hasEnteredModule = false;
  for (const [index, piece] of pieces.entries()) {
    const { text, line, hasPrompt } = piece;
    const own = text.split("\n");
    const head = DEFINITION.test(text) ? own[0]?.replace(/,? do\b.*/, "") : undefined;
    // A module's second version waits for its turn, and so do the modules after it, which may need it.
    hasEnteredModule ||= head !== undefined && (hasPrompt || heads.has(head));
    if (head !== undefined) heads.add(head);
    if (!hasEnteredModule && (index < firstPrompt || head !== undefined))
      for (const [offset, one] of own.entries()) source[line - 1 + offset] = one;
    else if (isWorthRunning(piece)) entries.push({ text, line });
  }
  return { source: source.join("\n").trimEnd(), entries };
}

/** What a console evaluates for a text at its prompt. */
export function entriesOfPaste(pasted: string): readonly string[] {
  const transcript = readPastedTranscript(pasted);
  if (transcript === undefined) return [pasted];
  return [transcript.source.trim(), ...transcript.entries.map(({ text }) => text)].filter(Boolean);
}
