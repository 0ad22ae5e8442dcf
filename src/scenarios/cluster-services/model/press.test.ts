import { expect, test } from "vitest";
import { type Context, createCode, Node, type Term } from "#beam/kernel/index.ts";
import { PLATFORM_MODULES, startLink, tryCall } from "#beam/otp/index.ts";
import { createChecks } from "#beam/world/checks.ts";
import { PRESS, PRESS_MODULES, PRESS_TAKES_ANY_TOKEN } from "./press.ts";
import { pressIsFenced } from "./press-checker.ts";

/** Prints with each of these tokens in turn, restarting the press server in between. */
function print(tokens: readonly number[], defects: readonly string[] = []) {
  const answers: Term[] = [];
  const module = {
    name: "t",
    functions: {
      *main(ctx: Context) {
        ctx.trapExit(true);
        for (const token of tokens) {
          if (ctx.whereis(PRESS) === undefined) yield* startLink(ctx, PRESS, null, { name: PRESS });
          const printed = yield* tryCall(ctx, PRESS, ["print", token]);
          ctx.emit("printed", printed.ok ? (printed.value as readonly Term[])[0] : "no answer");
          const server = ctx.whereis(PRESS);
          if (server !== undefined) ctx.exit(server, "kill");
          yield* tryCall(ctx, PRESS, "gone");
        }
      },
    },
  };
  const code = createCode([...PLATFORM_MODULES, ...PRESS_MODULES, module]);
  const node = new Node({ index: 0, seed: 1, code, defects: new Set(defects) });
  node.onEmit = (event, data) => event === "printed" && answers.push(data);
  const checks = createChecks([pressIsFenced], { nodes: [node] });
  node.boot(["t", "main", []], 0);
  while (node.step()) checks.afterEvent(node);
  return { answers, violation: checks.firstViolation?.text };
}

test("the press refuses a token that is older than the last, also when it was started anew", () => {
  expect(print([5, 5, 3, 9])).toEqual({ answers: ["ok", "ok", "error", "ok"], violation: undefined });
});

test("a press that takes any token is found out", () => {
  expect(print([5, 3], [PRESS_TAKES_ANY_TOKEN]).violation).toBe("the store accepted token 3 after 5");
});
