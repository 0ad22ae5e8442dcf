/** The sets of characters that one item of a pattern matches. JavaScript's engine knows Unicode, so it tests each character once. */

const HORIZONTAL = "[\\t \\xa0\\u1680\\u180e\\u2000-\\u200a\\u202f\\u205f\\u3000]";
const VERTICAL = "[\\n-\\r\\x85\\u2028\\u2029]";
const VISIBLE = "(?![\\u061c\\u2066-\\u2069])[\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}\\p{Cf}]";
const PUNCTUATION = "[!-\\/:-@\\[-`\\{-~]";

/** Here and below, a source is a JavaScript pattern for one character. The second is for the option `ucp`. */
const POSIX: ReadonlyMap<string, readonly [ascii: string, unicode?: string]> = new Map([
  ["alpha", ["[a-zA-Z]", "\\p{L}"]],
  ["digit", ["[0-9]", "\\p{Nd}"]],
  ["alnum", ["[a-zA-Z0-9]", "[\\p{L}\\p{N}]"]],
  ["word", ["[a-zA-Z0-9_]", "[\\p{L}\\p{N}\\p{Mn}\\p{Pc}]"]],
  ["lower", ["[a-z]", "\\p{Ll}"]],
  ["upper", ["[A-Z]", "\\p{Lu}"]],
  ["space", ["[\\t-\\r ]", `${HORIZONTAL}|${VERTICAL}`]],
  ["blank", ["[\\t ]", HORIZONTAL]],
  ["punct", [PUNCTUATION, `${PUNCTUATION}|\\p{P}`]],
  ["xdigit", ["[0-9a-fA-F]", "[0-9a-fA-F\\uff10-\\uff19\\uff21-\\uff26\\uff41-\\uff46]"]],
  ["cntrl", ["[\\0-\\x1f\\x7f]", "\\p{Cc}"]],
  ["graph", ["[!-~]", `(?!\\u180e)${VISIBLE}`]],
  ["print", ["[ -~]", `${VISIBLE}|\\p{Zs}`]],
  ["ascii", ["[\\0-\\x7f]"]],
]);

const ESCAPES: Readonly<Record<string, string>> = { d: "digit", w: "word", s: "space" };
const SPACES: Readonly<Record<string, string>> = { h: HORIZONTAL, v: VERTICAL };

export const complement = (source: string): string => `(?!${source})[^]`;

export const rangeSource = (first: number, last = first): string =>
  `[\\u{${first.toString(16)}}-\\u{${last.toString(16)}}]`;

export function posixSource(name: string, ucp: boolean): string | undefined {
  const [ascii, unicode] = POSIX.get(name) ?? [];
  return (ucp && unicode) || ascii;
}

/** For `\d`, `\W` and the like. */
export function escapeSource(letter: string, ucp: boolean): string | undefined {
  const lower = letter.toLowerCase();
  const source = SPACES[lower] ?? posixSource(ESCAPES[lower] ?? "", ucp);
  return source === undefined || letter === lower ? source : complement(source);
}

const OWN_PROPERTIES: ReadonlyMap<string, string | undefined> = new Map([
  ["L&", "\\p{LC}"],
  ["Xan", posixSource("alnum", true)],
  ["Xsp", posixSource("space", true)],
  ["Xps", posixSource("space", true)],
  ["Xwd", posixSource("word", true)],
]);

/** For `\p{name}`: a general category, a script or a binary property. */
export function propertySource(name: string): string | undefined {
  const capitalized = name.charAt(0).toUpperCase() + name.slice(1);
  const candidates = [`scx=${capitalized}`, capitalized, name.replace(":", "=")];
  const isKnown = (source: string): boolean => {
    try {
      return new RegExp(source, "u").unicode;
    } catch {
      return false;
    }
  };
  return OWN_PROPERTIES.get(name) ?? candidates.map((one) => `\\p{${one}}`).find(isKnown);
}

/** Which characters match in either case. Without the option `unicode`, only ASCII letters have one. */
export type Folding = "none" | "ascii" | "unicode";

export class CharacterSet {
  /** For bytes: 0 if not tested yet, 1 if absent, 2 if present. */
  private readonly low = new Uint8Array(256);
  private readonly high = new Map<number, boolean>();
  private readonly source: string;
  private readonly folding: Folding;
  private exact: RegExp | undefined = undefined;
  private folded: RegExp | undefined = undefined;

  constructor(source: string, folding: Folding = "none") {
    this.source = `^(?:${source})$`;
    this.folding = folding;
  }

  has(code: number): boolean {
    if (code < 256) {
      this.low[code] ||= this.test(code) ? 2 : 1;
      return this.low[code] === 2;
    }
    const isPresent = this.high.get(code) ?? this.test(code);
    this.high.set(code, isPresent);
    return isPresent;
  }

  private test(code: number): boolean {
    const isFolded = this.folding === "unicode" || (this.folding === "ascii" && code < 128);
    if (isFolded) this.folded ??= new RegExp(this.source, "iu");
    else this.exact ??= new RegExp(this.source, "u");
    return ((isFolded ? this.folded : this.exact) as RegExp).test(String.fromCodePoint(code));
  }
}
