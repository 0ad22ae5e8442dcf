/** What a release offered and is gone on purpose is refused with its upgrade step. */

import { expect, it } from "vitest";
import { runCli } from "#testing/testkit/released.ts";

it.each([
  "run consensus-five --until 1s --workers 2",
  "run consensus-five --until 1s --workers=auto --json",
  "run --workers 1 consensus-five --until 1s",
  "run consensus-five --until 1s --no-checks --workers",
])("%s is refused before anything runs", async (command) => {
  expect(await runCli(...command.split(" "))).toMatchObject({
    exitCode: 2,
    stdout: "",
    stderr: expect.stringContaining("drop it, and the same run is checked"),
  });
});

it.each(["workers", "workers --speed", "workers --help"])("%s names what to use instead", async (command) => {
  expect(await runCli(...command.split(" "))).toMatchObject({
    exitCode: 2,
    stdout: "",
    stderr: expect.stringMatching(/mabeam engines .* mabeam speed /),
  });
});
