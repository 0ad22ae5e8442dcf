/**
 * Routes messages between each presenter and the phones in the same room. It knows live connections, and which rooms have ended.
 *
 * Invariant: rooms and students are named by hashes of secrets, so both come back under the same names after a restart, and
 * nobody can take a name without its secret.
 */

import { createHash } from "node:crypto";
import {
  CLASS_LIMITS,
  type CloseReason,
  CODE_ALPHABET,
  CODE_LENGTH,
  fieldsOf,
  type ToPhone,
  type ToPresenter,
} from "../model/protocol.ts";
import type { RelayLimits } from "./limits.ts";
import type { TokenBucket } from "./token-bucket.ts";

type Fields = Readonly<Record<string, unknown>>;

export interface Peer {
  readonly address: string;
  readonly wrongCodes: TokenBucket;
  send(message: ToPhone | ToPresenter): void;
  /** After `invalid` and `later` a client tries again. */
  close(reason: CloseReason | "invalid" | "later"): void;
}

/** What a connection does once its first message has placed it in a room. */
export interface Membership {
  receive(message: Fields): void;
  leave(): void;
}

interface Room {
  readonly id: string;
  readonly code: string;
  /** Of the presenter who opened it. */
  readonly address: string;
  readonly phones: Map<string, Peer>;
  presenter: Peer | undefined;
  sweepsAlone: number;
}

/** Heartbeats for which a room outlives its presenter's connection. Its phones keep trying after that. */
const SWEEPS_ALONE_MAX = 6;
const ENDED_ROOMS_MAX = 1_000;

const isSecret = (value: unknown): value is string =>
  typeof value === "string" && /^[0-9a-f]{32}$/.test(value);
const hashOf = (text: string): Buffer => createHash("sha256").update(text).digest();

export class Rooms {
  readonly #limits: RelayLimits;
  readonly #rooms = new Map<string, Room>();
  /** Their ids, oldest first, for the phones that were not connected at the end. */
  readonly #ended = new Set<string>();

  constructor(limits: RelayLimits) {
    this.#limits = limits;
  }

  /** Undefined if the peer was refused. */
  host(peer: Peer, { type, secret }: Fields): Membership | undefined {
    if (type !== "host" || !isSecret(secret)) return refuse(peer, "invalid");
    const room = this.#roomFor(hashOf(`room ${secret}`), peer.address);
    if (room === undefined) return refuse(peer, "full");
    room.presenter?.close("replaced");
    peer.send({ type: "hosting", code: room.code });
    setPresenter(room, peer);
    return {
      receive: (message) => {
        if (room.presenter !== peer) return;
        if (message["type"] === "end") this.#close(room, "ended");
        else if (!publish(room, message)) peer.close("invalid");
      },
      leave() {
        if (room.presenter === peer) setPresenter(room, undefined);
      },
    };
  }

  /** Undefined if the peer was refused. */
  join(peer: Peer, message: Fields): Membership | undefined {
    const { type, secret } = message;
    if (type !== "join" || !isSecret(secret)) return refuse(peer, "invalid");
    const room = this.#find(peer, message);
    if (typeof room === "string") return refuse(peer, room);
    const student = hashOf(`student ${room.id} ${secret}`).toString("base64url", 0, 15);
    const earlier = room.phones.get(student);
    if (earlier === undefined && room.phones.size >= this.#limits.phonesPerRoom) return refuse(peer, "full");
    earlier?.close("replaced");
    room.phones.set(student, peer);
    peer.send({ type: "room", room: room.id, hasPresenter: room.presenter !== undefined });
    const isCurrent = (): boolean => room.phones.get(student) === peer;
    return {
      receive(body) {
        if (isCurrent()) room.presenter?.send({ type: "message", student, body });
      },
      leave() {
        if (!isCurrent()) return;
        room.phones.delete(student);
        room.presenter?.send({ type: "left", student });
      },
    };
  }

  /** Called at every heartbeat. */
  sweep(): void {
    for (const room of this.#rooms.values())
      if (room.presenter === undefined && ++room.sweepsAlone > SWEEPS_ALONE_MAX) this.#close(room, "later");
  }

  #roomFor(hash: Buffer, address: string): Room | undefined {
    const id = hash.toString("base64url");
    const known = this.#rooms.get(id);
    if (known !== undefined) return known;
    const { rooms, roomsPerAddress } = this.#limits;
    const all = [...this.#rooms.values()];
    if (all.length >= rooms || all.filter((room) => room.address === address).length >= roomsPerAddress)
      return undefined;
    const code = [...hash.subarray(0, CODE_LENGTH)].map((byte) => CODE_ALPHABET[byte % 32]).join("");
    const room: Room = { id, code, address, phones: new Map(), presenter: undefined, sweepsAlone: 0 };
    this.#rooms.set(id, room);
    this.#ended.delete(id);
    return room;
  }

  /** Of two rooms with one code, the older keeps it. */
  #find({ wrongCodes }: Peer, { room, code }: Fields): Room | "unknown" | "ended" | "later" {
    if (typeof room === "string") return this.#rooms.get(room) ?? (this.#ended.has(room) ? "ended" : "later");
    if (wrongCodes.isEmpty()) return "later";
    const found = [...this.#rooms.values()].find((one) => one.code === code);
    if (found === undefined) wrongCodes.take();
    return found ?? "unknown";
  }

  #close(room: Room, reason: "ended" | "later"): void {
    this.#rooms.delete(room.id);
    if (reason === "ended") this.#ended.add(room.id);
    const [oldest = ""] = this.#ended;
    if (this.#ended.size > ENDED_ROOMS_MAX) this.#ended.delete(oldest);
    for (const peer of [...room.phones.values(), room.presenter]) peer?.close(reason);
    room.phones.clear();
    room.presenter = undefined;
  }
}

function refuse(peer: Peer, reason: Parameters<Peer["close"]>[0]): undefined {
  peer.close(reason);
  return undefined;
}

function setPresenter(room: Room, presenter: Peer | undefined): void {
  room.presenter = presenter;
  room.sweepsAlone = 0;
  for (const phone of room.phones.values())
    phone.send({ type: "room", room: room.id, hasPresenter: presenter !== undefined });
}

/** False if the message is malformed, or has too much for one phone. */
function publish(room: Room, { type, shared = {}, deliveries }: Fields): boolean {
  if (type !== "publish" || !Array.isArray(deliveries) || deliveries.length > CLASS_LIMITS.students)
    return false;
  const sharedBytes = Buffer.byteLength(JSON.stringify(shared));
  for (const delivery of deliveries) {
    const { student, withShared, own, dismissal } = fieldsOf(delivery);
    const phone = room.phones.get(student as string);
    if (sharedBytes + Buffer.byteLength(JSON.stringify(own ?? null)) > CLASS_LIMITS.updateBytes) return false;
    if (dismissal === "locked" || dismissal === "removed" || dismissal === "full") phone?.close(dismissal);
    else phone?.send({ type: "update", shared: withShared === true ? shared : undefined, own } as ToPhone);
  }
  return true;
}
