/**
 * Runs Raft scripts and checks their expected states. The project's own are in `scripts/`. Scripts recorded from etcd's
 * Raft are not part of the project: they are read in place, and their test is reported as skipped where they are absent.
 */

import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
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
function expectSettled(
  lines: readonly string[],
  isMeant: (line: RecordedLine, index: number) => boolean,
): number {
  const run = new ScriptRun();
  let compared = 0;
  for (const [index, text] of lines.entries()) {
    const line = JSON.parse(text) as RecordedLine;
    const answer = run.answer(text);
    if (!isMeant(line, index)) continue;
    for (const { recorded, found } of settledPairs(line, answer)) {
      expect(found, `${line.file}: ${line.cmd} ${line.args}`).toEqual(recorded);
      compared++;
    }
  }
  return compared;
}

describe("the project's scripts", () => {
  const scripts = linesOf(fileURLToPath(new URL("./scripts/raft.jsonl", import.meta.url)));
  it.each(Array.from(scripts.keys()))("%s", (file) => {
    expect(expectSettled(scripts.get(file) ?? [], () => true)).toBeGreaterThan(0);
  });
});

const OUTSIDE =
  process.env["MABEAM_RAFT_RECORDINGS"] ??
  fileURLToPath(new URL("../../../../shared/conformance/raft/scripts.jsonl", import.meta.url));
/** Scripts for a feature that this Raft lacks: two concurrent membership changes without validation. */
const BEYOND = ["confchange_disable_validation"];

it.skipIf(!existsSync(OUTSIDE))("agrees with etcd's Raft (skipped where its recordings are absent)", () => {
  const scripts = [...linesOf(OUTSIDE)].filter(([file]) => !BEYOND.some((name) => file.startsWith(name)));
  expect(scripts).toHaveLength(27);
  const isWhole = ({ cmd, args }: RecordedLine): boolean => cmd === "stabilize" && !/(^| )\d/.test(args);
  for (const [file, lines] of scripts) {
    // A script that only ever stabilizes named servers is compared at the last of those steps.
    const hasWhole = lines.some((text) => isWhole(JSON.parse(text)));
    const last = lines.findLastIndex((text) => JSON.parse(text).cmd === "stabilize");
    expect(expectSettled(lines, hasWhole ? isWhole : (_, index) => index === last), file).toBeGreaterThan(0);
  }
});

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
