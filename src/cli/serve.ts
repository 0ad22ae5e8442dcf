/** `serve`: the dashboard on a local web server. */

import { resolve } from "node:path";
import { type CommandBody, fail, messageOf, parseOptions, wholeNumbers } from "#api/node/subcommand.ts";
import type { ServerExtension } from "#course/class/relay/class-site.ts";
import { loadTool } from "./browser/load-tool.ts";
import { isCheckout } from "./checkout.ts";

const USAGE = `usage: mabeam serve [options]

  --port N       the port; 0 takes any free one (default: the first free one from 4173)
  --host HOST    the address to listen on (default 127.0.0.1, this machine only)
  --class        also run the relay for a live class; phones need --host, such as --host 0.0.0.0
  --origin URL   with --class: let pages of this other site use the relay; may be repeated

Runs until Ctrl-C. Exit code 1 when the page cannot be served, 2 for a usage error.`;

interface PageBuilder {
  ensureBuilt(): Promise<void>;
}

interface StaticServer {
  serveUntilStopped(
    folder: string,
    options: { port: number | undefined; host: string | undefined; extension: ServerExtension | undefined },
  ): Promise<void>;
}

export const serveCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, { values: ["port", "host"], lists: ["origin"], flags: ["class"] });
    if (!parsed.ok) return fail(parsed.error);
    const { values, flags } = parsed.value;
    const numbers = wholeNumbers(values, { port: { initial: 0, min: 0, max: 65_535 } });
    if (!numbers.ok) return fail(numbers.error);
    const host = values.get("host");
    // Node takes an empty host to mean every interface.
    if (host?.trim() === "") return fail("--host needs a value");
    const origins = values.get("origin")?.split(",") ?? [];
    if (origins.length > 0 && !flags.has("class")) return fail("--origin needs --class");
    const wrong = origins.find((origin) => !/^https?:\/\/[^*]+$/.test(origin) || !URL.canParse(origin));
    if (wrong !== undefined)
      return fail(`--origin needs a site's address, like https://example.org; got "${wrong}"`);
    const extension = flags.has("class")
      ? (await import("#course/class/relay/class-site.ts")).classSite(
          origins.map((origin) => new URL(origin).origin),
        )
      : undefined;
    if (isCheckout()) await (await loadTool<PageBuilder>("tools/build/build.mjs")).ensureBuilt();
    const { serveUntilStopped } = await loadTool<StaticServer>("tools/static-server.mjs");
    try {
      await serveUntilStopped(resolve("dist"), {
        port: values.has("port") ? numbers.value.port : undefined,
        host,
        extension,
      });
      return 0;
    } catch (error) {
      process.stderr.write(`The page could not be served: ${messageOf(error)}\n`);
      return 1;
    }
  },
};
