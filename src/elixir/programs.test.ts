// @module-tag slow
/** Every script in `programs/` prints what the real Elixir printed for it. */

import { expect, it } from "vitest";
import { runScript } from "./index.ts";
import { compileRecorded, decoded, RECORDED_SCRIPTS } from "./testkit/recorded-scripts.ts";

it.each(RECORDED_SCRIPTS)("%s prints what Elixir prints", (name) => {
  const { compiled, output, exitCode } = compileRecorded(name);
  const printed = { stdio: "", stderr: "" };
  const code = runScript(compiled, { write: (device, bytes) => (printed[device] += bytes) });
  expect(decoded(printed.stdio), printed.stderr).toBe(output);
  expect(code, printed.stderr).toBe(exitCode);
});
