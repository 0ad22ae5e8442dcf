// @module-tag slow

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { checkSteps, runDrawn, runSeed } from "#analysis/labs/check.ts";
import type { UserCode } from "#worker/user-code.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { openFailure, replayOf } from "./testkit/replay.ts";
import { check, echoLab, edited, elixirEcho, typescriptEcho, verdictOf } from "./testkit/small-lab.ts";

const ECHOES = [typescriptEcho(), elixirEcho()];

describe("examples/own-lab.ts", () => {
  const lab = { fileName: "own-lab.ts", text: readFileSync("examples/own-lab.ts", "utf8") };
  const { typescript, elixir } = loadLab(lab).info.starters;
  const starters = [
    { fileName: "bank.ts", text: typescript },
    { fileName: "bank.ex", text: elixir },
  ];

  it.each(starters)("$fileName fails with one fault of three, and its journal replays", async (solution) => {
    const { score, stages } = await check(lab, solution);
    const { failure } = stages[1];
    expect(score).toBe(30);
    expect(failure).toMatchObject({ check: "counted_once", episodes: 1, episodesBeforeShrinking: 3 });
    expect(failure.faults).toEqual([expect.stringMatching(/^at \d+ ms: cut n1 > n2 for 60 ms$/)]);
    expect(failure.cause).toMatch(/^After the deposit d\d+, the balance was \d+ instead of \d+\.$/);
    expect(failure.atUs).toBeLessThan(1_000_000);
    const { cause, atUs, run } = failure;
    expect(await replayOf(failure, { lab, solution })).toEqual({
      check: "counted_once",
      cause,
      atUs,
      hash: run.hash,
    });
    expect(await check(lab, solution)).toEqual({ lab: "bank", seed: 1, score, stages });
  });

  it.each(starters)("the failure of $fileName is found again after rewinding", async (solution) => {
    const { failure } = (await check(lab, solution)).stages[1];
    const run = await openFailure(failure, { lab, solution });
    run.advance(90_000, Number.POSITIVE_INFINITY);
    const early = run.capture();
    for (const _pass of [1, 2]) {
      run.restore(early);
      expect(run.checks.firstViolation).toBeUndefined();
      run.advance(2_000_000, Number.POSITIVE_INFINITY);
      expect([run.checks.firstViolation?.text, run.world.hash()]).toEqual([failure.cause, failure.run.hash]);
    }
  });

  it("gives full marks to a solution that remembers the last id, and reports its progress", async () => {
    const once = edited(
      starters[0],
      "    return reply(",
      "    if (_id === state.id) return reply(state.balance, state);\n    return reply(",
    );
    const steps = checkSteps(
      await loadSolution(loadLab(lab), edited(once, "+ amount }", "+ amount, id: _id }")),
      { seed: 7, seeds: 2 },
    );
    const shown = [1, 2, 3, 4]
      .map(() => steps.next().value)
      .map(({ done, total, stage }) => `${done}/${total} ${stage}`);
    expect(shown).toEqual(["0/4 no-faults", "1/4 no-faults", "2/4 lost-replies", "3/4 lost-replies"]);
    expect(steps.next()).toMatchObject({ done: true, value: { score: 100 } });
  });
});

describe("the seeds of a check", () => {
  it.each([1, 50, 2 ** 32 - 1])("count up from %i, until the first that fails", async (first) => {
    const lab = echoLab(`*client(lab) { lab.record("drawn", lab.random.fraction()); },
      checks: [{ ...answers, check: (history) => String(history.named("drawn")[0].data) }], stages: stage({ seeds: 4 })`);
    // A lab that fails only with what the given seed draws.
    const failingAt = async (seed) => {
      const { cause } = runSeed(await loadSolution(loadLab(lab), ECHOES[0]), "only", seed).violation;
      return edited(lab, "[0].data)", `[0].data) === "${cause}" ? "Unlucky." : undefined`);
    };
    for (const offset of [0, 1, 3, 4]) {
      const seed = (first + offset) % 2 ** 32;
      const [stage] = (await check(await failingAt(seed), ECHOES[0], first)).stages;
      expect(stage).toMatchObject({ seedsPassed: offset, failure: offset < 4 ? { seed } : null });
    }
  });
});

describe("a solution that misbehaves", () => {
  const supervised = (solution: UserCode): UserCode =>
    edited(
      solution,
      "def start_link(config), do: ",
      "def start_link(config), do: Supervisor.start_link([%{id: 1, start: {Echo, :child, [config]}}], strategy: :one_for_one, max_restarts: 2); def child(config), do: ",
    );
  const forged = 'ctx.emit("lab.recorded", { is: "recorded", name: "echoed", data: request });';
  it.each([
    [
      "throws",
      typescriptEcho("return request.a.b;"),
      /^runs: The solution threw an error on n1: echo.ts:5: TypeError/,
    ],
    ["raises", elixirEcho("request.a"), /^runs: .*top process on n1 exited.*echo.ex:7/],
    [
      "raises under a supervisor",
      supervised(elixirEcho("{:reply, div(request * (request - 1), request - 1), state}")),
      /^answers: Some did not come back. Earlier, a supervised process on n1 crashed: .*ArithmeticError.*echo.ex:7/,
    ],
    [
      "restarts too often",
      supervised(elixirEcho("Process.exit(self(), :kill)")),
      /^runs: .*:shutdown. A supervisor on n1 exceeded its restart intensity .* of 2 in 5 s.$/,
    ],
    [
      "raises while its supervisor starts",
      supervised(edited(elixirEcho(), "{:ok, config}", 'raise("no")')),
      /^runs: The solution could not start on n\d: [^{]*RuntimeError[^{]*echo.ex:5\W*$/,
    ],
    ["loops", typescriptEcho("for (;;);"), /^runs: .*echo.ts:5: endless loop/],
    ["recurses", elixirEcho("spin(0)"), /^runs: .*endless loop.*echo.ex:9/],
    [
      "floods",
      typescriptEcho("cast(ctx, ctx.self, 1); return noreply(state);"),
      /^runs: (The run took more|More) than/,
    ],
    ["forges events", typescriptEcho(`${forged} return noreply(state);`), /^answers: /],
    [
      "kills its client",
      elixirEcho("Process.exit(elem(from, 0), :kill); {:noreply, state}"),
      /^runs: A process of the lab on n3 was ended/,
    ],
    [
      "stops a node",
      typescriptEcho('ctx.send(address("$power", "n4"), "off"); return reply(request, state);'),
      /^runs: The solution stopped the node n4/,
    ],
    [
      "runs code on the lab's node",
      elixirEcho("{:reply, :rpc.call(state.lab, Kernel, :abs, [request], 20), state}"),
      /^interface: .*:badrpc/,
    ],
  ])("fails when it %s", async (_what, solution, cause) => {
    const lab = echoLab();
    const { failure } = (await check(lab, solution)).stages[0];
    expect(`${failure?.check}: ${failure?.cause}`).toMatch(cause);
    if (!failure.cause.includes(" than "))
      expect(await replayOf(failure, { lab, solution })).toMatchObject({
        cause: failure.cause,
        hash: failure.run.hash,
      });
  });

  it.each([
    [
      'ctx.diskPut("a", call(ctx, "other", 1)); return noreply(state);',
      /^runs: .*echo.ts:5: .*without yield/,
    ],
    ["throw { odd: true };", /^runs: The run stopped with an error/],
    ['ctx.spawn(["absent", "run", []], { link: true }); return noreply(state);', /^runs: .*(absent|undef)/],
    [
      "return reply(request, { ...state, callback: () => 1 });",
      /echo.ts:5: .* a function into the state, in "callback".*plain data/,
    ],
    [
      "const seen = new Set([1]);\nreturn reply(request, { ...state, seen });",
      /echo.ts:5: handleCall put a Set into the state, in "seen"/,
    ],
    [
      "class Log {}\nconst log = new Log();\nreturn reply(request, [log]);",
      /^runs: .*echo.ts:6: handleCall put a Log into the state\./,
    ],
    [
      "return reply(1, { byId: [Object.create(null)] });",
      /echo.ts:5: .* a prototype-less object into the state, in "byId"/,
    ],
    ["\nreply(request, state);", /^runs: echo.ts:6: handleCall does not return the result of reply\(…\)/],
    ["if (request > 1) return reply(request, state);", /^runs: echo.ts:4: handleCall ended without a return/],
    ["return state;", /^runs: echo.ts:4: handleCall returned a wrong result. It must return reply\(/],
    ["return started(state);", /^runs: echo.ts:5: handleCall returned a wrong result/],
  ])("costs only its own stage with %s", async (body, cause) => {
    expect(await verdictOf(echoLab(), typescriptEcho(body))).toMatch(cause);
    expect(await verdictOf(echoLab(), typescriptEcho())).toBe("passed");
  });

  it("is told the line of a missing return in init, and of one that a supervisor hides", async () => {
    const init = edited(typescriptEcho(), "=> started(config)", "=> { started(config); }");
    expect(await verdictOf(echoLab(), init)).toMatch(
      /^runs: echo.ts:3: init does not return the result of started/,
    );
    const root =
      'const root = defineSupervisor("root", () => ["ok", [{ intensity: 9 }, [serverChild(echo)]]]);';
    const supervised = [
      ["{ address,", "{ defineSupervisor, supervisorChild, address,"],
      ["export default", `${root} export default`],
      [
        "[echo], start: (config) => serverChild(echo, config)",
        "[echo, root], start: () => supervisorChild(root)",
      ],
    ].reduce((file, [old, text]) => edited(file, old, text), typescriptEcho("reply(request, state);"));
    const { failure } = (await check(echoLab(), supervised)).stages[0];
    expect(failure.cause).toMatch(/^echo.ts:5: handleCall does not return .* Some did not come back/);
    expect(await replayOf(failure, { lab: echoLab(), solution: supervised })).toMatchObject({
      cause: failure.cause,
    });
  });

  it.each([
    ['"client", [origin]', "n2"],
    ['"clock", [origin]', "n3"],
    ['"service", [origin, "sum", 0]', "n3"],
  ])("cannot run the lab's %s on its own node, even if another stage has it there", async (call, node) => {
    const stages =
      '[...stage({ id: "small", servers: 1, points: 50 }), ...stage({ servers: 3, points: 50 })]';
    const lab = echoLab(`services: { sum: { handle: () => [1, 1] } }, stages: ${stages}`);
    const spawn = `const origin = ["small", 1]; if (config.node === "${node}") ctx.spawn(["mabeam_lab", ${call}]);`;
    const solution = edited(
      typescriptEcho(),
      "=> started(config)",
      `=> { ${spawn} return started(config); }`,
    );
    expect((await check(lab, solution)).stages.map(({ failure }) => failure?.cause)).toEqual([
      undefined,
      `The solution started a process of the lab on ${node}.`,
    ]);
  });

  it("cannot read other nodes as an invariant does", async () => {
    const spy = elixirEcho("{:reply, MABEAM.Simulation.states(:echo), state}");
    expect(await verdictOf(echoLab(), spy)).toMatch(/^runs: .*invariant/);
  });

  it("fails when it keeps state in a closure", async () => {
    const counting = edited(
      typescriptEcho("return reply(next() === 1 ? 0 : request, state);"),
      "const echo",
      "const next = ((n) => () => ++n)(0); const echo",
    );
    expect(await verdictOf(echoLab(), counting)).toMatch(/^runs: .*keeps state outside a process/);
  });
});

describe("the boundary", () => {
  const asking = (request: string, more = ""): string => `
    *client(lab) { lab.reject(JSON.stringify((yield* lab.call("n1", ${request}, 50)).value)); }, ${more}`;

  it("gives Elixir a tuple with lists, maps and atoms, and takes plain data back", async () => {
    const lab = echoLab(
      asking(
        '["put", ["a", 1.5], { k: null }]',
        "stages: stage({ config: { size: 2 }, parameters: { secret: 1 } })",
      ),
    );
    const body = '{:put, [:a, 1.5], %{k: nil}} = request; {:reply, {"text", [{1}], state}, state}';
    const [text, nested, config] = JSON.parse(
      (await verdictOf(lab, elixirEcho(body))).replace("interface: ", ""),
    );
    expect([text, nested]).toEqual(["text", [[1]]]);
    expect(config).toEqual({ node: "n1", servers: ["n1", "n2"], peers: ["n2"], lab: "n4", size: 2 });
  });

  it.each([
    typescriptEcho(
      'cast(ctx, address("sum", "n4"), ["add", 1]); return reply(yield* call(ctx, address("sum", "n4"), ["add", 2]), state);',
    ),
    elixirEcho(
      "GenServer.cast({:sum, :n4}, {:add, 1}); {3, _} = got = GenServer.call({:sum, :n4}, {:add, 2}); {:reply, got, state}",
    ),
  ])("lets $fileName use a service, which learns who calls", async (solution) => {
    const services =
      "services: { sum: { state: 0, handle: (_lab, [, n], sum, from) => [[sum + n, from], sum + n] } }";
    expect(await verdictOf(echoLab(asking("1", services)), solution)).toBe('interface: [3,"n1"]');
  });

  it("gives all clients the same shared stream, which differs between seeds", async () => {
    const lab =
      echoLab(`clients: 2, *client(lab) { lab.record("drawn", [lab.shared("x").fraction(), lab.random.fraction()]); },
      checks: [{ ...answers, check: (history) => JSON.stringify(history.records.map(({ data }) => data)) }]`);
    const drawn = async (seed) => JSON.parse((await check(lab, ECHOES[0], seed)).stages[0].failure.cause);
    const [[first, second], [other]] = [await drawn(1), await drawn(2)];
    expect([first[0] === second[0], first[1] === second[1], first[0] === other[0]]).toEqual([
      true,
      false,
      false,
    ]);
  });
});

describe("faults and budgets", () => {
  it("an aimed fault waits for its observation and becomes an input", async () => {
    const fault = '(history) => history.named("echoed").length === 2 ? "crash n1" : undefined';
    const lab = (waitMs) =>
      echoLab(
        `stages: stage({ faults: () => [{ atMs: 10, waitMs: ${waitMs}, fault: ${fault} }, { atMs: 5, forMs: 9, fault: "pause n2" }] })`,
      );
    const { failure } = (await check(lab(400), ECHOES[0])).stages[0];
    expect(failure.faults).toEqual([expect.stringMatching(/^at 2[01]\d(\.\d+)? ms: crash (node )?n1$/)]);
    expect(await replayOf(failure, { lab: lab(400), solution: ECHOES[0] })).toMatchObject({
      check: "answers",
      hash: failure.run.hash,
    });
    const session = await loadSolution(loadLab(lab(100)), ECHOES[0]);
    expect(runSeed(session, "only", 1)).toMatchObject({ violation: undefined, inputs: { length: 2 } });
  });

  const aiming = (episode: string) =>
    echoLab(`stages: stage({ faults: () => [{ atMs: 10, waitMs: 400, ${episode} }] })`);

  it("a fault that is aimed at a message strikes before it arrives, and lets it arrive", async () => {
    const lab = aiming(
      'onMessage: true, fault: (_, sent) => sent.some(({ from }) => from === "n1") ? "crash n1" : undefined',
    );
    const session = await loadSolution(loadLab(lab), ECHOES[0]);
    const { episodes, history } = runDrawn({ session, stage: session.lab.stages[0], seed: 1 });
    const [echo, ...later] = history.named("echoed");
    expect([episodes.flat().length, later]).toEqual([1, []]);
    expect(episodes[0][0].atUs / 1_000).toBeGreaterThan(101);
    expect(episodes[0][0].atUs / 1_000).toBeLessThan(echo.atMs - 0.9);
  });

  it("phases end on a held message or in time, keep the faults that they repeat, and replay", async () => {
    const lab = aiming(`fault: () => [
      { fault: ["clog n1>n3", "pause n2"], forMs: 300, until: (_, sent) => sent.some(({ from, arrivesMs }) => from === "n1" && !arrivesMs) },
      { fault: ["pause n2", "crash n1"], forMs: 150, until: () => false },
    ] }, { atMs: 20, waitMs: 400, forMs: 5, fault: () => "slow n2 by 2"`);
    const session = await loadSolution(loadLab(lab), ECHOES[0]);
    const { inputs } = runSeed(session, "only", 1);
    const sentUs = inputs[2].atUs;
    expect(sentUs).toBeGreaterThan(101_000);
    expect(sentUs).toBeLessThan(104_000);
    expect(inputs.slice(0, 6).map(({ atUs, action }) => [atUs, action.kind])).toEqual([
      [10_000, "clog_link"],
      [10_000, "pause_node"],
      [sentUs, "unclog_link"],
      [sentUs, "crash_node"],
      [sentUs + 150_000, "resume_node"],
      [sentUs + 150_000, "restart_node"],
    ]);
    expect(inputs.slice(6).map(({ atUs }) => atUs > sentUs + 150_000)).toEqual([true, true]);
    const { failure } = (await check(lab, ECHOES[0])).stages[0];
    expect(failure).toMatchObject({ episodes: 1, episodesBeforeShrinking: 2, faults: { length: 3 } });
    expect(await replayOf(failure, { lab, solution: ECHOES[0] })).toMatchObject({ hash: failure.run.hash });
  });

  it.each([
    ['{ fault: "crash n1" }', /a phase has a fault, a forMs/],
    ['{ fault: "crash n1", forMs: 5, untill: () => true }', /a phase has a fault, a forMs/],
    ['{ fault: "restart n1", forMs: 5 }', /the fault "restart n1"/],
    ["{ fault: [], forMs: 200, until() { for (;;); } }", /echo.lab.ts:\d+: endless loop/],
  ])("the phase %s is refused", async (phase, cause) => {
    expect(await verdictOf(aiming(`fault: () => [${phase}]`), ECHOES[0])).toMatch(cause);
  });

  it.each([
    typescriptEcho("return reply(request, { last: request });"),
    edited(
      elixirEcho("{:reply, request, %Echo{last: request}}"),
      "use GenServer",
      "use GenServer; defstruct [:last]",
    ),
  ])("a check sees the state that $fileName had at a record", async (solution) => {
    const lab = echoLab(
      'checks: [{ ...answers, check: (h) => JSON.stringify([50, 250, 500].map((ms) => h.stateOf("n1", ms)?.last)) }]',
    );
    expect(await verdictOf(lab, solution)).toBe("answers: [null,2,3]");
  });

  it.each([
    ["messages", 6, false],
    ["peerMessages", 3, true],
  ])("the network counts %s", async (count, used, passed) => {
    const lab = echoLab(
      `checks: [answers, { id: "few", kind: "budget", title: "Few.", usage: (h) => ({ used: h.${count}, allowed: 5 }) }]`,
    );
    const chatty = typescriptEcho('ctx.send(address("nobody", "n2"), 1); return reply(request, state);');
    expect((await check(lab, chatty)).stages[0]).toMatchObject({ passed, budget: { used, allowed: 5 } });
  });

  it.each([
    [
      'lab.complete(lab.invoke("write", "x", 1), "ok");',
      /returned 0, but the operations before it lead to 1\.$/,
    ],
    ['lab.invoke("write", "x", 0);', /^passed$/],
  ])("linearizability after %s", async (first, verdict) => {
    const lab =
      echoLab(`*client(lab) { ${first} yield* lab.sleep(1); lab.complete(lab.invoke("read", "x"), 0); },
      checks: [{ ...answers, check: (history) => history.whyNotLinearizable() }]`);
    expect(await verdictOf(lab, ECHOES[0])).toMatch(verdict);
  });

  it("gives no marks for a history that the checker cannot decide", async () => {
    const lab = echoLab(`*client(lab) {
        for (let n = 0; n < 12; n++) lab.invoke("add", "x", n);
        yield* lab.sleep(1);
        lab.complete(lab.invoke("read", "x"), "impossible");
      },
      checks: [{ ...answers, check: (h) => h.whyNotLinearizable({ initial: "", apply: (s, _, n) => [s, s + "," + n] }) }]`);
    const { score, stages } = await check(lab, ECHOES[0]);
    expect([score, stages[0].failure?.cause]).toEqual([0, expect.stringContaining("could not decide")]);
  });
});
