/**
 * Pyodide as a pure function.
 *
 * Invariant: every request starts from a copy of the interpreter's memory, taken after boot or after the file's top level has run.
 * So no global, module, cache or address can differ between a call and its replay, and a call can be abandoned at any point.
 */

import { createPrng, type Prng } from "#beam/base/index.ts";
import bridge from "./bridge.py?raw";
import type { Interpreter, Reply } from "./protocol.ts";

/** The members of Emscripten's module that are used here. */
interface Emscripten {
  readonly HEAPU8: Uint8Array;
  readonly FS: { readonly streams: readonly (object | null)[]; close(stream: object): void };
  stringToNewUTF8(text: string): number;
  stackRestore(pointer: number): void;
  _PyRun_SimpleString(code: number): number;
  _emscripten_stack_get_base(): number;
  _emscripten_stack_get_end(): number;
  _sbrk(increment: number): number;
}

interface Settings extends Emscripten {
  instantiateWasm(imports: { readonly env: Imports }, done: unknown): unknown;
}

export interface PyodideFiles {
  /** Imports one of Pyodide's ES modules by its file name. */
  readonly importModule: (name: string) => Promise<unknown>;
  /** Where Pyodide reads its other files. */
  readonly indexURL: string;
}

/** The static data below the stack, and the heap above it. The stack is empty between requests. */
type Snapshot = readonly [data: Uint8Array, heap: Uint8Array];

const STANDARD_STREAMS = 3;
const EXITED: Reply = {
  ok: false,
  error: "SystemExit: the code ended the interpreter",
  traceback: "SystemExit: the code ended the interpreter",
  line: null,
  steps: 0,
  output: "",
};

export async function startInterpreter(files: PyodideFiles): Promise<Interpreter> {
  const { emscripten, system } = await boot(files);
  const stackBase = emscripten._emscripten_stack_get_base();
  const takeSnapshot = (): Snapshot => [
    emscripten.HEAPU8.slice(0, emscripten._emscripten_stack_get_end()),
    emscripten.HEAPU8.slice(stackBase, emscripten._sbrk(0)),
  ];
  const serve = ([data, heap]: Snapshot, request: object, seed = 0, timeUs = 0): Reply => {
    emscripten.HEAPU8.set(data);
    emscripten.HEAPU8.set(heap, stackBase);
    emscripten.stackRestore(stackBase);
    // An abandoned import may have left the standard library open.
    for (const stream of emscripten.FS.streams.slice(STANDARD_STREAMS))
      if (stream) emscripten.FS.close(stream);
    system.begin(seed, timeUs);
    // A JSON string is also a Python string literal.
    execute(emscripten, `_bridge["serve"](${JSON.stringify(JSON.stringify(request))})`);
    return system.reply === undefined ? EXITED : JSON.parse(system.reply);
  };
  const booted = takeSnapshot();
  let loaded: { readonly source: string; readonly reply: Reply; readonly snapshot: Snapshot } | undefined;
  return (source, call) => {
    if (loaded?.source !== source) {
      const reply = serve(booted, { source });
      if (!reply.ok) return reply;
      loaded = { source, reply, snapshot: takeSnapshot() };
    }
    if (call === undefined) return loaded.reply;
    const { input: argument, state, seed, timeUs } = call;
    return serve(loaded.snapshot, { argument, state, seed }, seed, timeUs);
  };
}

async function boot({ importModule, indexURL }: PyodideFiles) {
  const [{ loadPyodide }, { default: createModule }] = (await Promise.all([
    importModule("pyodide.mjs"),
    importModule("pyodide.asm.mjs"),
  ])) as [{ loadPyodide(options: object): Promise<unknown> }, { default(settings: Settings): unknown }];
  let emscripten!: Emscripten;
  const system = new SystemCalls(() => emscripten.HEAPU8);
  await loadPyodide({
    indexURL,
    jsglobals: Object.create(null),
    // Pyodide would take these from the host. The streams are in use only until bridge.py replaces them.
    stdin: () => null,
    stdout: console.warn,
    stderr: console.warn,
    env: { PYTHONHASHSEED: "0", LANG: "C.UTF-8" },
    _sysExecutable: "python",
    async createPyodideModule(settings: Settings) {
      // Emscripten makes the settings object its module.
      emscripten = settings;
      const { instantiateWasm } = settings;
      settings.instantiateWasm = (imports, done) => {
        system.install(imports.env);
        return instantiateWasm(imports, done);
      };
      await createModule(settings);
      // Otherwise JavaScript's garbage collector would free Python objects, at times of its own choosing.
      return Object.assign(settings, { finalizationRegistry: { register() {}, unregister() {} } });
    },
  });
  const code = `_bridge = {}; exec(compile(${JSON.stringify(bridge)}, "<bridge>", "exec"), _bridge)`;
  if (execute(emscripten, code) !== 0) throw new Error("bridge.py did not load");
  return { emscripten, system };
}

/** Goes through the C API, because Pyodide's own calls keep state in JavaScript, which a snapshot does not hold. */
function execute(emscripten: Emscripten, code: string): number {
  try {
    return emscripten._PyRun_SimpleString(emscripten.stringToNewUTF8(code));
  } catch (error) {
    if (error instanceof Exit) return 0;
    throw error;
  }
}

// What the interpreter's WebAssembly imports in place of the host's clock, time zone, randomness and exit.

/** `REPLY_FD` in bridge.py. */
const REPLY_FD = 1_000;
/**
 * Python's memory; beyond it, a `MemoryError` is raised.
 * @limit Your code
 */
const MEMORY_BYTES_MAX = 512 * 2 ** 20;

// biome-ignore lint/suspicious/noExplicitAny: WebAssembly passes numbers and bigints
type Imports = Record<string, (...args: any[]) => unknown>;

/** Unwinds the interpreter's stack. Python code cannot catch it. */
class Exit {}

class SystemCalls {
  /** What bridge.py has written since `begin`. */
  reply: string | undefined;
  readonly #memory: () => Uint8Array;
  #timeUs = 0;
  #random: Prng = createPrng("python", 0);

  constructor(memory: () => Uint8Array) {
    this.#memory = memory;
  }

  begin(seed: number, timeUs: number): void {
    this.reply = undefined;
    this.#timeUs = timeUs;
    this.#random = createPrng("python", seed);
  }

  /** Changes Emscripten's imports in place. */
  install(imports: Imports): void {
    const host = { ...imports };
    const exit = (): never => {
      throw new Exit();
    };
    const replacements: Imports = {
      exit,
      proc_exit: exit,
      // The host's name would shift every later address, and with it the order of a set of objects.
      _Py_emscripten_runtime: () => 0,
      __syscall_getuid32_js: () => 0,
      emscripten_date_now: () => this.#timeUs / 1_000,
      emscripten_get_now: () => this.#timeUs / 1_000,
      clock_time_get: (_clock, _precision, at: number) => {
        this.#view().setBigUint64(at, BigInt(Math.round(this.#timeUs)) * 1_000n, true);
        return 0;
      },
      _tzset_js: (_offset, _hasDaylightTime, ...names: number[]) => {
        for (const at of names) this.#memory().set(new TextEncoder().encode("UTC\0"), at);
      },
      _localtime_js: (time, at: number) => {
        // `tm_isdst` and `tm_gmtoff`, which gmtime leaves alone.
        this.#memory().fill(0, at + 32, at + 40);
        return host["_gmtime_js"]?.(time, at);
      },
      _mktime_js: (at) => host["_timegm_js"]?.(at),
      random_get: (at: number, length: number) => {
        const memory = this.#memory();
        for (let i = 0; i < length; i++) memory[at + i] = this.#random.nextUint32();
        return 0;
      },
      // Emscripten grows by more than it is asked for, so the last step goes exactly to the limit.
      emscripten_resize_heap: (bytes: number) =>
        bytes >>> 0 <= MEMORY_BYTES_MAX &&
        host["emscripten_resize_heap"]?.(bytes > MEMORY_BYTES_MAX / 2 ? MEMORY_BYTES_MAX : bytes),
      fd_write: (fd, vectors, count, written) =>
        fd === REPLY_FD ? this.#takeReply(vectors, written) : host["fd_write"]?.(fd, vectors, count, written),
    };
    for (const [name, replacement] of Object.entries(replacements)) {
      if (host[name] === undefined) throw new Error(`this version of Pyodide does not import ${name}`);
      // Emscripten keeps a function's signature in a property.
      imports[name] = Object.assign(replacement, host[name]);
    }
  }

  #takeReply(vector: number, written: number): number {
    const view = this.#view();
    const [at, length] = [view.getUint32(vector, true), view.getUint32(vector + 4, true)];
    this.reply = new TextDecoder().decode(this.#memory().slice(at, at + length));
    view.setUint32(written, length, true);
    return 0;
  }

  #view(): DataView {
    return new DataView(this.#memory().buffer);
  }
}
