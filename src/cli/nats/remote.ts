/** How a command reaches its workers. The NATS client is loaded only here, when `--nats` is given. */

import type { NatsServer } from "#api/node/nats-options.ts";
import { readResource } from "#api/node/resources.ts";
import { decodeBytes } from "#beam/base/index.ts";
import { referencesIn } from "#beam/world/attachments.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { loadedCode } from "../code-file.ts";
import type { Work } from "./hand-out.ts";

/** The user's code, and the files that `parameters` name, go along with the jobs. */
export async function runOnWorkers<J, R>(
  server: NatsServer,
  work: Omit<Work<J, R>, "files">,
  parameters: Parameters = {},
): Promise<void> {
  const code = loadedCode();
  const references = [...referencesIn(parameters), ...(code?.split("+") ?? [])];
  const attachments = Object.fromEntries(references.map((name) => [name, decodeBytes(readResource(name))]));
  const { handOut } = await import("./hand-out.ts");
  await handOut(server, { ...work, files: { attachments, ...(code !== undefined && { code }) } });
}
