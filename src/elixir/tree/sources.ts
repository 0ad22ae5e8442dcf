/** The files of a project. A file is parsed when one of its modules is first needed, so a large project costs little. */

import type { ProjectFile } from "../project/bundle.ts";
import { isErlangFile } from "../project/files.ts";
import { type Ast, isCall } from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { readSource } from "../syntax/read-source.ts";
import type { Parse } from "../syntax/syntax-node.ts";

const DEFMODULE = /\bdefmodule[ \t(]+(?:__MODULE__\.)?([A-Z][\w.]*|:\w+)/g;
const NEXT_MODULE = /^(?=defmodule )(?<=^end\n(?:#.*\n|\n){0,20})/m;
const SPLIT_LENGTH_MIN = 200_000;
const CONFIG = /(^|\/)config\/.+\.exs$|(^|\/)(config|runtime)\.exs$/;
const TEST = /(^|\/)test\/|_test\.exs$/;
/** Among more files than this, top-level expressions are not what the user means. */
const SCRIPTS_MAX = 20;

const isMixFile = ({ file }: ProjectFile): boolean => /(^|\/)mix\.exs$/.test(file);
const isConfig = ({ file, text }: ProjectFile): boolean =>
  CONFIG.test(file) ||
  (file.endsWith(".exs") && /^import Config\b/m.test(text) && !/\bSupervisor\./.test(text));

export class Sources {
  readonly mixFiles: readonly ProjectFile[];
  readonly configs: readonly ProjectFile[];
  readonly code: readonly ProjectFile[];
  /** Those whose top-level expressions are evaluated. */
  readonly scripts: readonly ProjectFile[];
  readonly erlang: readonly string[];
  private readonly parse: Parse;
  private readonly byName = new Map<string, ProjectFile[]>();
  private readonly linesBefore = new Map<ProjectFile, number>();
  private readonly parsed = new Map<ProjectFile, readonly Ast[] | CompileError>();

  constructor(files: readonly ProjectFile[], parse: Parse) {
    this.parse = parse;
    this.mixFiles = files.filter(isMixFile);
    this.configs = files.filter(isConfig);
    this.erlang = files.map(({ file }) => file).filter(isErlangFile);
    const others = files.filter((one) => !isMixFile(one) && !isConfig(one) && !isErlangFile(one.file));
    const hasMix = this.mixFiles.length > 0;
    const isCompiled = ({ file }: ProjectFile): boolean =>
      (!TEST.test(file) || /(^|\/)lib\/.*\.ex$/.test(file)) && !(hasMix && file.endsWith(".exs"));
    this.code = (others.some(isCompiled) ? others.filter(isCompiled) : others).flatMap((one) =>
      this.split(one),
    );
    this.scripts = hasMix || this.code.length > SCRIPTS_MAX ? [] : this.code;
    for (const source of this.code)
      for (const [, name = ""] of source.text.matchAll(DEFMODULE)) {
        const found = this.byName.get(name) ?? [];
        if (found.at(-1) !== source) found.push(source);
        this.byName.set(name, found);
      }
  }

  /** A large file is most likely a whole project in one, of which few modules are needed. */
  private split(source: ProjectFile): ProjectFile[] {
    if (source.text.length < SPLIT_LENGTH_MIN) return [source];
    let lines = 0;
    return source.text.split(NEXT_MODULE).map((text) => {
      const part = { file: source.file, text };
      this.linesBefore.set(part, lines);
      lines += text.split("\n").length - 1;
      return part;
    });
  }

  /** The files that may define the module, under its whole name or inside another module. */
  filesFor(module: string): readonly ProjectFile[] {
    if (!module.startsWith("Elixir.")) return this.byName.get(`:${module}`) ?? [];
    const parts = module.split(".").slice(1);
    return parts.flatMap((_, dropped) => {
      const files = this.byName.get(parts.slice(0, parts.length - dropped).join(".")) ?? [];
      const inner = parts.slice(parts.length - dropped);
      const names = inner.map((_part, from) => inner.slice(from).join("."));
      return files.filter(
        (one) => dropped === 0 || names.some((name) => this.byName.get(name)?.includes(one)),
      );
    });
  }

  /** Throws a `CompileError`. */
  statementsOf(source: ProjectFile): readonly Ast[] {
    const found = this.parsed.get(source) ?? this.read(source);
    this.parsed.set(source, found);
    if (found instanceof CompileError) throw found;
    return found;
  }

  private read(source: ProjectFile): readonly Ast[] | CompileError {
    const { file } = source;
    const text = "\n".repeat(this.linesBefore.get(source) ?? 0) + source.text;
    // Word processors and chats put in typographic quotes and spaces.
    const plain = text.replace(/[\u201C-\u201E]/g, '"').replace(/[\u00A0\u200B\u202F]/g, " ");
    let failure: CompileError | undefined;
    for (const attempt of new Set([text, plain]))
      try {
        const ast = readSource({ file, text: attempt }, this.parse);
        return isCall(ast, "__block__") ? ast.args : [ast];
      } catch (thrown) {
        if (!(thrown instanceof CompileError)) throw thrown;
        failure = thrown;
      }
    return failure as CompileError;
  }
}
