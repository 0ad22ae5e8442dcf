/** A relay on loopback, and raw clients for it. Everything is closed when the test ends. */

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { onTestFinished, vi } from "vitest";
import { type ClientOptions, WebSocket } from "ws";
import { newSecret } from "../../model/protocol.ts";
import { RELAY_LIMITS, type RelayLimits } from "../limits.ts";
import { Relay } from "../relay.ts";

export interface Loopback {
  readonly url: string;
  /** Drops every connection and forgets every room. */
  restart(): void;
}

export interface Client {
  readonly socket: WebSocket;
  readonly received: Record<string, unknown>[];
  /** The close code. */
  readonly closed: Promise<number>;
  send(message: unknown): void;
  /** Takes the oldest message of this type, waiting for one if necessary. */
  next(type: string): Promise<Record<string, unknown>>;
}

export const until = <T>(check: () => T): Promise<T> => vi.waitFor(check, { timeout: 60_000, interval: 5 });

export async function startRelay(
  limits: Partial<RelayLimits> = {},
  origins: readonly string[] = [],
): Promise<Loopback> {
  const create = (): Relay => new Relay(origins, { ...RELAY_LIMITS, ...limits });
  let relay = create();
  const server = createServer().on("upgrade", (request, stream, head) =>
    relay.upgrade(request, stream, head),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    relay.close();
    server.close();
  });
  return {
    url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/relay`,
    restart() {
      relay.close();
      relay = create();
    },
  };
}

/** Rejects with the HTTP status if the relay refuses. */
export async function connectTo(url: string, options: ClientOptions = {}): Promise<Client> {
  const socket = new WebSocket(url, options);
  const received: Record<string, unknown>[] = [];
  socket.on("message", (data) => received.push(JSON.parse(String(data))));
  socket.on("error", () => undefined);
  const closed = new Promise<number>((resolve) => socket.on("close", resolve));
  onTestFinished(() => socket.terminate());
  await once(socket, "open");
  const next = (type: string): Promise<Record<string, unknown>> =>
    until(() => {
      const index = received.findIndex((message) => message["type"] === type);
      if (index < 0) throw new Error(`no message of type ${type}`);
      return received.splice(index, 1)[0] ?? {};
    });
  return { socket, received, closed, next, send: (message) => socket.send(JSON.stringify(message)) };
}

export async function host(
  { url }: Loopback,
  secret = newSecret(),
): Promise<Client & { readonly code: string }> {
  const client = await connectTo(`${url}/presenter`);
  client.send({ type: "host", secret });
  return { ...client, code: String((await client.next("hosting"))["code"]) };
}

/** Does not wait for the relay's answer. */
export async function join({ url }: Loopback, fields: object, options: ClientOptions = {}): Promise<Client> {
  const client = await connectTo(`${url}/phone`, options);
  client.send({ type: "join", secret: newSecret(), ...fields });
  return client;
}

/** The name under which the presenter hears from this phone. */
export async function idOf(phone: Client, presenter: Client): Promise<unknown> {
  phone.send({ type: "hello" });
  return (await presenter.next("message"))["student"];
}
