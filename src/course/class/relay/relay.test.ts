// @module-tag slow

import { describe, expect, it, vi } from "vitest";
import { CLASS_LIMITS, CLOSE_CODES, newSecret } from "../model/protocol.ts";
import { connectTo, host, idOf, join, startRelay } from "./testkit/loopback.ts";

const INVALID = 1008;
const TOO_LARGE = 1009;
const LATER = 1013;
const DROPPED = 1006;

describe("the relay's routing", () => {
  it("delivers to the addressed phone only, and never into another room", async () => {
    const relay = await startRelay();
    const [presenter, other] = [await host(relay), await host(relay)];
    const [ana, ben] = [
      await join(relay, { code: presenter.code }),
      await join(relay, { code: presenter.code }),
    ];
    const [anaId, benId] = [await idOf(ana, presenter), await idOf(ben, presenter)];
    const probe = await join(relay, { code: other.code });
    const deliveries = [anaId, await idOf(probe, other)].map((student) => ({
      student,
      own: "from elsewhere",
    }));
    other.send({ type: "publish", deliveries });
    await probe.next("update");
    presenter.send({
      type: "publish",
      shared: "all",
      deliveries: [
        { student: anaId, withShared: true, own: "Ana's" },
        { student: benId, withShared: false, own: "Ben's" },
      ],
    });
    expect(await ana.next("update")).toEqual({ type: "update", shared: "all", own: "Ana's" });
    expect(await ben.next("update")).toEqual({ type: "update", own: "Ben's" });
  });

  it("treats a phone's commands and claims as its own messages", async () => {
    const relay = await startRelay();
    const presenter = await host(relay);
    const ana = await join(relay, { code: presenter.code });
    const anaId = await idOf(ana, presenter);
    const ben = await join(relay, { code: presenter.code, student: anaId });
    const benId = await idOf(ben, presenter);
    expect(benId).not.toBe(anaId);
    const dismissal = { type: "publish", deliveries: [{ student: anaId, dismissal: "removed" }] };
    for (const body of [{ type: "end" }, dismissal, { type: "act", student: anaId }]) {
      ben.send(body);
      expect(await presenter.next("message")).toEqual({ type: "message", student: benId, body });
    }
    expect(await idOf(ana, presenter)).toBe(anaId);
  });

  it("gives a room and a student back to their secrets after a restart, and to nothing else", async () => {
    const relay = await startRelay();
    const [roomSecret, secret] = [newSecret(), newSecret()];
    const before = await host(relay, roomSecret);
    const { code } = before;
    const phone = await join(relay, { code, secret });
    const { room } = await phone.next("room");
    const id = await idOf(phone, before);
    relay.restart();
    const impostor = await connectTo(`${relay.url}/presenter`);
    impostor.send({ type: "host", secret, code, room });
    const { code: otherCode } = await impostor.next("hosting");
    expect(otherCode).not.toBe(code);
    // Even a room with the phone's code does not get a phone that knows its room.
    expect(await (await join(relay, { code: otherCode, room, secret })).closed).toBe(LATER);
    const after = await host(relay, roomSecret);
    expect(after.code).toBe(code);
    expect(await idOf(await join(relay, { code, room, secret }), after)).toBe(id);
  });

  it("lets a second tab replace the first, without reporting that the student left", async () => {
    const relay = await startRelay();
    const [roomSecret, secret] = [newSecret(), newSecret()];
    const old = await host(relay, roomSecret);
    const presenter = await host(relay, roomSecret);
    expect(await old.closed).toBe(CLOSE_CODES.replaced);
    const first = await join(relay, { code: presenter.code, secret });
    await first.next("room");
    const second = await join(relay, { code: presenter.code, secret });
    expect(await first.closed).toBe(CLOSE_CODES.replaced);
    await idOf(second, presenter);
    expect(presenter.received).toEqual([]);
  });

  it("forgets a room that has ended", async () => {
    const relay = await startRelay();
    const presenter = await host(relay);
    const phone = await join(relay, { code: presenter.code });
    await phone.next("room");
    presenter.send({ type: "end" });
    expect(await phone.closed).toBe(CLOSE_CODES.ended);
    expect(await (await join(relay, { code: presenter.code })).closed).toBe(CLOSE_CODES.unknown);
  });
});

describe("the relay's limits", () => {
  it("admits its own origin and those it was given", async () => {
    const { url } = await startRelay({}, ["https://school.example"]);
    for (const origin of [`http://${new URL(url).host}`, "https://school.example"])
      await connectTo(`${url}/phone`, { origin });
    for (const origin of ["https://other.example", "http://school.example", "null"])
      await expect(connectTo(`${url}/phone`, { origin })).rejects.toThrow("403");
    await expect(connectTo(`${url}/other`)).rejects.toThrow("404");
  });

  it.each(["", "{", "null", "[]", '{"type":"host","secret":"short"}', '{"type":"join","secret":7}'])(
    "closes a connection that opens with %j",
    async (text) => {
      const { url } = await startRelay();
      for (const role of ["phone", "presenter"]) {
        const client = await connectTo(`${url}/${role}`);
        client.socket.send(text);
        expect(await client.closed).toBe(INVALID);
      }
    },
  );

  it("closes a connection for a message that is too large or too deep", async () => {
    const relay = await startRelay();
    const presenter = await host(relay);
    const phone = await join(relay, { code: presenter.code });
    phone.send({ type: "hello", nickname: "x".repeat(CLASS_LIMITS.phoneBytes) });
    expect(await phone.closed).toBe(TOO_LARGE);
    const tooLong = JSON.stringify("x".repeat(CLASS_LIMITS.updateBytes));
    for (const shared of [tooLong, "[".repeat(100_000) + "]".repeat(100_000)]) {
      const other = await host(relay);
      other.socket.send(`{"type":"publish","deliveries":[{}],"shared":${shared}}`);
      expect(await other.closed).toBe(INVALID);
    }
    expect(presenter.received.filter(({ type }) => type === "message")).toEqual([]);
  });

  it("drops a phone that floods, and keeps its neighbour", async () => {
    const relay = await startRelay({ phoneMessages: { burst: 5, perSecond: 0 } });
    const presenter = await host(relay);
    const [loud, quiet] = [
      await join(relay, { code: presenter.code }),
      await join(relay, { code: presenter.code }),
    ];
    for (let i = 0; i < 100; i++) loud.send({ type: "hello" });
    await presenter.next("left");
    expect(presenter.received.splice(0)).toHaveLength(4);
    expect(await idOf(quiet, presenter)).toBeTypeOf("string");
  });

  it.each([
    [{ connections: 1 }, "503"],
    [{ connectionsPerAddress: 1 }, "429"],
    [{ connectsPerAddress: { burst: 1, perSecond: 0 } }, "429"],
  ])("refuses a connection beyond %j", async (limits, status) => {
    const { url } = await startRelay(limits);
    await connectTo(`${url}/phone`);
    await expect(connectTo(`${url}/phone`)).rejects.toThrow(status);
  });

  it.each([{ rooms: 1 }, { roomsPerAddress: 1 }])("refuses a room beyond %j", async (limits) => {
    const relay = await startRelay(limits);
    await host(relay);
    const second = await connectTo(`${relay.url}/presenter`);
    second.send({ type: "host", secret: newSecret() });
    expect(await second.closed).toBe(CLOSE_CODES.full);
  });

  it("limits the phones of a room, and the guessing of codes, but lets a member return", async () => {
    const relay = await startRelay({ phonesPerRoom: 1, wrongCodesPerAddress: { burst: 1, perSecond: 0 } });
    const { code } = await host(relay);
    const secret = newSecret();
    const { room } = await (await join(relay, { code, secret })).next("room");
    expect(await (await join(relay, { code })).closed).toBe(CLOSE_CODES.full);
    expect(await (await join(relay, { code: "WRONG!" })).closed).toBe(CLOSE_CODES.unknown);
    expect(await (await join(relay, { code })).closed).toBe(LATER);
    expect(await (await join(relay, { code, room, secret })).next("room")).toMatchObject({ room });
  });

  it("drops a phone that does not read, instead of buffering for it", async () => {
    const relay = await startRelay();
    const presenter = await host(relay);
    const phone = await join(relay, { code: presenter.code });
    const student = await idOf(phone, presenter);
    phone.socket.pause();
    const deliveries = Array.from({ length: 500 }, () => ({ student, withShared: true }));
    presenter.send({ type: "publish", shared: "x".repeat(60_000), deliveries });
    expect(await presenter.next("left")).toMatchObject({ student });
    phone.socket.resume();
    await phone.closed;
    expect(phone.received.length).toBeLessThan(500);
  });

  it("drops connections that stay silent, and later the room of a presenter who is gone", async () => {
    const timers = vi.spyOn(globalThis, "setInterval");
    const relay = await startRelay();
    const beat = timers.mock.calls[0]?.[0] as () => void;
    timers.mockRestore();
    const presenter = await host(relay);
    const alive = await join(relay, { code: presenter.code });
    const dead = await join(relay, { code: presenter.code }, { autoPong: false });
    const mute = await connectTo(`${relay.url}/phone`);
    await dead.next("room");
    await alive.next("room");
    presenter.socket.close();
    expect(await alive.next("room")).toMatchObject({ hasPresenter: false });
    for (let beats = 0; beats < 6; beats++) {
      beat();
      // The relay answers this ping only after it has read the phone's pong.
      await alive.next("heartbeat");
      await new Promise((resolve) => alive.socket.once("pong", resolve).ping());
    }
    expect([await dead.closed, await mute.closed]).toEqual([DROPPED, DROPPED]);
    beat();
    expect(await alive.closed).toBe(LATER);
    expect(await (await join(relay, { code: presenter.code })).closed).toBe(CLOSE_CODES.unknown);
  });
});
