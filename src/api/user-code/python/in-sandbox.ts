/** Starts Python in a sandbox, which can fetch nothing: the page has sent Pyodide's files as bytes. */

import { ensure } from "#beam/base/index.ts";
import type { Resources } from "#beam/world/scenario.ts";
import { startInterpreter } from "./interpreter.ts";
import type { Interpreter } from "./protocol.ts";

/** Pyodide needs an absolute address. No request is made. */
const FOLDER = "pyodide:/";

export async function startInSandbox(files: Resources): Promise<Interpreter> {
  const bytesOf = (name: string) =>
    ensure(files[name], `the sandbox was not given ${name}`) as Uint8Array<ArrayBuffer>;
  const { fetch } = globalThis;
  globalThis.fetch = async (address) =>
    new Response(bytesOf(String(address).slice(FOLDER.length)), {
      // Streaming compilation insists on this type, and nothing else looks at it.
      headers: { "content-type": "application/wasm" },
    });
  try {
    return await startInterpreter({
      indexURL: FOLDER,
      importModule(name) {
        const text = new TextDecoder().decode(bytesOf(name));
        return import(/* @vite-ignore */ `data:text/javascript;charset=utf-8,${encodeURIComponent(text)}`);
      },
    });
  } finally {
    globalThis.fetch = fetch;
  }
}
