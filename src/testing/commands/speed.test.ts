import { expect, test, vi } from "vitest";
import { speedCommand } from "./speed.ts";

test("speed runs a world to its end with and without checkers, to one hash, and gives quartiles", async () => {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const code = await speedCommand.run(["consensus-five", "--until", "2s", "--json"]);
  const printed = String(write.mock.calls[0]?.[0]);
  write.mockRestore();
  const report = JSON.parse(printed);
  expect(code).toBe(0);
  expect(report).toMatchObject({
    scenario: "consensus-five",
    untilUs: 2_000_000,
    violation: null,
    isEqual: true,
  });
  expect(report.events).toBeGreaterThan(500);
  expect([report.timesRealTime.length, report.checkersPercent.length]).toEqual([3, 3]);
});
