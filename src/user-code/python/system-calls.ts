/** What the interpreter's WebAssembly imports in place of the host's clock, time zone, randomness and exit. */

import { createPrng, type Prng } from "../../engine/base/index.ts";

/** `REPLY_FD` in bridge.py. */
const REPLY_FD = 1_000;
/**
 * Python's memory; beyond it, a `MemoryError` is raised.
 * @limit Your code
 */
const MEMORY_BYTES_MAX = 512 * 2 ** 20;

// biome-ignore lint/suspicious/noExplicitAny: WebAssembly passes numbers and bigints
export type Imports = Record<string, (...args: any[]) => unknown>;

/** Unwinds the interpreter's stack. Python code cannot catch it. */
export class Exit {}

export class SystemCalls {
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
