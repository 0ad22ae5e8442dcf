/** What a diagnosis reads from the project's source: modules and their references, starts of processes, and sleeps. */

import { type Ast, atomIn, type Call, isCall, keywordsIn } from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { readSource, type SourceFile } from "../syntax/read-source.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import { textOf } from "../terms/binaries.ts";
import { isBinary } from "../terms/kinds.ts";
import { keyOf } from "./lines.ts";
import type { Place } from "./report.ts";
import {
  addAlias,
  calleeOf,
  childrenOf,
  functionIn,
  isPoll,
  listRemoteCalls,
  moduleIn,
  type Names,
  nameInSpec,
  nodesIn,
  repliesWithOwnState,
  resultsOf,
  watchedIn,
  watchersIn,
  withLocalCalls,
} from "./source-syntax.ts";

/** A `driver` is a workload, a script, mix.exs or configuration: the project's own, but not what is diagnosed. */
export type Role = "lib" | "test" | "driver" | "dependency";

export interface ModuleFacts extends Place {
  /** Empty for the code of a file outside its modules. */
  readonly name: string;
  role: Role;
  /** The names of its `@callback`s. */
  readonly callbacks: Set<string>;
  /** It is started or called under a fixed name, so all callers share one process. */
  isSingleton: boolean;
  /** It has a `@moduledoc` other than `false`. */
  hasModuledoc: boolean;
  /** Those of `@behaviour` and `use`. */
  readonly adopts: Set<string>;
  /** The modules that it names outside its blocks. `Prefix.*` stands for a name that is built at run time. */
  readonly references: Set<string>;
  readonly imports: Set<string>;
  readonly atoms: Set<string>;
  readonly blocks: Block[];
  /** The modules that its documentation names. */
  readonly mentions: Set<string>;
  readonly functions: Set<string>;
  /** All remote calls, in and outside its blocks: `Module.name`, or `.name` if the module is a value. `.*` is a name that is built. */
  readonly remoteCalls: Set<string>;
  /** The atoms that it uses as values, any of which may name a function. */
  readonly valueAtoms: Set<string>;
}

/** A function's clause, a test or a setup block. */
export interface Block extends Place {
  readonly subject: string;
  /** Empty unless it is a function. */
  readonly name: string;
  readonly module: ModuleFacts;
  /** `def`, `defp`, `test` and so on. A definition in a `quote` belongs to the macro's users, and is `quoted`. */
  readonly form: string;
  /** As those of a module. */
  readonly references: Set<string>;
  readonly calls: CallSite[];
  /** It returns `{:reply, _, state}` with the state that it got. */
  readonly keepsState: boolean;
}

export interface CallSite extends Place {
  /** `name` or `Module.name`; `.name` if the module is a value. */
  readonly callee: string;
  /** False in a function that is passed on, which another process may run. */
  readonly isInPlace: boolean;
}

export interface StartSite extends Place {
  readonly call: string;
  readonly block: Block;
  readonly isLinked: boolean;
  readonly isMonitored: boolean;
  /** Its function returns the result. */
  readonly isReturned: boolean;
}

export interface SleepSite extends Place {
  readonly block: Block;
  /** Its test has a word of time somewhere, perhaps only in an option. */
  readonly isAboutTime: boolean;
}

interface Context extends Names {
  readonly facts: ModuleFacts;
  readonly block?: Block;
  /** The titles of the `describe` and the test around this place. */
  readonly titles?: string;
  readonly body: readonly Ast[];
  readonly watched: ReadonlySet<Ast>;
  readonly results: ReadonlySet<Ast>;
  /** See `watchersIn`. */
  readonly watchers: ReadonlySet<string>;
  /** The callees of the calls around this place, within the block. */
  readonly around: readonly string[];
}

const STARTS =
  /^((:erlang|:proc_lib|Node|Process)\.)?spawn(_link|_monitor|_opt)?$|^Task\.(start|start_link|async|async_stream)$|^:timer\.apply_(after|interval|repeatedly)$|^(Agent|GenServer|GenStage|:gen_server|:gen_statem|:proc_lib)\.start(_link|_monitor)?$/;
export const SLEEPS = /^(Process|:timer)\.sleep$/;
const TEST_BLOCKS = /^(test|property|setup|setup_all)$/;
/** These call their function in the caller's own process, once or once for each item. */
const RUNS_IN_PLACE = /^(Enum\.(each|map|reduce|flat_map)|(\w+\.)*((capture|with)_(log|io)|on_exit))$/;
const POLLING = /eventually|retry|poll|until/;
const TIME_WORDS = /ttl|expir|time|interval|window|retry|idle|delay|period|backoff|debounce|throttl|refill/i;
/** Stricter than `TIME_WORDS`, because it decides alone: "runtime errors" and "many times" are not about time. */
const TITLE_ABOUT_TIME =
  /(?<![a-z])(ttl|expir|time[sd]?[ _-]?out|timer|deadline|interval|delay|period|backoff|debounc|throttl)/i;
const NOT_CODE = /^(spec|type|typep|opaque|callback|macrocallback|impl)$/;
const MODULE_NAME = /\b[A-Z]\w*(\.[A-Z]\w*)+/g;

const textIn = (ast: Ast | undefined): string =>
  (ast === undefined ? [] : nodesIn(ast))
    .map((node) => (node.kind === "literal" && isBinary(node.value) ? textOf(node.value) : ""))
    .join("");

function roleOfFile(file: string, isMixProject: boolean): Role {
  if (/^(apps\/[^/]+\/)?test\/|(_test|test_helper)\.exs$/.test(file)) return "test";
  return isMixProject && file.endsWith(".exs") ? "driver" : "lib";
}

export class SourceFacts {
  readonly modules: ModuleFacts[] = [];
  /** By `file:line`. Of several in one line, the one with the fewest ties is kept. */
  readonly starts = new Map<string, StartSite>();
  readonly sleeps: SleepSite[] = [];
  /** The names of the functions whose result some caller monitors or links to. */
  readonly watchedFunctions = new Set<string>();
  /** As `Module.name`, all that the code outside the tests calls. */
  readonly called = new Set<string>();
  private readonly isMixProject: boolean;
  readonly isPackage: boolean;
  /** It is published as a package, or has no application of its own. */
  readonly isLibrary: boolean;
  /** The modules that its README and guides name. */
  readonly documented: readonly string[];
  callSites = 0;
  castSites = 0;
  private readonly roles = new Map<string, Role>();
  private readonly byName = new Map<string, ModuleFacts>();

  /** `sources` are the project's own files. */
  constructor(sources: readonly SourceFile[], parse: Parse, documented: readonly string[] = []) {
    this.documented = documented;
    const mix = sources.find(({ file }) => file === "mix.exs")?.text;
    this.isMixProject = mix !== undefined;
    for (const source of sources) this.read(source, parse);
    const hasApplication = this.modules.some(({ adopts }) => adopts.has("Application"));
    this.isPackage = /\bpackage:/.test(mix ?? "");
    this.isLibrary = !hasApplication || this.isPackage;
  }

  roleOf(file: string, module: string): Role {
    const known = this.byName.get(module);
    return known?.file === file ? known.role : (this.roles.get(file) ?? "dependency");
  }

  blockAt({ file, line }: Place): Block | undefined {
    const blocks = this.modules.flatMap((one) => (one.file === file ? one.blocks : []));
    return blocks.sort((a, b) => a.line - b.line).findLast((block) => block.line <= line);
  }

  moduleNamed(name: string): ModuleFacts | undefined {
    return this.byName.get(name);
  }

  /** False for a process name that is made at run time, and may differ from test to test. */
  isWrittenOut(name: string): boolean {
    const isIn = (one: ModuleFacts): boolean =>
      one.atoms.has(name.slice(1)) || [one, ...one.blocks].some(({ references }) => references.has(name));
    return this.byName.has(name) || this.modules.some(isIn);
  }

  private read(source: SourceFile, parse: Parse): void {
    const { file } = source;
    const role = roleOfFile(file, this.isMixProject);
    this.roles.set(file, role);
    try {
      const facts = this.addModule("", { file, line: 1 }, role);
      const none = new Set<Ast>();
      const top = { module: "", aliases: new Map(), body: [], watched: none, results: none, around: [] };
      this.visit(readSource(source, parse), { ...top, facts, watchers: new Set() });
    } catch (error) {
      // The compiler reports the syntax errors of the files that the project uses.
      if (!(error instanceof CompileError)) throw error;
    }
  }

  private addModule(name: string, place: Place, role: Role): ModuleFacts {
    const facts: ModuleFacts = {
      ...place,
      name,
      role,
      callbacks: new Set(),
      isSingleton: false,
      hasModuledoc: false,
      imports: new Set(),
      atoms: new Set(),
      blocks: [],
      adopts: new Set(),
      references: new Set(),
      mentions: new Set(),
      functions: new Set(),
      remoteCalls: new Set(),
      valueAtoms: new Set(),
    };
    this.modules.push(facts);
    if (name !== "") this.byName.set(name, facts);
    return facts;
  }

  private visit(ast: Ast, context: Context): void {
    const { references } = context.block ?? context.facts;
    const atom = atomIn(ast);
    if (atom?.startsWith("Elixir.")) references.add(moduleIn(ast, context) ?? "");
    else if (atom !== undefined) context.facts.atoms.add(atom);
    if (atom !== undefined && context.around.at(-1) !== ".") context.facts.valueAtoms.add(atom);
    if (ast.kind === "list") for (const item of ast.items) this.visit(item, context);
    if (ast.kind !== "call") return;
    const callee = calleeOf(ast, context);
    for (const call of listRemoteCalls(ast, context)) context.facts.remoteCalls.add(call);
    if (callee === "__aliases__") references.add(moduleIn(ast, context) ?? "");
    else if (callee === "alias") addAlias(ast, context);
    else if (callee === "defmodule") this.visitModule(ast, context);
    else if (callee === "@") this.visitAttribute(ast.args[0], context);
    else if (/^def(p|macrop?)?$/.test(callee)) this.visitBlock(ast, context);
    else if (context.block === undefined && TEST_BLOCKS.test(callee)) this.visitBlock(ast, context);
    else if (context.block === undefined && callee === "describe")
      for (const part of ast.args) this.visit(part, { ...context, titles: textIn(ast.args[0]) });
    else {
      this.noteCall(ast, callee, context);
      const inner = callee === "{}" ? context : { ...context, around: [...context.around, callee] };
      for (const child of childrenOf(withLocalCalls(ast))) this.visit(child, inner);
    }
  }

  private visitModule({ args: [written, body], line }: Call, outer: Context): void {
    const own = moduleIn(written, { module: outer.module, aliases: new Map() });
    if (own === undefined || body === undefined) return;
    const isNested = outer.module !== "" && !own.startsWith(`${outer.module}.`);
    const module = isNested ? `${outer.module}.${own}` : own;
    const [first = ""] = own.split(".");
    if (isNested) outer.aliases.set(first, `${outer.module}.${first}`);
    const facts = this.addModule(module, { file: outer.facts.file, line }, outer.facts.role);
    const { watched, results } = outer;
    const aliases = new Map(outer.aliases);
    const watchers = facts.role === "lib" ? watchersIn(body, outer) : new Set<string>();
    this.visit(body, { module, aliases, facts, watchers, body: [], watched, results, around: [] });
  }

  private visitAttribute(attribute: Ast | undefined, context: Context): void {
    if (attribute?.kind !== "call") return;
    const { facts } = context;
    const [name, [value]] = [String(attribute.target), attribute.args];
    if (name.endsWith("callback")) facts.callbacks.add(nameInSpec(value));
    if (name === "moduledoc") facts.hasModuledoc = textIn(value) !== "";
    if (name === "behaviour") {
      // In a quote it is adopted by the module's users.
      if (!context.around.includes("quote")) facts.adopts.add(moduleIn(value, context) ?? "");
    } else if (name.endsWith("doc"))
      for (const [module] of textIn(value).matchAll(MODULE_NAME)) facts.mentions.add(module);
    else if (!NOT_CODE.test(name) && value !== undefined) this.visit(value, context);
  }

  private visitBlock(ast: Call, outer: Context): void {
    const { facts } = outer;
    const [first] = ast.args;
    const head = isCall(first, "when") ? first.args[0] : first;
    const isFunction = String(ast.target).startsWith("def");
    const written = head?.kind === "variable" ? head.name : calleeOf(head, outer);
    const name = isFunction ? written : "";
    const title = ast.target === "test" || ast.target === "property" ? ` "${textIn(first)}"` : "";
    const subject = isFunction
      ? `${facts.name}.${name}/${head?.kind === "call" ? head.args.length : 0}`
      : `${ast.target}${title} (${facts.name})`;
    const parts = isFunction ? ast.args.slice(1) : ast.args;
    const body = parts.flatMap((part) => nodesIn(part));
    const watched = new Set(watchedIn(body, outer, outer.watchers));
    if (facts.role === "lib")
      for (const node of watched) this.watchedFunctions.add(calleeOf(node, outer).split(".").at(-1) ?? "");
    const results = new Set(resultsOf(keywordsIn(ast.args.at(-1))?.get("do")));
    const around = outer.around.filter((callee) => callee === "quote");
    const block: Block = {
      file: facts.file,
      line: ast.line,
      subject,
      name,
      module: facts,
      form: around.length > 0 ? "quoted" : String(ast.target),
      references: new Set(),
      calls: [],
      keepsState: name === "handle_call" && repliesWithOwnState(head, body, [...results]),
    };
    facts.functions.add(name);
    facts.blocks.push(block);
    const titles = title && `${outer.titles ?? ""}${title}`;
    const context = { ...outer, titles, block, body, watched, results, around };
    // A head has no calls, but its patterns and defaults may name modules.
    for (const part of [...(isFunction && head ? childrenOf(head) : []), ...parts]) this.visit(part, context);
  }

  private noteCall(ast: Call, callee: string, context: Context): void {
    const { facts, block } = context;
    const place = { file: facts.file, line: ast.line };
    const first = ast.args[0];
    if (callee === "import") facts.imports.add(moduleIn(first, context) ?? "");
    if (callee === "use") this.noteUse(moduleIn(first, context) ?? "", context);
    if (/^Module\.(safe_)?concat$/.test(callee))
      (block ?? facts).references.add(
        `${moduleIn(first?.kind === "list" ? first.items[0] : first, context)}.*`,
      );
    if (block === undefined) return;
    if (callee !== "." && !isPoll(ast))
      block.calls.push({ ...place, callee: callee || `.${functionIn(ast)}`, isInPlace: isInPlace(context) });
    const isSleep = [callee, ...[...facts.imports].map((module) => `${module}.${callee}`)].some((one) =>
      SLEEPS.test(one),
    );
    if (facts.role === "test" && isSleep && isWaitInTest(ast, context)) {
      const words = context.body.map((node) => (node.kind === "variable" ? node.name : atomIn(node)));
      this.sleeps.push({ ...place, block, isAboutTime: TIME_WORDS.test([block.subject, ...words].join()) });
    }
    if (facts.role !== "lib") return;
    this.called.add(callee.includes(".") ? callee : `${facts.name}.${callee}`);
    if (/^(GenServer|:gen_server)\.call$/.test(callee)) {
      this.callSites++;
      facts.isSingleton ||= moduleIn(first, context) === facts.name;
    }
    if (/^GenServer\.start(_link)?$/.test(callee)) {
      const name = keywordsIn(ast.args.at(-1))?.get("name");
      facts.isSingleton ||= isCall(name, "@") || moduleIn(name, context) !== undefined;
    }
    if (/^(GenServer|:gen_server)\.cast$/.test(callee)) this.castSites++;
    if (!STARTS.test(callee) || facts.functions.has(callee)) return;
    const options = /Process\.|_opt$/.test(callee) ? nodesIn(ast.args.at(-1) ?? ast).map(atomIn) : [];
    this.addStart({
      ...place,
      call: callee,
      block,
      isLinked: /_link$|async/.test(callee) || options.includes("link"),
      isMonitored: callee.endsWith("_monitor") || options.includes("monitor") || context.watched.has(ast),
      isReturned: context.results.has(ast),
    });
  }

  private addStart(site: StartSite): void {
    const ties = ({ isLinked, isMonitored, call }: StartSite): number =>
      isMonitored || call.includes("async") ? 2 : Number(isLinked);
    const other = this.starts.get(keyOf(site));
    if (other === undefined || ties(site) < ties(other)) this.starts.set(keyOf(site), site);
  }

  private noteUse(module: string, { facts, around }: Context): void {
    if (around.includes("quote")) return;
    facts.adopts.add(module);
    if (module.startsWith("ExUnit.")) facts.role = "test";
    if (module === "MABEAM.Simulation") facts.role = "driver";
  }
}

function isInPlace({ around }: Context): boolean {
  return around.every(
    (callee, index) => (callee !== "fn" && callee !== "&") || RUNS_IN_PLACE.test(around[index - 1] ?? ""),
  );
}

/**
 * False for a sleep that parks a process, lets time pass in a test about time, stands for slow work in a function that is
 * passed on, or paces a polling loop.
 */
function isWaitInTest({ args }: Call, context: Context): boolean {
  const { block, body, titles = "" } = context;
  if (atomIn(args[0]) === "infinity" || TITLE_ABOUT_TIME.test(titles)) return false;
  const name = block?.name ?? "";
  const isRecursive = name !== "" && body.some((node) => isCall(node, name));
  return isInPlace(context) && !isRecursive && !POLLING.test(name);
}
