/** The journals, plans, model file and programs of release 290687c3 (0.4.0) give the same results, and so does its tuner. */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { runCommand } from "../../dev/testkit/released.ts";
import { testCommands, testJournals } from "./testkit/released-runs.ts";

testJournals("290687c3", 5);
testCommands("290687c3");

const FOLDER = "fixtures/released/edition-3";

it.each(JSON.parse(readFileSync(`${FOLDER}/runs.json`, "utf8")))(
  "two minutes of edition 3 keep their hash: $command",
  { timeout: 600_000 },
  async ({ command, events, hash }) => {
    const { exitCode, stdout, stderr } = await runCommand(FOLDER, command.split(" "));
    expect(exitCode, stderr).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ events, hash });
  },
);
