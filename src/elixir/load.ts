/** Loads the parser and the standard library's source. It is the only part of this layer that is not pure. */

import { Language, Parser, type TreeCursor } from "web-tree-sitter";
import runtimeUrl from "web-tree-sitter/web-tree-sitter.wasm?url&inline";
import { installElixirPrinter } from "#beam/kernel/index.ts";
import type { ConsoleRuntime } from "#beam/world/console.ts";
import { type Compiled, compileSource } from "./compiler/compile-source.ts";
import { createLibrary } from "./compiler/library.ts";
import { consoleNatives } from "./console/natives.ts";
import { type ConsoleExtension, createConsole } from "./console/runtime.ts";
import realExports from "./library/real-exports.txt?raw";
import { NATIVE_MODULES } from "./natives/all.ts";
import { contentsOf } from "./natives/tables/ets-store.ts";
import grammarUrl from "./parser/tree-sitter-elixir.wasm?url&inline";
import { type CompiledProject, compileProject, type ProjectOptions } from "./project/compile-project.ts";
import { describeCrash, printValue, programOn } from "./project/print-values.ts";
import { installRealExports } from "./runtime/elixir-modules.ts";
import { installLibrary, type Program } from "./runtime/modules.ts";
import type { SourceFile } from "./syntax/read-source.ts";
import { type Parse, type SyntaxNode, TREE_DEPTH_MAX } from "./syntax/syntax-node.ts";

export interface Elixir {
  /** Throws a `CompileError`. */
  readonly compile: (source: SourceFile, base?: Program) => Compiled;
  /** Throws a `CompileError`. The files may come in any order, and may include mix.exs and config/. */
  readonly compileProject: (files: readonly SourceFile[], options?: ProjectOptions) => CompiledProject;
  readonly consoleWith: (extension: ConsoleExtension) => ConsoleRuntime;
  readonly parse: Parse;
  readonly library: ReturnType<typeof createLibrary>;
}

const SOURCES = import.meta.glob<string>("./library/**/*.ex", {
  query: "?raw",
  import: "default",
  eager: true,
});

function bytesOf(dataUrl: string): Uint8Array {
  const text = atob(dataUrl.slice(dataUrl.indexOf(",") + 1));
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
  return bytes;
}

/** Each question to the cursor is a slow call into WebAssembly, so what the grammar or the text can answer is not asked. */
function copyOf(cursor: TreeCursor, language: Language, source: string): SyntaxNode {
  // Nodes are visited in the order of their starts.
  let [line, lineEnd] = [1, source.indexOf("\n")];
  const copy = (depth: number, typeId: number): SyntaxNode => {
    const { currentFieldName: field, startIndex: start, endIndex: end } = cursor;
    for (; lineEnd !== -1 && lineEnd < start; lineEnd = source.indexOf("\n", lineEnd + 1)) line++;
    const children: SyntaxNode[] = [];
    const type = language.types[typeId] ?? "ERROR";
    const node = { type, field, isNamed: isNamed(cursor, typeId), start, end, line, children };
    // What lies deeper than the reader accepts is left out.
    if (depth > TREE_DEPTH_MAX || !cursor.gotoFirstChild()) return node;
    do {
      const childType = cursor.nodeTypeId;
      if (language.types[childType] !== "comment") children.push(copy(depth + 1, childType));
    } while (cursor.gotoNextSibling());
    cursor.gotoParent();
    return node;
  };
  return copy(0, cursor.nodeTypeId);
}

const namedTypes = new Map<number, boolean>();

function isNamed(cursor: TreeCursor, typeId: number): boolean {
  if (!namedTypes.has(typeId)) namedTypes.set(typeId, cursor.nodeIsNamed);
  return namedTypes.get(typeId) === true;
}

const POSITION_MAX = 2 ** 30;
const WHOLE_TEXT = { endIndex: POSITION_MAX, endPosition: { row: POSITION_MAX, column: 0 } };

function parserOf(language: Language): Parse {
  const parser = new Parser().setLanguage(language);
  return (source) => {
    // An entry of the console begins with an empty line for each entry before it, which the lexer need not read.
    const row = /^\n*/.exec(source)?.[0].length ?? 0;
    const tree = parser.parse(source, null, {
      includedRanges: [{ ...WHOLE_TEXT, startIndex: row, startPosition: { row, column: 0 } }],
    });
    if (tree === null) throw new Error("the parser has no language");
    const cursor = tree.walk();
    try {
      return { root: copyOf(cursor, language, source), hasError: tree.rootNode.hasError };
    } finally {
      cursor.delete();
      tree.delete();
    }
  };
}

async function load(): Promise<Elixir> {
  await Parser.init({ wasmBinary: bytesOf(runtimeUrl) });
  const parse = parserOf(await Language.load(bytesOf(grammarUrl)));
  const sources = Object.entries(SOURCES).map(([path, text]) => ({ file: path.slice("./".length), text }));
  const library = createLibrary(sources, [...NATIVE_MODULES, consoleNatives(parse)], parse);
  installLibrary(library);
  installRealExports(realExports);
  installElixirPrinter({
    print: (term, limit, node) => printValue(term, limit, node && programOn(node)),
    describeCrash,
    readTable: contentsOf,
  });
  return {
    compile: (source, base) => compileSource(source, parse, base),
    compileProject: (files, options) => compileProject(files, parse, options),
    consoleWith: (extension) => createConsole(library, parse, extension),
    parse,
    library,
  };
}

let loading: Promise<Elixir> | undefined;

export function loadElixir(): Promise<Elixir> {
  loading ??= load();
  return loading;
}
