/** A static file host for browser tests. It serves a build from a sub-folder; a test deploys by changing `root`. */

import { readFile } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import serveHandler from "serve-handler";

export const DIST = fileURLToPath(new URL("../../dist/", import.meta.url));
const FOLDER = "/teaching/2026/mabeam/";
const TYPES: Readonly<Record<string, string>> = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
};

export class StaticHost {
  root = DIST;
  headers: Readonly<Record<string, string>> = {};
  /** With these options, the server of `npx serve` answers, and has `root` at the top of the host. */
  serveOptions: { readonly trailingSlash?: boolean } | undefined;
  /** It accepts requests and never answers them. */
  isSilent = false;
  readonly requests: { readonly file: string }[] = [];
  readonly #server: Server = createServer((request, response) => {
    if (this.isSilent) return;
    if (this.serveOptions !== undefined)
      return void serveHandler(request, response, {
        ...this.serveOptions,
        public: this.root,
        symlinks: true,
      });
    const path = decodeURI(new URL(request.url ?? "/", "http://host").pathname);
    const file = path.startsWith(FOLDER) ? path.slice(FOLDER.length) || "index.html" : "nothing";
    this.requests.push({ file });
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    readFile(join(this.root, file)).then(
      (bytes) => response.writeHead(200, { ...this.headers, "content-type": type }).end(bytes),
      () => response.writeHead(404).end(),
    );
  });

  /** Resolves to the address of the page. */
  async start(): Promise<string> {
    await new Promise<void>((resolve) => this.#server.listen(0, "127.0.0.1", resolve));
    return `http://localhost:${(this.#server.address() as AddressInfo).port}${this.serveOptions ? "/" : FOLDER}`;
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}
