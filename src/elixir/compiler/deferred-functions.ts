/** Reading a library module takes longer than running most scripts, so each function's source is read when it is first named. */

import type { Definition } from "../runtime/modules.ts";

/** A `def` of a module, up to the next line that is indented as little and does not continue it. */
const FUNCTION =
  /^ {2}def(?:p|macrop?)? (?!unquote)([a-z_]\w*[?!]?)(?:[(,]| do\b).*(?:\n(?: {3}.*|| {2}(?:end|rescue|catch|else|after|[\])}]|""").*)$)*/gm;
/** The order of definitions matters in a module that has any of these. */
const OVERRIDING = /^ {2}(use|defexception|defoverridable) /m;

interface Clause {
  readonly offset: number;
  readonly text: string;
}

const blank = (text: string): string => text.replace(/.+/g, "");

export class DeferredFunctions extends Map<string, Definition> {
  private define: ((source: string) => void) | undefined = undefined;
  private readonly deferred = new Map<string, Clause[]>();
  private source = "";

  /** Returns the rest of the module, with the same line numbers. */
  takeFrom(source: string): string {
    if (!/^defmodule /m.test(source) || OVERRIDING.test(source)) return source;
    this.source = source;
    return source.replace(FUNCTION, (text: string, name: string, offset: number) => {
      this.deferred.set(name, [...(this.deferred.get(name) ?? []), { offset, text }]);
      return blank(text);
    });
  }

  /** `define` adds the clauses in a source text. Until it is given, the deferred functions are absent. */
  defineWith(define: (source: string) => void): void {
    this.define = define;
  }

  private read(name: string): void {
    const clauses = this.deferred.get(name);
    if (clauses === undefined || this.define === undefined) return;
    this.deferred.delete(name);
    let [text, end] = ["", 0];
    for (const clause of clauses) {
      text += blank(this.source.slice(end, clause.offset)) + clause.text;
      end = clause.offset + clause.text.length;
    }
    this.define(text);
  }

  override get(key: string): Definition | undefined {
    if (this.deferred.size > 0) this.read(key.slice(0, key.lastIndexOf("/")));
    return super.get(key);
  }

  override has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  override values(): MapIterator<Definition> {
    for (const name of [...this.deferred.keys()]) this.read(name);
    return super.values();
  }
}
