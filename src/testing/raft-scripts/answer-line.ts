/**
 * Scripts for Raft, line by line: each command is carried out, and answered with its result and everything that can be observed.
 * A line that belongs to another `file` than the one before begins with an empty cluster.
 */

import { carryOut, type ScriptResult } from "./commands.ts";
import { type Observation, observe } from "./observation.ts";
import { ScriptCluster } from "./script-cluster.ts";
import { readScriptLine } from "./script-line.ts";

export interface ScriptAnswer extends Partial<Observation> {
  readonly cmd?: string;
  readonly result: ScriptResult | "bad_line";
  readonly error?: string;
}

export class ScriptRun {
  #cluster = new ScriptCluster();
  #file: unknown = undefined;

  /** Carries out one line; undefined for an empty one. */
  answer(text: string): ScriptAnswer | undefined {
    if (text.trim() === "") return undefined;
    const line = readScriptLine(text);
    if (!line.ok) return { result: "bad_line", error: line.error };
    const { file } = JSON.parse(text) as { readonly file?: unknown };
    if (file !== this.#file) {
      this.#file = file;
      this.#cluster = new ScriptCluster();
    }
    const result = carryOut(this.#cluster, line.value);
    return { cmd: line.value.command, result, ...observe(this.#cluster) };
  }
}
