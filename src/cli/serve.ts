/** `serve`: the dashboard on a local web server. */

import { resolve } from "node:path";
import { loadTool } from "./browser/load-tool.ts";
import { isCheckout } from "./checkout.ts";
import { fail, messageOf, parseOptions, type Subcommand, wholeNumbers } from "./subcommand.ts";

const USAGE = `usage: mabeam serve [options]

  --port N      the port; 0 takes any free one (default: the first free one from 4173)
  --host HOST   the address to listen on (default 127.0.0.1, this machine only)

Runs until Ctrl-C. Exit code 1 when the page cannot be served, 2 for a usage error.`;

interface PageBuilder {
  ensureBuilt(): Promise<void>;
}

interface StaticServer {
  serveUntilStopped(
    folder: string,
    options: { port: number | undefined; host: string | undefined },
  ): Promise<void>;
}

export const serveCommand: Subcommand = {
  name: "serve",
  summary: "serve the dashboard on this machine",
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, { values: ["port", "host"], flags: [] });
    if (!parsed.ok) return fail(parsed.error);
    const { values } = parsed.value;
    const numbers = wholeNumbers(values, { port: { initial: 0, min: 0, max: 65_535 } });
    if (!numbers.ok) return fail(numbers.error);
    const host = values.get("host");
    // Node takes an empty host to mean every interface.
    if (host?.trim() === "") return fail("--host needs a value");
    if (isCheckout()) await (await loadTool<PageBuilder>("tools/build.mjs")).ensureBuilt();
    const { serveUntilStopped } = await loadTool<StaticServer>("tools/static-server.mjs");
    try {
      await serveUntilStopped(resolve("dist"), {
        port: values.has("port") ? numbers.value.port : undefined,
        host,
      });
      return 0;
    } catch (error) {
      process.stderr.write(`The page could not be served: ${messageOf(error)}\n`);
      return 1;
    }
  },
};
