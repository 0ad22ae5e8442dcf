/** Adds the dependencies and data files of a dropped folder to its source, by the rules of the command line. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import { type Entry, readCheckout } from "#elixir/project/read-checkout.ts";
import type { Item } from "./project-files.ts";

/** The bundle is shown in the editor and kept in the browser, so it gets less data than on the command line. */
const DATA_BYTES = { named: 2_000_000, others: 0 };

function entryOf(item: Item): Entry {
  const { name } = item;
  if ("list" in item) return { name, list: async () => (await item.list()).map(entryOf) };
  return {
    name,
    async open() {
      const file = await item.file();
      return { size: file.size, bytes: async () => new Uint8Array(await file.arrayBuffer()) };
    },
  };
}

export async function withCheckout(
  items: readonly Item[],
  sources: readonly ProjectFile[],
): Promise<Result<readonly ProjectFile[]>> {
  const [only, ...others] = items.map(entryOf);
  const isFolder = only !== undefined && others.length === 0 && "list" in only;
  const top = isFolder ? only : { name: "", list: () => items.map(entryOf) };
  try {
    // The page cannot ask Git, which ignores case in the repositories that it creates on macOS and Windows.
    const ignoresCase = /^(Mac|Win)/.test(navigator.platform);
    const reading = readCheckout(top, sources, { dataBytes: DATA_BYTES, needsFileCalls: true, ignoresCase });
    let step = reading.next();
    while (step.done !== true) step = reading.next(await step.value);
    return ok(step.value);
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
}
