/** The command-line options for a NATS server. Invariant: no message made here contains a password or token. */

import { decodeFile, err, ok, type Result } from "#beam/base/index.ts";
import { readBytes } from "./files.ts";
import type { ParsedOptions } from "./subcommand.ts";

/** Each with the environment variable that stands in for it, as in the `nats` command. */
const FILES = {
  "nats-creds": "NATS_CREDS",
  "nats-ca": "NATS_CA",
  "nats-cert": "NATS_CERT",
  "nats-key": "NATS_KEY",
} as const;

export const NATS_OPTIONS: readonly string[] = ["nats", ...Object.keys(FILES)];

/** The help for `--nats`, whose text begins in this column. */
export function natsUsage(column: number): string {
  const lines = [
    "hand the work to `worker` processes through a NATS server. `worker --help` explains",
    "credentials and TLS: --nats-creds, --nats-ca, --nats-cert and --nats-key",
  ];
  return (
    "  --nats URL".padEnd(column) +
    lines.join(`
${" ".repeat(column)}`)
  );
}

export interface NatsServer {
  /** `host:port`, safe to print. */
  readonly address: string;
  readonly host: string;
  readonly requiresTls: boolean;
  readonly login: { readonly user?: string; readonly pass?: string; readonly token?: string };
  readonly files: Readonly<Partial<Record<keyof typeof FILES, string>>>;
}

type Environment = Readonly<Record<string, string | undefined>>;

const FILE_BYTES_MAX = 1_048_576;
const URL_FORM =
  "--nats takes nats://HOST[:PORT] or tls://HOST[:PORT], optionally with USER:PASSWORD@ or TOKEN@ before the host; percent-encode special characters in those";

/** Undefined without `--nats`. */
export function natsServerOf(
  values: ParsedOptions["values"],
  environment: Environment = process.env,
): Result<NatsServer | undefined> {
  const text = values.get("nats");
  if (text === undefined) {
    const stray = NATS_OPTIONS.find((name) => values.has(name));
    return stray === undefined ? ok(undefined) : err(`--${stray} needs --nats URL`);
  }
  const url = parseUrl(text);
  if (url === undefined) return err(URL_FORM);
  const files: Record<string, string> = {};
  for (const [option, variable] of Object.entries(FILES)) {
    const path = values.get(option) ?? environment[variable];
    if (path === undefined || path === "") continue;
    const bytes = readBytes(path, FILE_BYTES_MAX);
    // The value is not repeated: it may be the secret itself, given in place of its path.
    if (!bytes.ok) return err(`--${option} (or ${variable}) must name a readable file of at most 1 MB`);
    const text = decodeFile(bytes.value);
    if (!text.ok) return err(`--${option} (or ${variable}): ${text.error}`);
    files[option] = text.value;
  }
  if ("nats-cert" in files !== "nats-key" in files) return err("--nats-cert and --nats-key go together");
  const { host, port, isTls, user, password } = url;
  return ok({
    address: `${host}:${port}`,
    host: host.replace(/^\[|\]$/g, ""),
    requiresTls: isTls || "nats-ca" in files || "nats-cert" in files,
    login: loginOf(user, password, environment),
    files,
  });
}

interface ServerUrl {
  readonly host: string;
  readonly port: string;
  readonly isTls: boolean;
  readonly user: string;
  readonly password: string;
}

function parseUrl(text: string): ServerUrl | undefined {
  try {
    const url = new URL(text.includes("://") ? text : `nats://${text}`);
    const hasMore = url.pathname.length > 1 || url.search !== "" || url.hash !== "";
    if (!["nats:", "tls:"].includes(url.protocol) || url.hostname === "" || hasMore) return undefined;
    const [user, password] = [decodeURIComponent(url.username), decodeURIComponent(url.password)];
    return { host: url.hostname, port: url.port || "4222", isTls: url.protocol === "tls:", user, password };
  } catch {
    return undefined;
  }
}

function loginOf(user: string, password: string, environment: Environment): NatsServer["login"] {
  const pass = password || environment["NATS_PASSWORD"];
  const name = user || environment["NATS_USER"];
  if (name && pass) return { user: name, pass };
  const token = name || environment["NATS_TOKEN"];
  return token ? { token } : {};
}
