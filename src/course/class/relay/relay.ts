/** The relay's WebSocket endpoint: who may connect, how much they may send, and when a connection counts as dead. It logs nothing. */

import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import { CLASS_LIMITS, CLOSE_CODES, HEARTBEAT_MS, parseFields } from "../model/protocol.ts";
import { RELAY_LIMITS, type RelayLimits } from "./limits.ts";
import { type Membership, type Peer, Rooms } from "./rooms.ts";
import { TokenBucket } from "./token-bucket.ts";

type Role = "presenter" | "phone";

interface Address {
  readonly name: string;
  readonly connects: TokenBucket;
  readonly wrongCodes: TokenBucket;
  connections: number;
}

/** The standard codes for "policy violation" and "try again later". */
const CODES = { ...CLOSE_CODES, invalid: 1008, later: 1013 } as const;
const HEARTBEAT = JSON.stringify({ type: "heartbeat" });

export class Relay {
  readonly #origins: readonly string[];
  readonly #limits: RelayLimits;
  readonly #rooms: Rooms;
  readonly #addresses = new Map<string, Address>();
  /** Each connection, with what it does at a heartbeat. */
  readonly #sockets = new Map<WebSocket, () => void>();
  readonly #servers: Readonly<Record<Role, WebSocketServer>> = {
    presenter: new WebSocketServer({ noServer: true, maxPayload: CLASS_LIMITS.presenterBytes }),
    phone: new WebSocketServer({ noServer: true, maxPayload: CLASS_LIMITS.phoneBytes }),
  };
  readonly #heartbeat: ReturnType<typeof setInterval>;

  /** `origins`: the other sites whose pages may connect. */
  constructor(origins: readonly string[], limits: RelayLimits = RELAY_LIMITS) {
    this.#origins = origins;
    this.#limits = limits;
    this.#rooms = new Rooms(limits);
    this.#heartbeat = setInterval(() => this.#beat(), HEARTBEAT_MS).unref();
  }

  /** Handles an HTTP server's `upgrade` event for `/relay/presenter` and `/relay/phone`. */
  upgrade(request: IncomingMessage, stream: Duplex, head: Buffer): void {
    stream.on("error", () => stream.destroy());
    const role = /^\/relay\/(presenter|phone)$/.exec(request.url ?? "")?.[1] as Role | undefined;
    const address = this.#addressOf(request.socket.remoteAddress ?? "");
    const refusal = role === undefined ? "404 Not Found" : this.#refusalOf(request, address);
    if (role === undefined || refusal !== undefined)
      stream.end(`HTTP/1.1 ${refusal}\r\nConnection: close\r\n\r\n`, () => stream.destroy());
    else
      this.#servers[role].handleUpgrade(request, stream, head, (socket) =>
        this.#accept(socket, role, address),
      );
  }

  close(): void {
    clearInterval(this.#heartbeat);
    for (const socket of this.#sockets.keys()) socket.terminate();
  }

  #addressOf(name: string): Address {
    const address = this.#addresses.get(name) ?? {
      name,
      connects: new TokenBucket(this.#limits.connectsPerAddress),
      wrongCodes: new TokenBucket(this.#limits.wrongCodesPerAddress),
      connections: 0,
    };
    this.#addresses.set(name, address);
    return address;
  }

  #refusalOf({ headers: { origin, host } }: IncomingMessage, address: Address): string | undefined {
    // Browsers always send an origin. Any other program could claim whichever it liked.
    const allowed = [undefined, `http://${host}`, `https://${host}`, ...this.#origins];
    if (!allowed.includes(origin)) return "403 Forbidden";
    if (this.#sockets.size >= this.#limits.connections) return "503 Service Unavailable";
    const isWithinLimits =
      address.connections < this.#limits.connectionsPerAddress && address.connects.take();
    return isWithinLimits ? undefined : "429 Too Many Requests";
  }

  #accept(socket: WebSocket, role: Role, address: Address): void {
    const peer = peerOf(socket, address, this.#limits[`${role}BacklogBytes`]);
    const messages = new TokenBucket(this.#limits[`${role}Messages`]);
    let membership: Membership | undefined;
    let isAlive = true;
    address.connections++;
    this.#sockets.set(socket, () => {
      if (!isAlive) return socket.terminate();
      isAlive = false;
      if (membership === undefined) return;
      socket.ping();
      // A page cannot see pings.
      socket.send(HEARTBEAT);
    });
    const isWithinRate = (): boolean => {
      // Closing, unlike dropping, keeps the order: a client sends what is unacknowledged again.
      if (!messages.take()) socket.terminate();
      return socket.readyState === socket.OPEN;
    };
    socket.on("ping", isWithinRate);
    socket.on("pong", () => {
      if (isWithinRate() && membership !== undefined) isAlive = true;
    });
    socket.on("message", (data) => {
      if (!isWithinRate()) return;
      const message = parseFields(String(data));
      try {
        if (typeof message["type"] !== "string") peer.close("invalid");
        else if (membership !== undefined) membership.receive(message);
        else {
          membership = role === "phone" ? this.#rooms.join(peer, message) : this.#rooms.host(peer, message);
          isAlive = true;
        }
      } catch {
        // JSON can be nested too deeply to be written again.
        peer.close("invalid");
      }
    });
    // The library closes the connection after an error, such as a message that is too large.
    socket.on("error", () => undefined);
    socket.on("close", () => {
      address.connections--;
      this.#sockets.delete(socket);
      membership?.leave();
    });
  }

  #beat(): void {
    for (const beat of this.#sockets.values()) beat();
    this.#rooms.sweep();
    for (const { name, connections, connects, wrongCodes } of this.#addresses.values())
      if (connections === 0 && connects.isFull() && wrongCodes.isFull()) this.#addresses.delete(name);
  }
}

function peerOf(socket: WebSocket, { name, wrongCodes }: Address, backlogBytes: number): Peer {
  return {
    address: name,
    wrongCodes,
    send(message) {
      if (socket.bufferedAmount > backlogBytes) socket.terminate();
      else if (socket.readyState === socket.OPEN) socket.send(JSON.stringify(message));
    },
    close: (reason) => socket.close(CODES[reason]),
  };
}
