/**
 * Runs Raft scripts and checks their expected states. The project's own are in `scripts/`. Scripts recorded from an
 * established library are read from outside the project, if present.
 */

import { existsSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { type RecordedLine, settledPairs } from "../testkit/raft/settled.ts";
import { ScriptRun } from "./index.ts";

function linesOf(path: string): ReadonlyMap<string, readonly string[]> {
  const byFile = new Map<string, string[]>();
  for (const text of readFileSync(path, "utf8").split("\n")) {
    if (text.trim() === "") continue;
    const { file } = JSON.parse(text) as RecordedLine;
    byFile.set(file, [...(byFile.get(file) ?? []), text]);
  }
  return byFile;
}

/** Compares states at each point where the whole cluster has settled. */
function expectSettled(lines: readonly string[], isMeant: (line: RecordedLine) => boolean): number {
  const run = new ScriptRun();
  let compared = 0;
  for (const text of lines) {
    const line = JSON.parse(text) as RecordedLine;
    const answer = run.answer(text);
    if (!isMeant(line)) continue;
    for (const { recorded, found } of settledPairs(line, answer)) {
      expect(found, `${line.cmd} ${line.args}`).toEqual(recorded);
      compared++;
    }
  }
  return compared;
}

describe("the project's scripts", () => {
  const scripts = linesOf(new URL("./scripts/raft.jsonl", import.meta.url).pathname);
  it.each(Array.from(scripts.keys()))("%s", (file) => {
    expect(expectSettled(scripts.get(file) ?? [], () => true)).toBeGreaterThan(0);
  });
});

const OUTSIDE = new URL("../../../../shared/conformance/raft/scripts.jsonl", import.meta.url).pathname;
/** Scripts for a feature that this Raft lacks: two concurrent membership changes without validation. */
const BEYOND = ["confchange_disable_validation"];

describe.skipIf(!existsSync(OUTSIDE))(
  "scripts recorded from another library (skipped where they are absent)",
  () => {
    const scripts = existsSync(OUTSIDE) ? linesOf(OUTSIDE) : new Map<string, readonly string[]>();
    const files = Array.from(scripts.keys()).filter((file) => !BEYOND.some((name) => file.startsWith(name)));
    const isWhole = ({ args }: RecordedLine): boolean => !/(^| )\d/.test(args);
    it.each(files)("%s", (file) => {
      expectSettled(scripts.get(file) ?? [], isWhole);
    });
  },
);

describe("a line", () => {
  const answers = (...lines: readonly string[]) => {
    const run = new ScriptRun();
    return lines.map((line) => run.answer(line));
  };

  it("may name its arguments instead of listing them", () => {
    const [listed] = answers(
      '{"cmd":"add-nodes","args":"2 voters=(1, 2) learners=(3) index=4 prevote=true"}',
    );
    const [named] = answers(
      '{"cmd":"add-nodes","count":2,"voters":[1,2],"learners":[3],"index":4,"prevote":true}',
    );
    expect(named).toEqual(listed);
    expect(listed?.nodes?.map(({ commit }) => commit)).toEqual([4, 4]);
  });

  it("that makes no sense is answered with what is wrong", () => {
    const results = answers(
      "{",
      '{"cmd":"dance"}',
      '{"cmd":"campaign","id":7}',
      '{"cmd":"add-nodes","count":1,"voters":[1]}',
      '{"cmd":"propose","id":1,"text":"x"}',
      "",
    ).map((answer) => answer?.result);
    expect(results).toEqual(["bad_line", "unknown_command", "unknown_server", "ok", "not_leader", undefined]);
  });

  it("can ask for the read index", () => {
    const last = answers(
      '{"cmd":"add-nodes","args":"3 voters=(1, 2, 3)"}',
      '{"cmd":"campaign","args":"1"}',
      '{"cmd":"stabilize"}',
      '{"cmd":"read-index","args":"1 9"}',
      '{"cmd":"stabilize"}',
    ).at(-1);
    expect(last?.nodes?.[0]?.reads).toEqual([{ tag: 9, index: 1 }]);
  });
});
