/** `mabeam elixir`: runs a script on one simulated node, and prints what Elixir would. */

import { writeSync } from "node:fs";
import { readText } from "#api/node/files.ts";
import { type CommandBody, fail, parseOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { err, INPUT_LIMITS, ok, type Result } from "#beam/base/index.ts";
import { warningText } from "#beam/world/console.ts";
import { readLandingScript } from "./iex/landing-script.ts";

const USAGE = `usage: mabeam elixir FILE.exs [--seed N]
       mabeam elixir -e EXPRESSION

Runs an Elixir script on one simulated node. Sleeps and timeouts take no real time.
What the simulator's Elixir does not support is a warning, and raises when it is reached.
A script that calls the platform's modules without defining them runs on the page's landing run (seed 42), and its
last value goes to standard error.

  -e, --eval EXPRESSION   the script itself
  --seed N                for random numbers (default 1)

The exit code is the script's: 0, 1 after an uncaught error, or what it gives to System.halt.
It is never 0 after something unsupported was reached, even if the error was rescued.`;

function sourceOf(
  file: string | undefined,
  expression: string | undefined,
): Result<{ file: string; text: string }> {
  if (expression !== undefined)
    return file === undefined ? ok({ file: "nofile", text: expression }) : err("give a file or -e, not both");
  if (file === undefined) return err("name a script, or give an expression with -e");
  const text = readText(file, INPUT_LIMITS.bytes);
  return text.ok ? ok({ file, text: text.value }) : text;
}

/** The simulation never returns to the event loop, so a stream would hold all output until the end. */
function writeNow(device: "stdio" | "stderr", bytes: string): void {
  const buffer = Buffer.from(bytes, "latin1");
  for (let written = 0; written < buffer.length;) {
    try {
      written += writeSync(device === "stdio" ? 1 : 2, buffer, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
    }
  }
}

export async function runElixir(args: readonly string[], write: typeof writeNow): Promise<number> {
  const spelled = args.flatMap((arg, index) =>
    args[index - 1] === "-e" ? `--eval=${arg}` : arg === "-e" ? [] : arg,
  );
  const options = parseOptions(spelled, { values: ["eval", "seed"], flags: [], takesScenario: true });
  if (!options.ok) return fail(`elixir: ${options.error}`);
  const { positional, values } = options.value;
  const numbers = wholeNumbers(values, { seed: { initial: 1, min: 0, max: 2 ** 32 - 1 } });
  if (!numbers.ok) return fail(`elixir: ${numbers.error}`);
  const source = sourceOf(positional[0], values.get("eval"));
  if (!source.ok) return fail(`elixir: ${source.error}`);
  const script = readLandingScript(source.value.text);
  if (script?.ok === false) return fail(`elixir: ${script.error}`);
  if (script !== undefined) {
    const { runLandingScript } = await import("./iex/iex.ts");
    return runLandingScript(script.value, values.get("seed"), (device, text) =>
      write(device, Buffer.from(text).toString("latin1")),
    );
  }
  const { CompileError, loadElixir, runScript } = await import("#elixir/index.ts");
  try {
    const compiled = (await loadElixir()).compile(source.value);
    for (const one of [...compiled.lints, ...compiled.warnings]) process.stderr.write(warningText(one));
    return runScript(compiled, { write, seed: numbers.value.seed });
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return 1;
  }
}

export const elixirCommand: CommandBody = {
  usage: USAGE,
  skipsSimd: true,
  run: (args) => runElixir(args, writeNow),
};
