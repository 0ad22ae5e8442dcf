// Tests that incident progress round-trips through the URL, and that an incident's link hides the answer.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { incidentHash, incidentIn, parseIncident, writeIncident } from "./incident-place.ts";
import { defaultAddress } from "./session-address.ts";
import { parseAddress } from "./url-state.ts";

const place = fc.record({
  seed: fc.nat(),
  answer: fc.constantFrom(null, "nothing", "n3.cut_link"),
  lostS: fc.nat(600),
  looks: fc.uniqueArray(fc.constantFrom("calls", "n2.mail", "n5.line")),
});

test("round trip", async () => {
  await fc.assert(
    fc.property(place, (wanted) => {
      expect(parseIncident(writeIncident(wanted))).toEqual(wanted);
    }),
  );
  for (const text of [undefined, "", "rubbish"]) expect(parseIncident(text)).toBeNull();
});

test("looks and answers hold for their own run only", () => {
  const open = { seed: 7, answer: null, lostS: 10, looks: ["calls"] };
  expect(incidentIn(writeIncident(open), "on-call", 7)).toEqual(open);
  expect(incidentIn(writeIncident(open), "on-call", 8)).toEqual({
    seed: 8,
    answer: null,
    lostS: 0,
    looks: [],
  });
  expect(incidentIn(writeIncident({ ...open, answer: "nothing" }), "on-call", 8)).toBeNull();
  expect(incidentIn(writeIncident(open), "wake-me", 7)).toBeNull();
});

test("the link of an incident opens its run from the beginning, with everything shut that would tell", () => {
  const scenarios = ["on-call"];
  const { address, problems } = parseAddress(incidentHash(7), scenarios, defaultAddress(scenarios));
  expect(problems).toEqual([]);
  expect(address).toMatchObject({ scenario: "on-call", seed: 7, lens: "telemetry", atUs: null });
  expect(address.display?.hide).toEqual(expect.arrayContaining(["headline", "inspector", "narration"]));
  expect(address.display?.lock).toEqual(expect.arrayContaining(["time", "faults", "lens", "tools"]));
});
