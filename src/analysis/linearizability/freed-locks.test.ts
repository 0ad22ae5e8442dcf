// @module-tag slow

import { expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { judgeHistory } from "./judge.ts";
import type { Operation } from "./operation.ts";
import { recordHistory } from "./recorded-run.ts";

test("what printers see of their lock is one order of turns, with a node that stops in the middle of one", {
  timeout: 60_000,
}, () => {
  const history = recordHistory(
    openRun("shared-press", 3, { parameters: { thinkMs: 200, printMs: 100 } }),
    12 * SECOND_US,
  );
  expect(history.filter(({ op }) => op === "acquire").length).toBeGreaterThan(20);
  expect(judgeHistory(history).kind).toBe("linearizable");
});

test("a lock that somebody else gets is explained by its expiry, and by nothing else", () => {
  const about = { key: "press", value: null };
  const first: Operation = { ...about, client: "a", op: "acquire", result: 3, call: 1, return: 2 };
  const second: Operation = { ...about, client: "b", op: "acquire", result: 7, call: 5, return: 6 };
  const expiry: Operation = {
    ...about,
    client: "lease 3",
    op: "expire",
    value: 3,
    result: true,
    call: 0,
    return: 5,
  };
  expect(judgeHistory([first, second]).kind).toBe("violation");
  expect(judgeHistory([expiry, first, second]).kind).toBe("linearizable");
});
