import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { alertsCommand } from "./alerts.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-alerts-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function alerts(rules: object[], args: string, group: object = { interval: "1s" }) {
  const file = join(folder, "rules.yml");
  writeFileSync(file, JSON.stringify({ groups: [{ name: "g", ...group, rules }] }));
  return captureOutput(() => alertsCommand.run([...args.split(" "), "--rules", file]));
}

test("a range has one sample less in Prometheus 3, and the output names the version", async () => {
  const rules = [{ alert: "Three", expr: "count_over_time(mabeam_virtual_time_seconds[2s]) > 2" }];
  const run = async (args: string) => (await alerts(rules, `supervision-basics --until 3s${args}`)).stdout;
  expect(await run("")).toBe(
    "from 2 s          Three{}\n1 alert from 1 rule in 3 s, following Prometheus 2\n",
  );
  expect(await run(" --prometheus 3")).toBe("0 alerts from 1 rule in 3 s, following Prometheus 3\n");
  expect(JSON.parse(await run(" --prometheus 3 --json"))).toMatchObject({ alerts: [], prometheus: 3 });
  expect(await alerts(rules, "--prometheus 4")).toMatchObject({
    code: 2,
    stderr: '--prometheus must be 2 or 3; got "4"\n',
  });
});

test("a run that ends before a group's first minute says so, and reports no alert", async () => {
  const rules = [{ alert: "Late", expr: "mabeam_virtual_time_seconds >= 2" }];
  expect(await alerts(rules, "supervision-basics --until 3s", {})).toMatchObject({
    stdout: expect.stringMatching(/^0 alerts from/),
    stderr: expect.stringContaining("too short for group g, which is evaluated every 60 s"),
  });
});

test("an alert that is still pending is reported", async () => {
  const rules = [{ alert: "Late", expr: "mabeam_virtual_time_seconds >= 2", for: "5m" }];
  expect((await alerts(rules, "supervision-basics --until 3s")).stdout).toMatch(
    /^pending +Late\{\} since 2 s; would fire at 302 s\n0 alerts and 1 pending from/,
  );
  expect(JSON.parse((await alerts(rules, "supervision-basics --until 3s --json")).stdout)).toMatchObject({
    alerts: [],
    pending: [{ alert: "Late", labels: {}, value: 3, pendingAtS: 2, firesAtS: 302 }],
  });
});

test("the platform's buckets are selected by their bound, and a bound that it lacks gets a note", async () => {
  const rules = ["0.256", "0.25"].map((le) => ({
    alert: le,
    expr: `sum(mabeam_comms_request_duration_seconds_bucket{le="${le}"}) > 0`,
  }));
  const { stdout, stderr } = await alerts(rules, "platform --set nodes=3,agentsPerNode=1 --until 1s --json");
  const [round, ...others] = JSON.parse(stdout).alerts;
  expect([round.firedAtS, others]).toEqual([1, []]);
  expect(stderr).toContain('no bucket le="0.25" (nearest: le="0.128" and le="0.256")');
});
