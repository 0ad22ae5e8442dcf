/** Tells whether an entry goes on in the next line, as iex does. It scans tokens, so the page can ask without the parser. */

const CLOSERS: ReadonlyMap<string, string> = new Map(
  Object.entries({ do: "end", fn: "end", "(": ")", "[": "]", "{": "}", "<<": ">>" }),
);
const CLOSING: ReadonlySet<string> = new Set(CLOSERS.values());

const WORD = String.raw`[\p{L}_][\p{L}\p{M}\d_@]*[?!]?`;
const OPERATOR = String.raw`<<<|>>>|<<~|~>>|<<|>>|\.\.\.?|[-+*/=|&^!~\\@.%]+>?|<[-=>~|]?|>=?|::`;
/** A comment, a character, the start of a quoted text, an atom, a field, a word or key, a number, an operator, or anything else. */
const TOKEN = new RegExp(
  [
    String.raw`#.*|\?\\?[^]`,
    String.raw`(?<sigil>~(?:[a-z]|[A-Z][A-Z\d]*))(?<opener>"""|'''|["'/|([{<])|(?<quote>"""|'''|["'])`,
    `:(?:${WORD}|${OPERATOR})|\\.${WORD}|${WORD}(?::(?!\\S))?|\\d\\w*|${OPERATOR}|\\S`,
  ].join("|"),
  "gu",
);
/** What cannot end an expression. */
const CONTINUES = /^(?:and|or|not|in|when|::|[^:?].*:|(?!\.\.\.?$|>>$)[-+*/=|&^!~\\@.,%<>]+)$/;

interface Quoted {
  readonly closer: string;
  readonly interpolates: boolean;
}

/** Where a quoted text ends or an interpolation in it begins. Undefined if neither happens. */
function skipQuoted(
  text: string,
  from: number,
  quoted: Quoted,
): { at: number; isClosed: boolean } | undefined {
  for (let at = from; at < text.length; at++) {
    if (text[at] === "\\") at++;
    else if (text.startsWith(quoted.closer, at)) return { at: at + quoted.closer.length, isClosed: true };
    else if (quoted.interpolates && text.startsWith("#{", at)) return { at: at + 2, isClosed: false };
  }
  return undefined;
}

function quotedBy({ sigil, opener, quote }: Partial<Record<string, string>>): Quoted | undefined {
  const start = opener ?? quote;
  if (start === undefined) return undefined;
  return {
    closer: start === "<" ? ">" : (CLOSERS.get(start) ?? start),
    interpolates: !/[A-Z]/.test(sigil ?? ""),
  };
}

/** False for text that is wrong whatever follows, so that the compiler reports it at once. */
export function isIncomplete(text: string): boolean {
  /** An interpolation is closed by `}`, and its quoted text then goes on. */
  const open: (string | Quoted)[] = [];
  let last = "";
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(text); match !== null; match = TOKEN.exec(text)) {
    const [token] = match;
    if (token.startsWith("#")) continue;
    last = token;
    let quoted = quotedBy(match.groups ?? {});
    const closer = CLOSERS.get(token);
    if (closer !== undefined) open.push(closer);
    else if (CLOSING.has(token)) {
      const expected = open.pop();
      if (typeof expected === "object" && token === "}") quoted = expected;
      else if (expected !== token) return false;
    }
    if (quoted === undefined) continue;
    const skipped = skipQuoted(text, TOKEN.lastIndex, quoted);
    if (skipped === undefined) return true;
    if (!skipped.isClosed) open.push(quoted);
    TOKEN.lastIndex = skipped.at;
  }
  return open.length > 0 || CONTINUES.test(last);
}
