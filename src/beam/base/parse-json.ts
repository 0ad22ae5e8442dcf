/** `JSON.parse` with the line and column of a syntax error, which JavaScript engines report differently or not at all. */

import { err, ok, type Result } from "./result.ts";

const BLANKS = /[ \t\r\n]*/y;
const SCALAR = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?|true|false|null/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;
const SHOWN_LENGTH = 12;

/** The error reads like `line 3, column 7: unexpected "}"`. */
export function parseJson(text: string): Result<unknown> {
  try {
    return ok(JSON.parse(text));
  } catch {
    const at = new Scanner(text).firstError();
    const lines = text.slice(0, at).split(/\r\n?|\n/);
    const found = text.slice(at, at + SHOWN_LENGTH).replace(/(?!^)[\r\n].*/s, "");
    const what = found === "" ? "the text ends too early" : `unexpected ${JSON.stringify(found)}`;
    return err(`line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}: ${what}`);
  }
}

class Scanner {
  private readonly text: string;
  private at = 0;

  constructor(text: string) {
    this.text = text;
  }

  /** The offset at which the text stops being JSON. It uses no recursion, so any depth is safe. */
  firstError(): number {
    const closers: string[] = [];
    for (;;) {
      if (closers.at(-1) === "}" && !(this.string() && this.symbol(":"))) return this.at;
      const closer = this.symbol("{") ? "}" : this.symbol("[") ? "]" : undefined;
      if (closer !== undefined && !this.symbol(closer)) {
        closers.push(closer);
        continue;
      }
      if (closer === undefined && !this.match(SCALAR) && !this.string()) return this.at;
      while (closers.length > 0 && this.symbol(closers.at(-1) as string)) closers.pop();
      this.match(BLANKS);
      if (closers.length === 0 || !this.symbol(",")) return this.at;
    }
  }

  private string(): boolean {
    if (!this.symbol('"')) return false;
    for (let char = this.text.charAt(this.at); char !== '"'; char = this.text.charAt(this.at)) {
      if (char < " " || (char === "\\" && !this.match(ESCAPE))) return false;
      if (char !== "\\") this.at++;
    }
    this.at++;
    return true;
  }

  private symbol(char: string): boolean {
    this.match(BLANKS);
    if (this.text[this.at] !== char) return false;
    this.at++;
    return true;
  }

  private match(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) return false;
    this.at = pattern.lastIndex;
    return true;
  }
}
