// The cards tell what happened, and not what was planned: trials that ran, a rollback's time, and a surge that has begun.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { incidentTone } from "#analysis/incident/cards.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import { settingsOf } from "#api/options.ts";
import { loadCode } from "#api/user-code/load.ts";
import { type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { describeIncident } from "#testing/testkit/incident-words.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

const SURGE = { kind: "set_inference_load", target: "network", requests: 1_000 } as const;

function play(run: Run) {
  const events: DomainEvent[] = [];
  run.onDomainEvent = (event) => events.push(event);
  const goTo = (atS: number) => run.advance(Math.round(atS * 1e6), Number.POSITIVE_INFINITY);
  return {
    run,
    events,
    press(atS: number, action: Action): void {
      goTo(atS);
      expect(giveInput(run.world, action).ok).toBe(true);
    },
    textAt(atS: number): string {
      goTo(atS);
      return describeIncident(run);
    },
  };
}

const landing = (seed: number) =>
  play(new Run({ ...optionsFor("platform", seed, DEFAULT_SCENARIO.preset), checks: false }));

test("a candidate that got no node is not counted as tried", () => {
  const { events, press, textAt } = landing(140);
  press(9, { kind: "partition", target: "n3", group: ["n3", "n5"] });
  press(12.5, SURGE);
  expect(textAt(14.5)).toMatch(/The agents are trying batch sizes of \d+ and \d+ on n\d and n\d\./);
  const started = eventsNamed(events, "tuning.trial_started");
  expect(started.filter(({ atUs, data }) => atUs > 12.5e6 && data.source === "live")).toHaveLength(2);
  expect(textAt(15.5)).toMatch(/The agents tried batch sizes of \d+ and \d+ on /);
}, 120_000);

test("trials that have ended are not told as running", () => {
  const { press, textAt } = landing(99);
  press(10, SURGE);
  press(11.5, { kind: "partition", target: "n4", group: ["n4"] });
  expect(textAt(12.5)).toMatch(/The agents are trying batch sizes of \d+, \d+ and \d+ on /);
  const text = textAt(14.5);
  expect(text).toContain("From 10.7 to 11.5 s: The agents tried a batch size of 16 on n4.");
  expect(text).toContain("The agents tried batch sizes of 32, 8 and 4 on n1, n2 and n5.");
  expect(textAt(16)).toContain("The cluster changed to a batch size of 8.");
}, 120_000);

test("a harmful value is not fixed before its rollback", () => {
  const { events, press, textAt } = landing(125);
  press(10.5, { kind: "force", target: "inference_batch_size", value: 32 });
  expect(textAt(16.5)).toContain("Fixed in 5 s.");
  expect(eventsNamed(events, "variables.rolled_back")[0].atUs / 1e6 - 10.5).toBeCloseTo(5, 0);
}, 120_000);

test("a trial that makes some answers late for a second is told, and the card stays green", () => {
  const parameters = { ...DEFAULT_SCENARIO.preset, tuning: "off", maxBatchSize: 16 };
  const { run, press, textAt } = play(new Run({ ...optionsFor("platform", 64, parameters), checks: false }));
  press(3, SURGE);
  press(13, { kind: "propose", target: "inference_batch_size", value: 26 });
  for (const atS of [14, 15, 16, 17]) {
    expect(textAt(atS)).not.toMatch(/Answers are late\./);
    expect(incidentTone(readIncident(run))).not.toMatch(/warning|bad/);
  }
  // One second misses the objective, and the last ten seconds together meet it.
  const lateShares = readTrafficSeconds(run).map(({ late, succeeded }) => late / succeeded);
  expect(Math.max(...lateShares.slice(-4))).toBeGreaterThan(0.05);
  expect(textAt(18)).toMatch(/tried a batch size of 26 on n\d and n\d, and found harm/);
  expect(incidentTone(readIncident(run))).toBe("good");
}, 120_000);

test("a service's surge begins when the config server has accepted it", () => {
  const fileName = "request-service.ts";
  const scenario = loadCode({ fileName, text: readFileSync(`examples/${fileName}`, "utf8") });
  const { run, press, textAt } = play(
    new Run({ ...settingsOf(scenario, { seed: 42 }), isLean: false, checks: false }),
  );
  press(4, { kind: "hang_process", target: "n1:config_server" });
  press(5, { kind: "set_config", target: "network", path: "app.traffic", value: 5 });
  expect(textAt(6)).toMatch(/You asked to set “Traffic factor” to 5\./);
  press(6.5, { kind: "kill_process", target: "n1:agent_01", reason: "kill" });
  expect(textAt(9)).toMatch(/agent_01 was killed; .* The surge has not begun\.$/);
  press(9.5, { kind: "kill_process", target: "n1:config_server", reason: "kill" });
  expect(textAt(11)).toMatch(/Traffic went to 5 times the normal rate.* The surge goes on\.$/);
  expect(incidentTone(readIncident(run))).not.toBe("good");
  expect(readIncident(run).impact.harmedSeconds).toBeGreaterThan(0);
}, 120_000);
