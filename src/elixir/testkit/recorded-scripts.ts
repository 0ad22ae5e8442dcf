/** The scripts in `programs/`, with what the real Elixir printed for each. */

import { readdirSync, readFileSync } from "node:fs";
import type { Compiled } from "../compiler/compile-source.ts";
import { loadElixir } from "../index.ts";

const FOLDER = "src/elixir/programs";
/** Ends the recording of a script that fails. */
const EXIT_LINE = /\[exit code (\d+)\]\n$/;

const elixir = await loadElixir();

/** With forward slashes on every system, because a script's name appears in its output. */
export const RECORDED_SCRIPTS: readonly string[] = readdirSync(FOLDER, { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".exs"))
  .map((name) => name.replaceAll("\\", "/"))
  .sort();

export function compileRecorded(name: string): { compiled: Compiled; output: string; exitCode: number } {
  const recorded = readFileSync(`${FOLDER}/${name.replace(/exs$/, "out")}`, "utf8");
  return {
    compiled: elixir.compile({ file: name, text: readFileSync(`${FOLDER}/${name}`, "utf8") }),
    output: recorded.replace(EXIT_LINE, ""),
    exitCode: Number(EXIT_LINE.exec(recorded)?.[1] ?? 0),
  };
}

/** A script writes one character per byte. */
export const decoded = (bytes: string): string => Buffer.from(bytes, "latin1").toString();
