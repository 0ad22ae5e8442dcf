import { expect, test } from "vitest";
import { describeOtherVersion } from "./engine.ts";
import { migrateParameters, retiredParametersNote } from "./migration.ts";

const specsOf = (...names) => names.map((name) => ({ name }));
const MARKET = [{ name: "incentives", choices: ["on", "off"] }];

test.each([
  [[], { edition: "latest", resilience: "on", boostingFamily: true, nodes: 3 }, { nodes: 3 }, undefined],
  [[], { edition: 5, preprocessing: "extended" }, {}, undefined],
  [[], { edition: 4 }, {}, "edition=4 is"],
  [[], { edition: 1, configPush: "off" }, {}, "edition=1 and configPush=off are"],
  [MARKET, { incentives: "basic" }, {}, "incentives=basic is"],
  [MARKET, { incentives: "off" }, { incentives: "off" }, undefined],
  // No release accepted these, so the run refuses them.
  [[], { edition: 6, resilience: "maybe" }, { edition: 6, resilience: "maybe" }, undefined],
  // A user's own parameters.
  [specsOf("edition", "hostNames"), { edition: 3 }, { edition: 3 }, undefined],
  [specsOf("resilience", "incentives"), { resilience: "off" }, { resilience: "off" }, undefined],
  [specsOf("incentives"), { incentives: "basic" }, { incentives: "basic" }, undefined],
])("with %j, %j becomes %j", (specs, given, migrated, note) => {
  expect(migrateParameters(specs, given)).toEqual(migrated);
  expect(retiredParametersNote(specs, given)?.split(" ignored")[0]).toBe(note);
});

test.each([
  [{}, {}],
  [{ edition: 2 }, {}],
  [{ edition: 3 }, { hostNames: true }],
  [{ edition: 4 }, {}],
  [{ edition: 5 }, { hostNames: true }],
  [{ edition: "latest" }, { hostNames: true }],
  [{ edition: 5, hostNames: false }, { hostNames: false }],
])("an application that was stored with %j keeps its node names", (given, migrated) => {
  expect(migrateParameters(specsOf("hostNames"), given)).toEqual(migrated);
});

test.each([
  [{ kind: "kill_process", target: "<n1.30>" }, true],
  [{ kind: "console", target: "n1", code: "Process.exit(pid(0, 12, 0), :kill)" }, true],
  [{ kind: "console", target: "n1", code: 'send(pid("0.12.0"), :stop)' }, true],
  [{ kind: "console", target: "n1", code: "is_pid(self())" }, false],
  [{ kind: "kill_process", target: "n1:consensus" }, false],
])("the note on another version warns of the pid in %j: %s", (action, isWarned) => {
  expect(describeOtherVersion({ inputs: [{ atUs: 0, action }] }).includes("names a pid")).toBe(isWarned);
});

test("the note says what replaces an edition that still decides the nodes' names", () => {
  const specs = [{ name: "hostNames" }];
  expect(retiredParametersNote(specs, { edition: 3 })).toContain("hostNames=true");
  expect(retiredParametersNote(specs, { edition: 4 })).not.toContain("hostNames");
});
