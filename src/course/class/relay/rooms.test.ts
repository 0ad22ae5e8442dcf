/** Once a second tab has replaced the first, nothing that the first does has an effect. */

import { expect, it } from "vitest";
import { RELAY_LIMITS } from "./limits.ts";
import { Rooms } from "./rooms.ts";
import { TokenBucket } from "./token-bucket.ts";

function connect(rooms: Rooms, type: "host" | "join", code?: string) {
  const got = [];
  const note = (what) => got.push(what);
  const peer = {
    address: "a",
    wrongCodes: new TokenBucket(RELAY_LIMITS.wrongCodesPerAddress),
    send: note,
    close: note,
  };
  return { got, ...rooms[type](peer, { type, code, secret: "a".repeat(32) }) };
}

it.each(["host", "join"])(
  "a replaced tab that came to %s neither speaks nor leaves for its successor",
  (type) => {
    const rooms = new Rooms(RELAY_LIMITS);
    const host = connect(rooms, "host");
    const { code } = host.got[0];
    const tabs = { host, join: connect(rooms, "join", code) };
    const replaced = tabs[type];
    tabs[type] = connect(rooms, type, code);
    expect(replaced.got.at(-1)).toBe("replaced");
    replaced.receive({ type: "end" });
    replaced.leave();
    tabs.join.receive({ type: "hello" });
    tabs.join.leave();
    expect(tabs.host.got).toMatchObject([
      { type: "hosting" },
      { type: "message", body: { type: "hello" } },
      { type: "left" },
    ]);
  },
);
