/**
 * What presenter, relay and phones say to each other, as JSON over WebSockets.
 *
 * Invariants
 * - Nobody states an identity. A client sends a secret, and the relay derives the room or the student from its hash.
 * - Phones hear only from the presenter of their room, and only what is addressed to them.
 */

export const CLASS_LIMITS = {
  /**
   * Students in a class.
   *
   * @limit Live class
   */
  students: 500,
  /**
   * Characters of a nickname. A longer one is cut.
   *
   * @limit Live class
   */
  nicknameLength: 24,
  /**
   * Bytes of one message of a phone, with its envelope.
   *
   * @limit Live class
   */
  phoneBytes: 4_096,
  /**
   * Bytes of one message of a presenter.
   *
   * @limit Live class
   */
  presenterBytes: 1_000_000,
  /**
   * Bytes that one phone is sent at once.
   *
   * @limit Live class
   */
  updateBytes: 64_000,
  /**
   * Messages that a phone keeps until they are acknowledged. It refuses more, and says so.
   *
   * @limit Live class
   */
  outbox: 20,
} as const;

/**
 * Time within which the relay sends something, so that both ends notice a dead connection.
 *
 * @limit Live class
 */
export const HEARTBEAT_MS = 10_000;

/** WebSocket close codes after which a client does not reconnect by itself. */
export const CLOSE_CODES = {
  unknown: 4001,
  locked: 4002,
  removed: 4003,
  full: 4004,
  ended: 4005,
  replaced: 4006,
} as const;

export type CloseReason = keyof typeof CLOSE_CODES;
export type Dismissal = Extract<CloseReason, "locked" | "removed" | "full">;

export function closeReasonOf(code: number): CloseReason | undefined {
  return (Object.keys(CLOSE_CODES) as CloseReason[]).find((reason) => CLOSE_CODES[reason] === code);
}

/** By the id of an activity. */
export type ByActivity = Readonly<Record<string, unknown>>;

export interface OwnState {
  readonly number: number;
  readonly nickname: string;
  /** The `seq` of the student's last message that the presenter has stored. */
  readonly ack: number;
  readonly activities: ByActivity;
}

/** For one phone: what has changed, or why it has to leave. */
export type Delivery =
  | { readonly student: string; readonly withShared: boolean; readonly own?: OwnState }
  | { readonly student: string; readonly dismissal: Dismissal };

export type FromPresenter =
  | { readonly type: "host"; readonly secret: string }
  | { readonly type: "publish"; readonly shared: ByActivity; readonly deliveries: readonly Delivery[] }
  | { readonly type: "end" };

export type ToPresenter =
  | { readonly type: "hosting"; readonly code: string }
  /** `body` is whatever the phone sent. */
  | { readonly type: "message"; readonly student: string; readonly body: unknown }
  | { readonly type: "left"; readonly student: string };

export type FromPhone =
  /** A phone that has been in the room names it in full, because a code is too short to prove who presents. */
  | { readonly type: "join"; readonly code: string; readonly secret: string; readonly room?: string }
  | { readonly type: "hello"; readonly nickname: string }
  | { readonly type: "act"; readonly seq: number; readonly activity: string; readonly message: unknown };

export type ToPhone =
  /** Sent on joining, and whenever the presenter comes or goes. */
  | { readonly type: "room"; readonly room: string; readonly hasPresenter: boolean }
  | { readonly type: "update"; readonly shared?: ByActivity; readonly own?: OwnState };

/** Crockford's base 32, which has no letters that look like digits. */
export const CODE_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
export const CODE_LENGTH = 6;

/** A code as a person typed it; undefined if it cannot be one. */
export function readCode(typed: string): string | undefined {
  const code = typed.toUpperCase().replace(/[\s-]/g, "").replace(/O/g, "0").replace(/[IL]/g, "1");
  const isCode = code.length === CODE_LENGTH && [...code].every((letter) => CODE_ALPHABET.includes(letter));
  return isCode ? code : undefined;
}

export function spacedCode(code: string): string {
  return `${code.slice(0, 3)} ${code.slice(3)}`;
}

/** 128 random bits. `getRandomValues` also exists on plain http, where `randomUUID` does not. */
export function newSecret(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
}

/** The fields of a JSON object; none if the text is anything else. */
export function parseFields(text: string | null): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(text ?? ""));
  } catch {
    return {};
  }
}
