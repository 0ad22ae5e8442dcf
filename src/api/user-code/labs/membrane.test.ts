/** What a solution can reach. `cli/labs/tampering.long.test.ts` has the cases that need frozen built-in objects. */

import { describe, expect, it } from "vitest";
import { runDrawn } from "#analysis/labs/check.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { echoLab, edited, elixirEcho, typescriptEcho, verdictOf } from "./testkit/small-lab.ts";

const importing = (body: string) =>
  edited(
    typescriptEcho(body),
    "import {",
    'import * as api from "mabeam-live"; import * as otp from "mabeam-live/otp"; import * as platform from "mabeam-live/platform"; import {',
  );

/** A lab that asks once, and shows the reply as its verdict. */
const asking = (more = "") =>
  echoLab(`*client(lab) { lab.reject(JSON.stringify((yield* lab.call("n1", 1, 50)).value)); }, ${more}`);

async function replyOf(body: string, lab = asking()): Promise<unknown> {
  const verdict = await verdictOf(lab, importing(body));
  expect(verdict).toMatch(/^interface: /);
  return JSON.parse(verdict.replace("interface: ", ""));
}

describe("a TypeScript solution", () => {
  it("has a context that is frozen, inherits nothing, and leads to neither the node nor the seed", async () => {
    const body = `const hidden = ["home", "seed", "code", "observe"].filter((name) => name in ctx);
      return reply([hidden, Object.isFrozen(ctx), Object.getPrototypeOf(ctx) === Object.prototype], state);`;
    expect(await replyOf(body)).toEqual([[], true, true]);
  });

  it("reaches no object that another solution reaches too, unless it is frozen or built in", async () => {
    const crawling = importing(`
      const caught = (work) => { try { work(); } catch (thrown) { return thrown; } };
      const waits = [otp.receive(), call(ctx, "nobody", 1)];
      const begun = otp.receive(); const step = begun.next();
      const errors = [caught(() => api.exit(1)), caught(() => ctx.exit(ctx.self, "kill")), caught(() => serverChild(1))];
      const values = [ctx, ctx.self, ctx.makeRef(), request, from, state, this, begun, step, otp.defineStatem("a", {})];
      const definitions = [api.defineFeature({ id: "a" }), platform.definePlatform({}), api.defineSupervisor("a", () => 1)];
      if (request === "never") yield* waits[0];
      JSON.reached([api, otp, platform, Math, structuredClone, waits, errors, values, definitions]);
      return reply(request, state);`);
    const reach = (roots: unknown[], into = new Set<unknown>(roots)) => {
      for (const value of into) {
        if (Object(value) !== value) continue;
        into.add(Object.getPrototypeOf(value));
        for (const { value: member, get } of Object.values(Object.getOwnPropertyDescriptors(value)))
          into.add(member).add(get);
      }
      return into;
    };
    const reachedByOne = async () => {
      let roots: unknown[] = [];
      Object.assign(JSON, { reached: (given: unknown[]) => (roots = given) });
      const verdict = await verdictOf(echoLab(), crawling).finally(() =>
        Reflect.deleteProperty(JSON, "reached"),
      );
      expect(verdict).toBe("passed");
      return reach(roots);
    };
    const [first, second] = [await reachedByOne(), await reachedByOne()];
    const builtIn = reach([Object, Array, new Error(), Math, function* () {}]);
    const shared = [...first].filter((value) => second.has(value) && !builtIn.has(value));
    expect(first.size).toBeGreaterThan(300);
    expect(shared.filter((value) => !Object.isFrozen(value))).toEqual([]);
  });

  it("cannot change the bytes that the lab has sent and recorded", async () => {
    const lab = echoLab(
      `*client(lab) { const bytes = Uint8Array.of(1); yield* lab.call("n1", { bytes }, 50); lab.reject("Sent " + bytes); }`,
    );
    const solution = typescriptEcho("request.bytes[0] = 2; return reply(1, state);");
    expect(await verdictOf(lab, solution)).toBe("interface: Sent 1");
  });

  it("cannot change a reply after sending it, with a getter or otherwise", async () => {
    const body = `let late = 1; const answer = { get read() { return late; }, list: [1] };
      api.replyTo(ctx, from, answer); late = 2; answer.list.push(2); return noreply(state);`;
    expect(await replyOf(body)).toEqual({ read: 1, list: [1] });
  });

  it.each(['ctx.emit("a", 1)', 'cast(ctx, address("echo", "n2"), 1)', "stored.waiting.next()"])(
    "cannot use its context outside its callback, as with %s",
    async (use) => {
      const body = `const stored = { waiting: call(ctx, address("echo", "n2"), 1) }; ctx.sendAfter(10, ctx.self, 1);
      let outcome = "used"; yield* otp.receive(() => { try { ${use}; } catch (error) { outcome = error.message; } return true; });
      if (request === "never") yield* stored.waiting;
      return reply(outcome, state);`;
      expect(await replyOf(body)).toBe("ctx works only while the callback that got it is running");
    },
  );

  it("cannot pass a pid of its own making for a sender", async () => {
    const lab = asking(
      "services: { who: { handle: (lab, _request, _state, from) => lab.reject(JSON.stringify([from])) } }",
    );
    const body = `const forged = new ctx.self.constructor(1, 1, 1);
      ctx.send(address("who", "n4"), ["$gen_call", [forged, 1], 1]); return noreply(state);`;
    expect(await replyOf(body, lab)).toEqual([null]);
  });

  it("cannot rename the lab's nodes with a field of its module", async () => {
    const lab = echoLab("*client(lab) { lab.reject(lab.node); }");
    const solution = edited(typescriptEcho(), "[echo]", '[{ ...echo, nodeName: "n9" }]');
    expect(await verdictOf(lab, solution)).toBe("interface: n3");
  });

  it.each(["ctx.spend(-50_000)", "yield { us: -50_000 }", "yield* otp.work(-50_000)"])(
    "cannot turn the clock back with %s",
    async (attempt) => {
      const solution = importing(`${attempt}; ctx.sendAfter(0, ctx.self, 1); return reply(request, state);`);
      expect(await verdictOf(echoLab(), solution)).toMatch(/^runs: .*0 or more/);
    },
  );

  it("cannot get a process of the kernel from processInfo", async () => {
    const solution = typescriptEcho('return reply(ctx.processInfo(ctx.self, "constructor"), state);');
    expect(await verdictOf(echoLab(), solution)).toMatch(/^runs: .*one of its items/);
  });

  it.each([
    ["closes the loader's function", "}}}),(function(){return function(){return function(){"],
    ["imports at run time", 'const loading = import("node:fs");'],
  ])("is refused if it %s", async (_what, line) => {
    const solution = edited(typescriptEcho(), "const echo", `${line}\nconst echo`);
    await expect(loadSolution(loadLab(echoLab()), solution)).rejects.toThrow("echo.ts:2: ");
  });

  it("still has its own values as it made them", async () => {
    const body = `const entry = { n: 1 }; ctx.send(ctx.self, ["again", entry, ctx.self]);
      const [, back, pid] = yield* otp.receive((message) => message[0] === "again");
      const draft = { term: 1 }; ctx.diskPut("a", draft); draft.term++;
      let reason; try { yield* call(ctx, "nobody", 1); } catch (raised) { reason = raised.reason[0]; }
      const methods = [typeof this.init(ctx, 1), typeof otp.supervisor.whichChildren];
      return reply([back === entry, pid === ctx.self, String(pid), draft.term, reason, methods], state);`;
    const pid = expect.stringMatching(/^<n1\.\d+>$/);
    expect(await replyOf(body)).toEqual([true, true, pid, 2, "noproc", ["object", "function"]]);
  });
});

describe("a second copy of a service on the solution's own node", () => {
  const lab =
    echoLab(`services: { ledger: { on: "servers", state: 0, handle: (lab, _request, n) => [lab.record("booked", n), n + 1] } },
    checks: [{ ...answers, check: () => undefined }]`);
  it.each([
    typescriptEcho(
      'ctx.send(ctx.spawn(["mabeam_lab", "service", [{}, null, "ledger", 7]]), 1); return noreply(state);',
    ),
    typescriptEcho(
      'ctx.send(ctx.spawn(["mabeam_lab", "service", [null, "ledger", 7]]), 1); return noreply(state);',
    ),
    elixirEcho("send(spawn(:mabeam_lab, :service, [%{}, nil, :ledger, 7]), 1); {:noreply, state}"),
  ])("reports nothing (%#)", async (solution) => {
    const session = await loadSolution(loadLab(lab), solution);
    const { history } = runDrawn({ session, stage: session.lab.stages[0], seed: 1 });
    expect([history.nowMs > 100, history.records]).toEqual([true, []]);
  });
});
