/** Connects to a NATS server, or says within seconds why that is not possible. */

import { type JetStreamManager, jetstreamManager, type StreamConfig } from "@nats-io/jetstream";
import { credsAuthenticator, type NatsConnection } from "@nats-io/nats-core";
import { connect, type NodeConnectionOptions } from "@nats-io/transport-node";
import type { NatsServer } from "#api/node/nats-options.ts";
import { messageOf, note } from "#api/node/subcommand.ts";

export interface Connection {
  readonly nats: NatsConnection;
  readonly manager: JetStreamManager;
  /** By name, as `ensureStreams` found them last. */
  readonly streams: Map<string, StreamConfig>;
}

/** For all addresses of the host together, with the login and the first answer of JetStream. */
const CONNECT_MS = 6_000;
const RECONNECT_EVERY_MS = 500;
const REQUEST_MS = 4_000;
const EXIT_AFTER_MS = 300;

/** After a lost connection it tries again for `reconnectForMs`, and then closes. */
export async function connectTo(server: NatsServer, reconnectForMs: number): Promise<Connection> {
  let timer: NodeJS.Timeout | undefined;
  const deadline = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error("timeout")), CONNECT_MS);
  });
  try {
    const connection = await Promise.race([open(server, reconnectForMs), deadline]);
    void reportOutages(connection.nats, server.address);
    return connection;
  } catch (error) {
    // The client leaves a socket open that is still dialling, which would keep the program alive for minutes.
    setTimeout(() => process.exit(process.exitCode ?? 1), EXIT_AFTER_MS).unref();
    throw new Error(`cannot use the NATS server at ${server.address}: ${explain(error, server)}`);
  } finally {
    clearTimeout(timer);
  }
}

async function open(server: NatsServer, reconnectForMs: number): Promise<Connection> {
  const nats = await connect({
    ...securityOf(server),
    servers: server.address,
    name: "mabeam",
    noEcho: true,
    timeout: CONNECT_MS / 2,
    pingInterval: 5_000,
    reconnectTimeWait: RECONNECT_EVERY_MS,
    maxReconnectAttempts: Number.isFinite(reconnectForMs) ? reconnectForMs / RECONNECT_EVERY_MS : -1,
  });
  try {
    return { nats, manager: await jetstreamManager(nats, { timeout: REQUEST_MS }), streams: new Map() };
  } catch (error) {
    await nats.close();
    throw error;
  }
}

function securityOf({ login, files, requiresTls, host }: NatsServer): NodeConnectionOptions {
  const { "nats-creds": creds, "nats-ca": ca, "nats-cert": cert, "nats-key": key } = files;
  const tls = {
    // Without it, the certificate of a server that is given by IP address would be checked against "localhost".
    host,
    ...(ca && { ca }),
    ...(cert && key && { cert, key }),
  };
  return {
    ...login,
    ...(creds && { authenticator: credsAuthenticator(new TextEncoder().encode(creds)) }),
    ...(requiresTls && { tls }),
  };
}

const HINTS: readonly (readonly [RegExp, string])[] = [
  [/connection refused/i, "the connection was refused. Is nats-server running there?"],
  [/^timeout|timed out/i, "it did not answer in time"],
  [/ENOTFOUND|EAI_AGAIN/, "the host name is unknown"],
  [
    /parse credentials/,
    "--nats-creds takes a file with a user JWT and its seed; an nkey alone is not supported",
  ],
  [/authoriz|authentic/i, "it refused the credentials"],
  [/jetstream/i, "JetStream is not enabled. Start it with nats-server -js"],
  [/'tls'|"tls"/, "TLS was asked for, but the server does not offer it"],
];

function explain(error: unknown, { login }: NatsServer): string {
  const text = error === undefined ? "it closed the connection" : messageOf(error);
  const hint = HINTS.find(([pattern]) => pattern.test(text))?.[1];
  if (hint !== undefined) return hint;
  const safe = [login.pass, login.token].reduce<string>(
    (all, secret) => (secret ? all.replaceAll(secret, "***") : all),
    text,
  );
  return /self.signed|unable to (verify|get)/i.test(safe)
    ? `${safe}. Give its authority with --nats-ca FILE`
    : safe;
}

async function reportOutages(nats: NatsConnection, address: string): Promise<void> {
  for await (const { type } of nats.status()) {
    if (type === "disconnect") note(`lost the connection to ${address}; reconnecting`);
    if (type === "reconnect") note(`reconnected to ${address}`);
  }
}
