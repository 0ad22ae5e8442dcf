/** Elixir in CodeMirror: highlighting, indentation as `mix format` has it, and comments. It reads tokens, not a syntax tree. */

import { type IndentContext, StreamLanguage, type StringStream } from "@codemirror/language";

/** What is open at a position: a block or bracket, or a text. */
interface Context {
  readonly outer: Context | undefined;
  readonly close: string;
  /** Of the statement that opened it. */
  readonly indent: number;
  readonly text?: "plain" | "interpolated";
  /** Set after a `->` on a line below the opening one, whose body is indented once more. */
  readonly hasClauses?: boolean;
}

interface State {
  context: Context | undefined;
  /** The context in which the current line began. */
  lineContext: Context | undefined;
  lineIndent: number;
  /** Differs from `lineIndent` in the further lines of a `with`, or of arguments without parentheses. */
  statementIndent: number;
  /** The last token of code. */
  previous: string;
}

const CLOSERS: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}", "<": ">", "<<": ">>" };
const DEFINITION = /^def(p|macrop?|guardp?|delegate)?$/;
const KEYWORD =
  /^(def(module|protocol|impl|struct|exception|overridable)|do|fn|end|else|rescue|catch|after|when|and|or|not|in|if|unless|case|cond|with|for|try|receive|raise|reraise|throw|quote|unquote(_splicing)?|use|import|alias|require)$/;
const SECTION = /^(else|rescue|catch|after)$/;
const CLOSING_LINE = /^((end|else|rescue|catch|after)\b(?!:)|[)\]}]|>>)/;
const CLAUSE_LINE = /^((?!\bfn\b|#).)*->/;
const CONTINUES = /^(=|<-|\+\+|<>|&&|\|\||and|or|\w+[?!]?:)$/;
const NAME = /^[\p{L}_][\p{L}\p{N}_]*[?!]?/u;

function open(state: State, close: string, text?: Context["text"]): void {
  const indent = close === "end" ? state.statementIndent : state.lineIndent;
  state.context = { outer: state.context, close, indent, ...(text && { text }) };
}

function readText(stream: StringStream, state: State, { close, text, outer }: Context): string {
  if (text === "interpolated" && stream.match("#{")) {
    open(state, "}");
    return "punctuation";
  }
  while (!stream.eol() && !(text === "interpolated" && stream.match("#{", false))) {
    if (stream.match(close)) {
      state.context = outer;
      stream.match(/^[a-z]+/);
      break;
    }
    if (stream.next() === "\\") stream.next();
  }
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
  if (sign === context?.close) state.context = context.outer;
  else if (sign !== "<" && CLOSERS[sign] !== undefined) open(state, CLOSERS[sign]);
  else if (sign === "->" && context !== undefined && context === state.lineContext)
    state.context = { ...context, hasClauses: true };
  return "operator";
}

const isInBrackets = ({ context }: State): boolean => context !== undefined && context.close !== "end";

function token(stream: StringStream, state: State): string | null {
  if (stream.sol()) {
    // The line that starts a file of a project.
    if (stream.match(/^# ==> .+ <==\s*$/)) {
      Object.assign(state, startState());
      return "heading";
    }
    state.lineContext = state.context;
    state.lineIndent = stream.indentation();
    if (state.previous !== "," || isInBrackets(state)) state.statementIndent = state.lineIndent;
  }
  if (state.context?.text !== undefined) return readText(stream, state, state.context);
  if (stream.eatSpace()) return null;
  if (stream.match(/^#.*/)) return "comment";
  const style = readCode(stream, state);
  state.previous = stream.current();
  return style;
}

function indent(state: State, line: string, { unit }: IndentContext): number | null {
  const { context, previous } = state;
  if (context?.text !== undefined) return null;
  if (CLOSING_LINE.test(line)) return context?.indent ?? 0;
  if (line.startsWith("|>")) return state.lineIndent;
  if (CONTINUES.test(previous) || (previous === "," && !isInBrackets(state)))
    return Math.max(state.lineIndent, state.statementIndent + unit);
  if (context === undefined) return 0;
  return context.indent + (context.hasClauses === true && !CLAUSE_LINE.test(line) ? 2 : 1) * unit;
}

function startState(): State {
  return { context: undefined, lineContext: undefined, lineIndent: 0, statementIndent: 0, previous: "" };
}

export const ELIXIR_LANGUAGE = StreamLanguage.define<State>({
  name: "elixir",
  startState,
  token,
  indent,
  languageData: {
    commentTokens: { line: "#" },
    // A word is indented again at its next letter, in case it is `ending` and not `end`.
    indentOnInput: /^\s*((end|else|rescue|catch|after).?|[)\]}]|\|>|.*\s->)$/,
    closeBrackets: { brackets: ["(", "[", "{", '"', '"""'] },
  },
});
