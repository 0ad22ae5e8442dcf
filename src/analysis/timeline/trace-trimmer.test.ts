import { expect, test } from "vitest";
import type { RemoteSignal } from "#beam/kernel/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { TraceTrimmer } from "./trace-trimmer.ts";

test("a flight is trimmed in a copy of its signal, also when it is sent again after a rewind", () => {
  const { world } = openRun("supervision-basics", 1);
  const { flights } = world;
  flights.recording = true;
  const trimmer = new TraceTrimmer(world);
  const start = flights.capture(0);
  for (let pass = 0; pass < 2; pass++) {
    const signal = { body: new Float32Array(300) } as unknown as RemoteSignal;
    flights.add({ from: 0, to: 1, sentUs: 0, arriveUs: 1, lost: false, signal });
    trimmer.trim();
    expect(flights.since(0).map((flight) => flight.signal.body)).toEqual(["Float32Array[300]"]);
    expect(signal.body).toBeInstanceOf(Float32Array);
    flights.restore(start);
    trimmer.resume();
  }
});
