import { expect, test } from "vitest";
import { DomainLog, isNamed } from "#beam/world/domain-log.ts";
import { eventsFrom, eventsOfNames, recentEventsOfNames } from "./event-index.ts";

test("finds what a scan finds, through evictions and a rewind, and reads old events only once", () => {
  const log = new DomainLog();
  let reads = 0;
  const add = (count: number, names: string) => {
    for (let i = 0; i < count; i++) {
      const event = { atUs: log.count, node: 0, seq: log.count, name: names[i % names.length], data: null };
      log.add(new Proxy(event, { get: (target, key) => ++reads && target[key] }));
    }
  };
  const find = () => [eventsOfNames(log, "b", "a"), eventsFrom(log, log.count - 200)];
  const seqsOf = (lists) => lists.map((events) => events.map(({ seq }) => seq));
  const expectScan = () => {
    const all = log.withArchive();
    expect(seqsOf(find())).toEqual(seqsOf([all.filter(isNamed("a", "b")), all.slice(-200)]));
    expect(seqsOf([recentEventsOfNames(log, "b", "a")])).toEqual(
      seqsOf([log.since(0).filter(isNamed("a", "b"))]),
    );
  };
  add(300, "abc");
  const early = log.capture();
  add(5_000, "bcd");
  expectScan();
  reads = 0;
  find();
  expect(reads).toBeLessThan(500);
  log.restore(early);
  add(200, "ad");
  expectScan();
});
