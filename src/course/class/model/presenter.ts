/**
 * The presenter's end of a class. It holds all of the class's state; the relay holds none.
 *
 * Invariants
 * - A message is acknowledged only after its effect is stored, and a `seq` that was seen before has no effect.
 * - Changes are stored, sent and announced in batches, and a message causes work for its sender's phone only.
 */

import { type Connection, connect } from "./connection.ts";
import {
  type ByActivity,
  CLASS_LIMITS,
  type Delivery,
  type Dismissal,
  type FromPresenter,
  fieldsOf,
  newSecret,
  type OwnState,
  type ToPresenter,
} from "./protocol.ts";
import type { ActivityRules } from "./rules.ts";

interface Member {
  readonly id: string;
  readonly number: number;
  nickname: string;
  ack: number;
  isRemoved: boolean;
}

/** Plain JSON: all that a reloaded page needs to go on. */
export interface SavedClass {
  readonly secret: string;
  code: string | null;
  isLocked: boolean;
  readonly members: Member[];
  readonly states: Record<string, unknown>;
}

export interface Student {
  readonly number: number;
  /** For the presenter's screen only, never for an input. May be empty. */
  readonly nickname: string;
  readonly isOnline: boolean;
}

export interface ClassView {
  /** `replaced`: another tab has taken the class over. `full`: the relay takes no more classes. */
  readonly status: "connecting" | "live" | "replaced" | "full";
  readonly code: string | null;
  readonly isLocked: boolean;
  readonly students: readonly Student[];
  readonly states: ByActivity;
}

export interface PresenterOptions {
  readonly openSocket: () => WebSocket;
  readonly activities: readonly ActivityRules[];
  readonly saved: SavedClass | undefined;
  readonly save: (saved: SavedClass) => void;
  readonly onChange: (view: ClassView) => void;
}

const BATCH_MS = 40;
/** Keeps one message to the relay well below its limit. */
const DELIVERIES_PER_MESSAGE = 100;

/** Controls, direction marks, lone surrogates and blank letters. The two joiners stay: Persian and emoji need them. */
const INVISIBLE = /(?![\u200C\u200D])[\p{Cc}\p{Cf}\p{Cs}\p{Co}\u115F\u1160\u2800\u3164\uFFA0]/gu;
/** More combining marks than any script needs would pile up over the neighbouring rows. */
const PILED_MARKS = /(\p{M}{3})[\p{M}\u200C\u200D]+/gu;

/** Reduces what a phone sent as a nickname to one short line that cannot disturb the text around it. */
export function cleanNickname(raw: unknown): string {
  if (typeof raw !== "string") return "";
  const line = raw.replace(/\s/g, " ").replace(INVISIBLE, "").replace(/ +/g, " ").trim();
  const letters = [...line.normalize("NFC").replace(PILED_MARKS, "$1")];
  const nickname = letters.slice(0, CLASS_LIMITS.nicknameLength).join("").trim();
  return /[\p{L}\p{N}\p{P}\p{S}]/u.test(nickname) ? nickname : "";
}

export class Presenter {
  readonly #options: PresenterOptions;
  readonly #class: SavedClass;
  readonly #members: Map<string, Member>;
  /** For each phone that is online, the JSON that it was sent last. */
  readonly #online = new Map<string, { shared?: string; own?: string }>();
  /** The phones whose own state may have changed in this batch. */
  #stale: Set<string> | "all" = new Set();
  #sharedText = "";
  readonly #dismissals = new Map<string, Dismissal>();
  readonly #connection: Connection<FromPresenter>;
  #status: ClassView["status"] = "connecting";
  #students: readonly Student[] | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;

  constructor(options: PresenterOptions) {
    this.#options = options;
    this.#class = options.saved ?? {
      secret: newSecret(),
      code: null,
      isLocked: false,
      members: [],
      states: {},
    };
    for (const { id, initial } of options.activities) this.#class.states[id] ??= initial;
    this.#members = new Map(this.#class.members.map((member) => [member.id, member]));
    this.#connection = connect<ToPresenter, FromPresenter>({
      openSocket: options.openSocket,
      onOpen: () => this.#connection.send({ type: "host", secret: this.#class.secret }),
      onMessage: (message) => this.#receive(message),
      onClose: (reason) => {
        this.#status = reason === undefined ? "connecting" : reason === "full" ? "full" : "replaced";
        this.#online.clear();
        this.#rosterChanged();
      },
    });
  }

  view(): ClassView {
    const { code, isLocked, states } = this.#class;
    return { status: this.#status, code, isLocked, students: this.students(), states: { ...states } };
  }

  /** The same array until the roster changes. */
  students(): readonly Student[] {
    this.#students ??= this.#class.members
      .filter(({ isRemoved }) => !isRemoved)
      .map(({ id, number, nickname }) => ({ number, nickname, isOnline: this.#online.has(id) }));
    return this.#students;
  }

  stateOf(activity: string): unknown {
    return this.#class.states[activity];
  }

  update(activity: string, change: (state: unknown) => unknown): void {
    const state = change(this.stateOf(activity));
    if (state === this.stateOf(activity)) return;
    this.#class.states[activity] = state;
    this.#stale = "all";
    this.#changed();
  }

  /** A locked class still admits those who have been in it. */
  setLocked(isLocked: boolean): void {
    this.#class.isLocked = isLocked;
    this.#changed();
  }

  remove(student: number): void {
    const member = this.#class.members[student - 1];
    if (member === undefined || member.isRemoved) return;
    member.isRemoved = true;
    member.nickname = "";
    for (const rules of this.#options.activities)
      this.update(rules.id, (state) => rules.remove?.(state, student) ?? state);
    this.#dismiss(member.id, "removed");
  }

  /** Tells the phones that the class is over, if the relay is in reach. Returns the secret for `announceEnd`, which makes sure. */
  end(): string {
    this.#connection.send({ type: "end" });
    this.close();
    return this.#class.secret;
  }

  /** Leaves the class open: phones wait for the presenter to return. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#connection.close();
  }

  /** Stores, sends and announces what has changed, without waiting for the end of the batch. */
  flush(): void {
    if (this.#isClosed) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#options.save(this.#class);
    if (this.#status === "live") this.#publish();
    this.#options.onChange(this.view());
  }

  #receive(message: ToPresenter): void {
    if (message.type === "hosting") {
      this.#class.code = message.code;
      this.#status = "live";
      this.#changed();
    } else if (message.type === "left") {
      if (this.#online.delete(message.student)) this.#rosterChanged();
    } else {
      const body = fieldsOf(message.body);
      if (body["type"] === "hello") this.#admit(message.student, cleanNickname(body["nickname"]));
      else this.#act(message.student, body);
    }
  }

  #admit(id: string, nickname: string): void {
    const known = this.#members.get(id);
    const refusal = this.#refusalOf(known);
    if (refusal !== undefined) {
      this.#dismiss(id, refusal);
      return;
    }
    if (known === undefined) {
      const member = { id, number: this.#members.size + 1, nickname, ack: 0, isRemoved: false };
      this.#class.members.push(member);
      this.#members.set(id, member);
    }
    this.#online.set(id, {});
    this.#markStale(id);
    this.#rosterChanged();
  }

  #refusalOf(known: Member | undefined): Dismissal | undefined {
    if (known !== undefined) return known.isRemoved ? "removed" : undefined;
    if (this.#class.isLocked) return "locked";
    return this.students().length >= CLASS_LIMITS.students ? "full" : undefined;
  }

  #dismiss(id: string, dismissal: Dismissal): void {
    this.#online.delete(id);
    this.#dismissals.set(id, dismissal);
    this.#rosterChanged();
  }

  #act(id: string, { seq, activity, message }: Readonly<Record<string, unknown>>): void {
    const member = this.#members.get(id);
    if (member === undefined || !this.#online.has(id)) return;
    if (!Number.isSafeInteger(seq) || (seq as number) <= member.ack) return;
    member.ack = seq as number;
    this.#markStale(id);
    const rules = this.#options.activities.find((one) => one.id === activity);
    const parsed = rules?.parse(message);
    if (rules !== undefined && parsed !== undefined)
      this.#class.states[rules.id] = rules.receive(this.stateOf(rules.id), member.number, parsed);
  }

  #markStale(id: string): void {
    if (this.#stale !== "all") this.#stale.add(id);
    this.#changed();
  }

  #rosterChanged(): void {
    this.#students = undefined;
    this.#changed();
  }

  #changed(): void {
    this.#timer ??= setTimeout(() => this.flush(), BATCH_MS);
  }

  #publish(): void {
    const all = this.#options.activities.map((rules) => ({
      rules,
      value: rules.shared(this.stateOf(rules.id)),
    }));
    const open = all.filter(({ value }) => value !== null);
    const shared = Object.fromEntries(open.map(({ rules, value }) => [rules.id, value]));
    const sharedText = JSON.stringify(shared);
    const deliveries: Delivery[] = [...this.#dismissals].map(([student, dismissal]) => ({
      student,
      dismissal,
    }));
    this.#dismissals.clear();
    const stale =
      this.#stale === "all" || sharedText !== this.#sharedText ? this.#online.keys() : this.#stale;
    this.#stale = new Set();
    this.#sharedText = sharedText;
    for (const student of stale) {
      const sent = this.#online.get(student);
      if (sent === undefined) continue;
      const { number, nickname, ack } = this.#members.get(student) as Member;
      const activities = open.map(({ rules }) => [rules.id, rules.own(this.stateOf(rules.id), number)]);
      const own: OwnState = { number, nickname, ack, activities: Object.fromEntries(activities) };
      const ownText = JSON.stringify(own);
      const withShared = sent.shared !== sharedText;
      if (sent.own !== ownText) deliveries.push({ student, withShared, own });
      else if (withShared) deliveries.push({ student, withShared });
      sent.shared = sharedText;
      sent.own = ownText;
    }
    while (deliveries.length > 0)
      this.#connection.send({
        type: "publish",
        shared,
        deliveries: deliveries.splice(0, DELIVERIES_PER_MESSAGE),
      });
  }
}
