// @module-tag slow
/** The presenter's and the phones' own code, through the real relay. */

import { describe, expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import { announceEnd } from "../model/announce-end.ts";
import { newPhone, Phone, type PhoneState, type SavedPhone } from "../model/phone.ts";
import { Presenter, type SavedClass } from "../model/presenter.ts";
import { CLASS_LIMITS } from "../model/protocol.ts";
import type { ActivityRules } from "../model/rules.ts";
import { join, type Loopback, startRelay, until } from "./testkit/loopback.ts";

/** Unlike a vote, a log shows every duplicate and every change of order. */
const LOG: ActivityRules<readonly string[], string, true, number> = {
  id: "log",
  initial: [],
  parse: (raw) => (typeof raw === "string" ? raw : undefined),
  receive: (log, student, message) => [...log, `${student}${message}`],
  shared: () => true,
  own: (log, student) => log.filter((entry) => entry.startsWith(String(student))).length,
};

const opener = (url: string) => () => new WebSocket(url) as unknown as globalThis.WebSocket;

async function present(relay: Loopback, saved?: SavedClass) {
  const tab = { saved, log: () => presenter.stateOf("log") };
  const presenter: Presenter = new Presenter({
    openSocket: opener(`${relay.url}/presenter`),
    activities: [LOG as ActivityRules],
    saved,
    save: (next) => {
      tab.saved = structuredClone(next);
    },
    onChange: () => undefined,
  });
  onTestFinished(() => presenter.close());
  await until(() => expect(presenter.view().status).toBe("live"));
  return Object.assign(tab, { presenter, code: presenter.view().code ?? "" });
}

function attend(relay: Loopback, saved: SavedPhone) {
  const tab = { saved, state: undefined as PhoneState | undefined };
  const phone = new Phone({
    openSocket: opener(`${relay.url}/phone`),
    saved,
    save: (next) => {
      tab.saved = next;
    },
    onChange: (state) => {
      tab.state = state;
    },
  });
  onTestFinished(() => phone.close());
  const reaches = (status: PhoneState["status"]) => until(() => expect(tab.state?.status).toBe(status));
  return Object.assign(tab, {
    phone,
    reaches,
    drained: () => until(() => expect(tab.saved.outbox).toEqual([])),
  });
}

describe("a student's messages", () => {
  it("count once when the phone reloads without having seen the acknowledgement", async () => {
    const relay = await startRelay();
    const { code, log } = await present(relay);
    const first = attend(relay, newPhone(code, ""));
    await first.reaches("live");
    first.phone.send("log", "a");
    const unacknowledged = first.saved;
    await first.drained();
    first.phone.close();
    const second = attend(relay, unacknowledged);
    second.phone.send("log", "b");
    await second.drained();
    expect(log()).toEqual(["1a", "1b"]);
  });

  it("survive a presenter who reloads before storing them, and a restart of the relay", async () => {
    const relay = await startRelay();
    const before = await present(relay);
    const ana = attend(relay, newPhone(before.code, "Ana"));
    ana.phone.send("log", "a");
    await ana.drained();
    ana.phone.send("log", "b");
    before.presenter.close();
    await ana.reaches("away");
    ana.phone.send("log", "c");
    const after = await present(relay, before.saved);
    await until(() => expect(after.log()).toContain("1b"));
    relay.restart();
    ana.phone.send("log", "d");
    await ana.drained();
    expect(after.saved?.states["log"]).toEqual(["1a", "1b", "1c", "1d"]);
    expect(after.presenter.students()).toEqual([{ number: 1, nickname: "Ana", isOnline: true }]);
  });

  it("have no effect when repeated, malformed, or sent without being admitted", async () => {
    const relay = await startRelay();
    const { code, log } = await present(relay);
    const phone = await join(relay, { code });
    const act = (seq: unknown, message: unknown, activity = "log") =>
      phone.send({ type: "act", seq, activity, message });
    act(1, "early");
    phone.send({ type: "hello", nickname: { length: 1 } });
    act(1, "a");
    act(1, "again");
    act("2", "text");
    act(2, null);
    act(3, "other", "__proto__");
    act(4, "z");
    await until(() => expect(log()).toContain("1z"));
    expect(log()).toEqual(["1a", "1z"]);
  });

  it("are refused on the phone when too large or too many", async () => {
    const { phone } = attend(await startRelay(), newPhone("000000", ""));
    expect(phone.send("log", "é".repeat(CLASS_LIMITS.phoneBytes / 2))).toBe(false);
    const accepted = Array.from({ length: 30 }, () => phone.send("log", "a")).filter(Boolean);
    expect(accepted).toHaveLength(CLASS_LIMITS.outbox);
  });
});

describe("a class", () => {
  it("that ends while the relay is down ends on every phone, also on one that returns later", async () => {
    const relay = await startRelay();
    const { code, presenter } = await present(relay);
    const [ana, ben] = [attend(relay, newPhone(code, "")), attend(relay, newPhone(code, ""))];
    await Promise.all([ana.reaches("live"), ben.reaches("live")]);
    ben.phone.close();
    relay.restart();
    // The relay refuses any other path, which to the presenter is the same as being down.
    const openSocket = vi.fn(opener(`${relay.url}/presenter`)).mockImplementationOnce(opener(relay.url));
    const [onDelayed, onDone] = [vi.fn(), vi.fn()];
    announceEnd({ openSocket, secret: presenter.end(), onDelayed, onDone });
    await until(() => expect(onDone).toHaveBeenCalledOnce());
    expect(onDelayed).toHaveBeenCalledOnce();
    await ana.reaches("ended");
    await attend(relay, ben.saved).reaches("ended");
  });

  it("keeps its lock and its removals across a reload, and lets members return", async () => {
    const relay = await startRelay();
    const before = await present(relay);
    const ana = attend(relay, newPhone(before.code, "Ana"));
    await ana.reaches("live");
    const ben = attend(relay, newPhone(before.code, "Ben"));
    await ben.reaches("live");
    before.presenter.remove(2);
    before.presenter.setLocked(true);
    await ben.reaches("removed");
    before.presenter.close();
    await ana.reaches("away");
    await present(relay, before.saved);
    await ana.reaches("live");
    await attend(relay, ben.saved).reaches("removed");
    await attend(relay, newPhone(before.code, "")).reaches("locked");
  });

  it("works out a phone's state for the sender of a message only, and for all after the presenter's change", async () => {
    const relay = await startRelay();
    const { code, presenter } = await present(relay);
    const ana = attend(relay, newPhone(code, ""));
    await ana.reaches("live");
    const ben = attend(relay, newPhone(code, ""));
    await ben.reaches("live");
    const own = vi.spyOn(LOG, "own");
    onTestFinished(() => own.mockRestore());
    ben.phone.send("log", "a");
    await ben.drained();
    expect(own.mock.calls.map(([, student]) => student)).toEqual([2]);
    presenter.update("log", () => ["1x", "1y"]);
    await until(() => expect([ana, ben].map(({ state }) => state?.own?.activities["log"])).toEqual([2, 0]));
  });

  it("takes its full size from one address, and no more", async () => {
    const relay = await startRelay();
    const { code, log } = await present(relay);
    const phones = Array.from({ length: CLASS_LIMITS.students }, () => attend(relay, newPhone(code, "")));
    for (const { phone } of phones) phone.send("log", "a");
    for (const phone of phones) await phone.drained();
    expect(new Set(log() as string[]).size).toBe(CLASS_LIMITS.students);
    await attend(relay, newPhone(code, "")).reaches("full");
  });
});
