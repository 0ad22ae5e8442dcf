import { expect, test } from "vitest";
import { otpWorld, workerSpec } from "#testing/testkit/otp-world.ts";
import type { Pid, Term } from "../../kernel/index.ts";
import { application, defineSupervisor, type RestartType, stopServer } from "../index.ts";

const tree = (name: string) =>
  defineSupervisor(name, () => ["ok", [{ intensity: 0 }, [workerSpec({ id: name, trap: true })]]]);
const app = (name: string, needs: readonly string[] = [], type: RestartType = "permanent") => ({
  name,
  start: ["supervisor", "start_link", [name, null]] as const,
  applications: needs,
  type,
});

function begin(apps: readonly ReturnType<typeof app>[]) {
  const world = otpWorld(["db", "web", "log"].map(tree));
  const result = world.perform(function* (ctx) {
    ctx.trapExit(true);
    return yield* application.startLink(ctx, apps, { name: "apps" });
  });
  return { ...world, result };
}

test("applications start after those they need and stop in reverse", () => {
  const world = begin([app("web", ["db", "log"]), app("db"), app("log", ["db"])]);
  expect(world.told("init")).toEqual(["db", "log", "web"]);
  const running = world.perform((ctx) => application.which(ctx, "apps")) as readonly (readonly Term[])[];
  expect(running.map(([name]) => name)).toEqual(["web", "log", "db"]);
  world.perform((ctx) => ctx.send("db", ["$gen_cast", "boom"]) as undefined);
  expect(world.told("terminate")).toEqual([
    ["db", "boom"],
    ["web", "shutdown"],
    ["log", "shutdown"],
  ]);
});

test("the end of a temporary application is only noted", () => {
  const world = begin([app("db"), app("log", ["db"], "temporary")]);
  world.perform((ctx) => ctx.send("log", ["$gen_cast", "boom"]) as undefined);
  expect(world.told("otp.application_stopped")).toMatchObject([{ name: "log", reason: "shutdown" }]);
  expect(world.perform((ctx) => application.stop(ctx, "apps", "db"))).toBe("ok");
  expect(world.perform((ctx) => application.which(ctx, "apps"))).toEqual([]);
});

test.each([
  ["normal", true],
  ["shutdown", false],
  [["shutdown", "x"], false],
])(
  "after a transient application has ended with %j, others run: %s (observed on OTP 25)",
  (reason, isRunning) => {
    const world = begin([app("db"), app("log", ["db"], "transient")]);
    world.perform(function* (ctx) {
      const [[, top]] = (yield* application.which(ctx, "apps")) as [[string, Pid]];
      return yield* stopServer(ctx, top, reason);
    });
    expect(world.node.names.has("db")).toBe(isRunning);
  },
);

test("what one needs starts depth first, in the order in which it names them (observed on OTP 25)", () => {
  expect(begin([app("web", ["log", "db"]), app("db"), app("log")]).told("init")).toEqual([
    "log",
    "db",
    "web",
  ]);
});

test("a stopped application can be started again, alone or with what it needs (observed on OTP 25)", () => {
  const world = begin([app("web", ["log", "db"]), app("db"), app("log")]);
  const conversation = [
    ["start", "web", ["error", ["already_started", "web"]]],
    ["stop", "db", "ok"],
    ["ensureAllStarted", "web", ["ok", []]],
    ["stop", "web", "ok"],
    ["stop", "log", "ok"],
    ["start", "web", ["error", ["not_started", "log"]]],
    ["start", "log", "ok"],
    ["ensureAllStarted", "web", ["ok", ["db", "web"]]],
  ] as const;
  for (const [verb, name, answer] of conversation)
    expect(
      world.perform((ctx) => application[verb](ctx, "apps", name)),
      `${verb} ${name}`,
    ).toEqual(answer);
});

test("when one cannot start, those started for it stop again, the newest first", () => {
  const world = begin([app("web", ["db", "log", "nothing"]), app("db"), app("log")]);
  expect(world.result).toEqual(["error", ["nothing", ["not_loaded", "nothing"]]]);
  expect(world.told("terminate")).toEqual([
    ["log", "shutdown"],
    ["db", "shutdown"],
  ]);
});

test("applications that need each other do not start", () => {
  expect(begin([app("db", ["log"]), app("log", ["db"])]).result).toEqual([
    "error",
    ["log", ["not_started", "db"]],
  ]);
});
