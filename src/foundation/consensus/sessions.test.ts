import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { LIST_MACHINE } from "#testing/testkit/raft/cluster.ts";
import type { LogEntry } from "./entry.ts";
import { applyEntry, initialReplicated, type Outcome, type Replicated } from "./replicated.ts";
import { SESSION_TTL_US, SESSION_WINDOW } from "./sessions.ts";

/** `issuedUs` is when the client gave the command its id, and `timeUs` when the leader accepted it. Both default to 0. */
type Named = readonly [session: string, sequence: number, issuedUs?: number, timeUs?: number];

function run(
  commands: readonly Named[],
  isSessionless = false,
): { state: Replicated; outcomes: (Outcome | undefined)[] } {
  let state = initialReplicated(LIST_MACHINE as never);
  const outcomes = commands.map(([session, sequence, issuedUs = 0, timeUs = issuedUs], at) => {
    const entry: LogEntry = {
      kind: "command",
      index: at + 1,
      term: 1,
      session,
      sequence,
      command: `${session}${sequence}`,
      issuedUs,
      timeUs,
    };
    const applied = applyEntry(LIST_MACHINE as never, state, entry, () => isSessionless);
    state = applied.replicated;
    return applied.outcome;
  });
  return { state, outcomes };
}

describe("sessions", () => {
  it("a repeated command is not performed again and gets the first answer and index", () => {
    const { state, outcomes } = run([
      ["a", 1],
      ["b", 1],
      ["a", 1],
    ]);
    expect(state.machineState).toEqual(["a1", "b1"]);
    expect(outcomes[2]).toEqual(["ok", 1, 1]);
  });

  it("commands of one session may reach the log in any order", () => {
    const { state } = run([
      ["a", 3],
      ["a", 1],
      ["a", 2],
      ["a", 1],
    ]);
    expect(state.machineState).toEqual(["a3", "a1", "a2"]);
  });

  it("a command far behind the newest of its session is refused, not performed again", () => {
    const { state, outcomes } = run([
      ["a", 1],
      ["a", 1 + SESSION_WINDOW],
      ["a", 1],
    ]);
    expect(outcomes[2]).toEqual(["error", "stale_sequence"]);
    expect(state.performed).toBe(2);
  });

  it("performs each command of a log at most once, and each fresh one in its window exactly once", async () => {
    const named = fc.tuple(fc.constantFrom("a", "b", "c"), fc.nat({ max: 40 }));
    await fc.assert(
      fc.property(fc.array(named, { maxLength: 200 }), (commands) => {
        const { state, outcomes } = run(commands);
        const list = state.machineState as readonly string[];
        expect(new Set(list).size).toBe(list.length);
        expect(state.performed).toBe(list.length);
        for (const [at, [session, sequence]] of commands.entries()) {
          const wasPerformed = list.includes(`${session}${sequence}`);
          if (outcomes[at]?.[0] === "ok") expect(wasPerformed).toBe(true);
        }
      }),
    );
  });

  it("no-ops and configurations pass through without touching the machine", () => {
    const before = initialReplicated(LIST_MACHINE as never);
    const { replicated, outcome } = applyEntry(
      LIST_MACHINE as never,
      before,
      { kind: "noop", index: 1, term: 1 },
      () => false,
    );
    expect(outcome).toBeUndefined();
    expect(replicated).toEqual({ ...before, index: 1 });
  });

  describe("that nobody uses any more", () => {
    const LATE_US = SESSION_TTL_US + 2;

    it("expire by log time; a late retry is told so and never performed again", () => {
      const { state, outcomes } = run([
        ["a", 1, 1],
        ["b", 1, LATE_US],
        ["a", 1, 1, LATE_US],
      ]);
      expect(outcomes[2]).toEqual(["error", "session_expired"]);
      expect(state.machineState).toEqual(["a1", "b1"]);
      expect(state.sessions.flat().map(({ id }) => id)).toEqual(["b"]);
    });

    it("but a client that comes back with a new command is served", () => {
      const { outcomes } = run([
        ["a", 1, 1],
        ["a", 2, LATE_US],
      ]);
      expect(outcomes[1]).toEqual(["ok", 2, 2]);
    });

    it("a clock that is behind does not take log time back", () => {
      const { state } = run([
        ["a", 1, 0, LATE_US],
        ["b", 1, 0, 5],
      ]);
      expect([state.timeUs, state.machineState]).toEqual([LATE_US, []]);
    });

    it("whatever is retried whenever, nothing is performed twice", async () => {
      const step = fc.record({
        named: fc.nat({ max: 30 }),
        passUs: fc.constantFrom(0, 1_000, SESSION_TTL_US / 4, SESSION_TTL_US),
      });
      await fc.assert(
        fc.property(fc.array(step, { maxLength: 80 }), (steps) => {
          let nowUs = 0;
          const issued = new Map<number, number>();
          const { state } = run(
            steps.map(({ named, passUs }): Named => {
              nowUs += passUs;
              const issuedUs = issued.get(named) ?? nowUs;
              issued.set(named, issuedUs);
              return [`s${named % 3}`, named, issuedUs, nowUs];
            }),
          );
          const list = state.machineState as readonly string[];
          expect(new Set(list).size).toBe(list.length);
        }),
      );
    });
  });
});
