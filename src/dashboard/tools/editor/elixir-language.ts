/**
 * Elixir in CodeMirror: its tokens, and the closing brackets and quotes that typing adds.
 *
 * Invariant: a person who also types the closers and the indentation gets the same text as one who leaves them to the editor.
 */

import { getIndentation, type IndentContext, StreamLanguage, StringStream } from "@codemirror/language";
import {
  type EditorState,
  type Extension,
  MapMode,
  Prec,
  StateEffect,
  StateField,
  type Text,
  type TransactionSpec,
} from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";

/** The positions of an opener, and of the closer that the editor has added for it. */
interface Pair {
  readonly open: number;
  readonly close: number;
}

const DELIMITER = /^[()[\]{}"]$/;
/** A closer is added only before these. Before anything else, the person may be about to enclose it. */
const CLOSES_BEFORE = /^[\s)\]}",]?$/;

// Elixir's tokens for CodeMirror: highlighting, indentation as `mix format` has it, and comments. It builds no syntax tree.

/** A block, bracket or string that is open at a position. */
interface Context {
  readonly outer: Context | undefined;
  readonly close: string;
  /** The indentation of the statement that opened it. */
  readonly indent: number;
  /** The indentation of that statement's first line, which applies again once the context is closed. */
  readonly statementIndent: number;
  readonly text?: "plain" | "interpolated";
  /** For a tuple, map or list whose first item is on the opening line, the column of that item. */
  readonly itemColumn?: number;
  /** Whether a `->` has occurred below the opening line. The bodies of such clauses are indented by one more level. */
  readonly hasClauses?: boolean;
}

interface State {
  context: Context | undefined;
  /** The context in which the current line began. */
  lineContext: Context | undefined;
  lineIndent: number;
  /**
   * The indentation of the statement's first line. It differs from `lineIndent` in later lines of a `with`, or of arguments without
   * parentheses.
   */
  statementIndent: number;
  /** The indentation of a guard on a later line: under the name after `def`, or else under the clause's pattern. */
  guardIndent: number;
  /** The last token of code. */
  previous: string;
}

const CLOSERS: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}", "<": ">", "<<": ">>" };
const DEFINITION = /^def(p|macrop?|guardp?|delegate)?$/;
const KEYWORD =
  /^(def(module|protocol|impl|struct|exception|overridable)|do|fn|end|else|rescue|catch|after|when|and|or|not|in|if|unless|case|cond|with|for|try|receive|raise|reraise|throw|quote|unquote(_splicing)?|use|import|alias|require)$/;
const SECTION = /^(else|rescue|catch|after)$/;
const SECTION_LINE = /^(end|else|rescue|catch|after)\b(?![:?!])/;
const CLAUSE_LINE = /^((?!\bfn\b|#).)*->/;
const GUARD_LINE = /^\s*when\s/;
const GUARDED_HEAD = /^ *((def(p|macrop?|guardp?)?|@spec|@callback) )?/;
const CONTINUES = /^(=|<-|\+\+|<>|&&|\|\||and|or|\w+[?!]?:)$/;
const NAME = /^[\p{L}_][\p{L}\p{N}_]*[?!]?/u;

/** The line that starts a file of a project. */
const FILE_HEADING = /^# ==> .+ <==( git-ignored)?\s*$/;

function open(state: State, close: string, text?: Context["text"]): void {
  const indent = close === "end" ? state.statementIndent : state.lineIndent;
  state.context = {
    outer: state.context,
    close,
    indent,
    statementIndent: state.statementIndent,
    ...(text && { text }),
  };
}

function readText(stream: StringStream, state: State, { close, text, outer }: Context): string {
  if (text === "interpolated" && stream.match("#{")) {
    open(state, "}");
    return "punctuation";
  }
  // The closer is a token of its own, so that a line break just before it is still inside the text.
  if (stream.match(close)) {
    state.context = outer;
    stream.match(/^[a-z]+/);
    return "string";
  }
  const isAtEnd = (): unknown =>
    stream.eol() || stream.match(close, false) || (text === "interpolated" && stream.match("#{", false));
  while (!isAtEnd()) if (stream.next() === "\\") stream.next();
  return "string";
}

function readWord(word: string, state: State): string {
  if (state.previous === ".") return /^[A-Z]/.test(word) ? "typeName" : "variableName";
  if (word === "do" || word === "fn") open(state, "end");
  else if (word === "end" && state.context?.close === word) state.context = state.context.outer;
  else if (SECTION.test(word) && state.context) state.context = { ...state.context, hasClauses: false };
  if (KEYWORD.test(word) || DEFINITION.test(word)) return "keyword";
  if (/^(true|false|nil)$/.test(word)) return "bool";
  if (/^[A-Z]|^__[A-Z]+__$/.test(word)) return "typeName";
  return DEFINITION.test(state.previous) ? "variableName.function" : "variableName";
}

function readCode(stream: StringStream, state: State): string {
  const quote = stream.match(/^:?(~[a-z]|~[A-Z][A-Z\d]*)("""|'''|["'/|([{<])|^:?("""|'''|["'])/);
  if (Array.isArray(quote)) {
    const delimiter = quote[2] ?? quote[3] ?? "";
    open(state, CLOSERS[delimiter] ?? delimiter, /[A-Z]/.test(quote[1] ?? "") ? "plain" : "interpolated");
    return "string";
  }
  if (stream.match(/^(0[xob][\da-fA-F_]+|\d[\d_]*(\.\d[\d_]*(e[+-]?\d+)?)?|\?\\?.)/u)) return "number";
  if (stream.match(/^@\w+/)) return "keyword";
  if (stream.match("::")) return "operator";
  if (stream.match(/^(:[\p{L}_][\p{L}\p{N}_@]*[?!]?|[\p{L}_][\p{L}\p{N}_]*[?!]?:(?=\s|$))/u)) return "atom";
  if (stream.match(NAME)) return readWord(stream.current(), state);
  if (!stream.match(/^(<<<|>>>(?!>)|<<|>>|->|<-|=>|[=!<>]==?|\+\+|<>|&&|\|\||\.\.)/)) stream.next();
  const sign = stream.current();
  const { context } = state;
  if (sign === context?.close)
    Object.assign(state, { context: context.outer, statementIndent: context.statementIndent });
  else if (sign !== "<" && CLOSERS[sign] !== undefined) open(state, CLOSERS[sign]);
  else if (sign === "->" && context !== undefined && context === state.lineContext)
    state.context = { ...context, hasClauses: true };
  if (/^[[{]$/.test(sign) && state.context !== undefined && stream.match(/^[^\s)\]}]/, false))
    state.context = { ...state.context, itemColumn: stream.pos };
  return "operator";
}

const isInBrackets = ({ context }: Pick<State, "context">): boolean =>
  context !== undefined && context.close !== "end";

function token(stream: StringStream, state: State): string | null {
  if (stream.sol()) {
    if (stream.match(FILE_HEADING)) {
      Object.assign(state, startState());
      return "heading";
    }
    state.lineContext = state.context;
    state.lineIndent = stream.indentation();
    const continues = (state.previous === "," && !isInBrackets(state)) || GUARD_LINE.test(stream.string);
    if (!continues) state.statementIndent = state.lineIndent;
    if (!continues && !isInBrackets(state))
      state.guardIndent = GUARDED_HEAD.exec(stream.string)?.[0].length ?? 0;
  }
  if (state.context?.text !== undefined) return readText(stream, state, state.context);
  if (stream.eatSpace()) return null;
  if (stream.match(/^#.*/)) return "comment";
  const style = readCode(stream, state);
  state.previous = stream.current();
  return style;
}

/**
 * Whether the line closes the context or begins its next section. A closing bracket after a comma or inside a block does not count:
 * the editor has inserted it, and the user is about to type before it.
 */
function closes(line: string, { context, previous }: State): boolean {
  return (
    SECTION_LINE.test(line) ||
    (isInBrackets({ context }) && previous !== "," && line.startsWith(context?.close ?? ""))
  );
}

function indent(state: State, line: string, { unit }: IndentContext): number | null {
  const { context, previous } = state;
  // A heredoc drops the indentation of its closing line. In any other text, indentation would be content.
  if (context?.text !== undefined) return context.close.length === 3 ? context.indent : 0;
  if (closes(line, state)) return context?.indent ?? 0;
  if (GUARD_LINE.test(line)) return state.guardIndent;
  if (line.startsWith("|>")) return state.lineIndent;
  if (CONTINUES.test(previous) || (previous === "," && !isInBrackets(state)))
    return Math.max(state.lineIndent, state.statementIndent + unit);
  if (context === undefined) return 0;
  return (
    context.itemColumn ??
    context.indent + (context.hasClauses === true && !CLAUSE_LINE.test(line) ? 2 : 1) * unit
  );
}

function startState(): State {
  return {
    context: undefined,
    lineContext: undefined,
    lineIndent: 0,
    statementIndent: 0,
    guardIndent: 0,
    previous: "",
  };
}

/** The closing delimiters of the blocks, brackets and strings that are open once `typed` is inserted at this position, innermost first. */
function closersAt(doc: Text, at: number, typed = ""): string[] {
  const lines = (doc.sliceString(0, at) + typed).split("\n");
  const state = startState();
  for (const line of lines.slice(lines.findLastIndex((one) => FILE_HEADING.test(one)) + 1))
    for (const stream = new StringStream(line, 2, 2); !stream.eol(); stream.start = stream.pos)
      token(stream, state);
  const closers: string[] = [];
  for (let { context } = state; context !== undefined; context = context.outer) closers.push(context.close);
  return closers;
}

const ELIXIR_TOKENS = StreamLanguage.define<State>({
  name: "elixir",
  startState,
  token,
  indent,
  languageData: {
    commentTokens: { line: "#" },
    // A word is indented again at its next letter, in case it is `ending` and not `end`.
    indentOnInput: /^\s*((end|else|rescue|catch|after).?|when |[)\]}]|>>|\|>|.*\s->)$/,
    closeBrackets: { brackets: ["(", "[", "{", '"'] },
  },
});

const addPair = StateEffect.define<Pair>();

/** The pairs around the cursor whose closers have not been typed, innermost last. */
const OPEN_PAIRS = StateField.define<readonly Pair[]>({
  create: () => [],
  update(pairs, { changes, effects, newSelection: { main } }) {
    const moved = pairs.flatMap((pair) => {
      const [open, close] = [pair.open, pair.close].map((at) => changes.mapPos(at, 1, MapMode.TrackAfter));
      return open != null && close != null && open < main.head && main.head <= close ? { open, close } : [];
    });
    return [...moved, ...effects.flatMap((effect) => (effect.is(addPair) ? effect.value : []))];
  },
});

const setTypesIndentation = StateEffect.define<boolean>();

/** Whether the person types each line's indentation, although the editor has already added it. */
const TYPES_INDENTATION = StateField.define<boolean>({
  create: () => false,
  update: (value, { effects }) => effects.find((effect) => effect.is(setTypesIndentation))?.value ?? value,
});

/**
 * For the first character of a line. Spaces that exactly double the editor's indentation show that the person types it, and
 * from then on their spaces replace the editor's, until they begin a line without any.
 */
function withoutDoubledIndentation(state: EditorState, at: number): TransactionSpec | undefined {
  const { from, to } = state.doc.lineAt(at);
  if (!/^ +$/.test(state.sliceDoc(from, at)) || !/^[)\]}"]*$/.test(state.sliceDoc(at, to))) return undefined;
  const added = getIndentation(state, from) ?? 0;
  const typed = at - from - added;
  // In a heredoc, further spaces are usual.
  const isDoubled = typed === added && !/^("""|''')$/.test(closersAt(state.doc, at)[0] ?? "");
  if (typed > 0 && (isDoubled || state.field(TYPES_INDENTATION)))
    return { changes: { from, to: from + added }, effects: setTypesIndentation.of(true) };
  return typed === 0 ? { effects: setTypesIndentation.of(false) } : undefined;
}

function typeDelimiter(state: EditorState, at: number, key: string): TransactionSpec {
  const [before, after] = [closersAt(state.doc, at), closersAt(state.doc, at, key)];
  const { close = -1 } = state.field(OPEN_PAIRS).at(-1) ?? {};
  // Enter between two brackets has moved the closer to a line of its own.
  const isNext = close >= at && /^(\s*\n\s*)?$/.test(state.sliceDoc(at, close));
  const typed = { changes: { from: at, insert: key }, selection: { anchor: at + 1 } };
  if (after.length < before.length && isNext && state.sliceDoc(close, close + 1) === key)
    return { ...typed, changes: { from: at, to: close + 1, insert: key } };
  const closer = after.length > before.length ? (after[0] ?? "") : "";
  if (!DELIMITER.test(closer) || !CLOSES_BEFORE.test(state.sliceDoc(at, at + 1))) return typed;
  return {
    ...typed,
    changes: { from: at, insert: key + closer },
    effects: addPair.of({ open: at, close: at + 1 }),
  };
}

/** It leaves selections, several cursors and composed input to CodeMirror. */
function handleInput(view: EditorView, from: number, to: number, key: string): boolean {
  const { ranges, main } = view.state.selection;
  const isPlain = ranges.length === 1 && main.empty && from === main.head && to === from && key.length === 1;
  if (!isPlain || key === " " || view.compositionStarted || view.state.readOnly) return false;
  const indentation = withoutDoubledIndentation(view.state, from);
  if (indentation === undefined && !DELIMITER.test(key)) return false;
  if (indentation !== undefined) view.dispatch(indentation);
  const { state } = view;
  const typed = DELIMITER.test(key)
    ? typeDelimiter(state, state.selection.main.head, key)
    : state.replaceSelection(key);
  view.dispatch(typed, { userEvent: "input.type", scrollIntoView: true });
  return true;
}

/** Enter empties a blank line, but CodeMirror does not count one with an added closer as blank. Its own Enter follows. */
function emptyBlankLine(view: EditorView): boolean {
  const { state } = view;
  const { head, empty } = state.selection.main;
  const { from } = state.doc.lineAt(head);
  if (empty && state.field(OPEN_PAIRS).at(-1)?.close === head && /^ +$/.test(state.sliceDoc(from, head)))
    view.dispatch({ changes: { from, to: head }, userEvent: "input" });
  return false;
}

export const ELIXIR_LANGUAGE: Extension = [
  ELIXIR_TOKENS,
  OPEN_PAIRS,
  TYPES_INDENTATION,
  Prec.high([EditorView.inputHandler.of(handleInput), keymap.of([{ key: "Enter", run: emptyBlankLine }])]),
];
