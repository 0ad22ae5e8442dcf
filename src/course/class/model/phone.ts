/**
 * A student's end of a class.
 *
 * Invariants
 * - A message is stored before it is sent, and sent again after every reconnection until the presenter acknowledges it.
 * - One message is under way at a time, so messages arrive in order and stay below the relay's rate limit.
 */

import { type Connection, connect } from "./connection.ts";
import {
  type ByActivity,
  CLASS_LIMITS,
  type CloseReason,
  type FromPhone,
  newSecret,
  type OwnState,
  type ToPhone,
} from "./protocol.ts";

type Queued = Extract<FromPhone, { type: "act" }>;

/** Plain JSON: all that a reloaded page needs to be the same student. */
export interface SavedPhone {
  readonly code: string;
  readonly secret: string;
  readonly nickname: string;
  readonly room?: string;
  readonly seq: number;
  readonly outbox: readonly Queued[];
}

export interface PhoneState {
  /** `away`: the relay is there, but the presenter is not. */
  readonly status: "connecting" | "away" | "live" | CloseReason;
  readonly shared: ByActivity;
  /** Null until the presenter has admitted this phone. */
  readonly own: OwnState | null;
  readonly outbox: readonly Queued[];
}

export interface PhoneOptions {
  readonly openSocket: () => WebSocket;
  readonly saved: SavedPhone;
  readonly save: (saved: SavedPhone) => void;
  readonly onChange: (state: PhoneState) => void;
}

const SEND_GAP_MS = 200;

export function newPhone(code: string, nickname: string): SavedPhone {
  return { code, nickname, secret: newSecret(), seq: 0, outbox: [] };
}

export class Phone {
  readonly #options: PhoneOptions;
  readonly #connection: Connection<FromPhone>;
  #saved: SavedPhone;
  #state: PhoneState;
  /** The `seq` of the message that was sent last since the presenter's welcome. */
  #sentSeq = 0;
  #gap: ReturnType<typeof setTimeout> | undefined;

  constructor(options: PhoneOptions) {
    this.#options = options;
    this.#saved = options.saved;
    this.#state = { status: "connecting", shared: {}, own: null, outbox: options.saved.outbox };
    this.#connection = connect<ToPhone, FromPhone>({
      openSocket: options.openSocket,
      onOpen: () => {
        const { code, secret, room } = this.#saved;
        this.#connection.send({ type: "join", code, secret, ...(room !== undefined && { room }) });
      },
      onMessage: (message) => this.#receive(message),
      onClose: (reason) => this.#show({ status: reason ?? "connecting" }),
    });
  }

  /** False if the message is too large or the outbox is full. */
  send(activity: string, message: unknown): boolean {
    const { seq, outbox } = this.#saved;
    const queued: Queued = { type: "act", seq: seq + 1, activity, message };
    const bytes = new TextEncoder().encode(JSON.stringify(queued)).length;
    if (outbox.length >= CLASS_LIMITS.outbox || bytes > CLASS_LIMITS.phoneBytes) return false;
    this.#keep({ seq: queued.seq, outbox: [...outbox, queued] });
    this.#show({});
    return true;
  }

  retryNow(): void {
    this.#connection.retryNow();
  }

  close(): void {
    clearTimeout(this.#gap);
    this.#connection.close();
  }

  #receive(message: ToPhone): void {
    if (message.type === "room") {
      this.#keep({ room: message.room });
      this.#sentSeq = 0;
      if (message.hasPresenter) this.#connection.send({ type: "hello", nickname: this.#saved.nickname });
      this.#show({ status: message.hasPresenter ? "connecting" : "away" });
      return;
    }
    const { shared = this.#state.shared, own = this.#state.own } = message;
    const ack = own?.ack ?? 0;
    const { seq, outbox } = this.#saved;
    if (ack > seq || outbox.some((queued) => queued.seq <= ack))
      this.#keep({ seq: Math.max(seq, ack), outbox: outbox.filter((queued) => queued.seq > ack) });
    this.#show({ status: "live", shared, own });
  }

  #keep(change: Partial<SavedPhone>): void {
    this.#saved = { ...this.#saved, ...change };
    this.#options.save(this.#saved);
  }

  #show(change: Partial<PhoneState>): void {
    this.#state = { ...this.#state, ...change, outbox: this.#saved.outbox };
    this.#sendNext();
    this.#options.onChange(this.#state);
  }

  #sendNext(): void {
    const [next] = this.#saved.outbox;
    if (this.#state.status !== "live" || this.#gap !== undefined) return;
    if (next === undefined || next.seq === this.#sentSeq) return;
    this.#sentSeq = next.seq;
    this.#connection.send(next);
    this.#gap = setTimeout(() => {
      this.#gap = undefined;
      this.#sendNext();
    }, SEND_GAP_MS);
  }
}
