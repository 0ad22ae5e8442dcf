// The guarantees of the three read levels, on both sides of a partition.

import { expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import type { Module, Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { Team } from "#testing/testkit/agents/team.ts";
import { VARIABLES_SETTINGS } from "../platform/index.ts";
import { type ReadLevel, read } from "./index.ts";

const LEASE_TICKS = 6;

const READER: Module = defineServer("reader", {
  init: () => started(0),
  *handleInfo(ctx, level, state) {
    const answer = yield* read(ctx, "learning_rate", level as ReadLevel);
    ctx.emit("reader.answer", { answer: answer as unknown as Term });
    return noreply(state);
  },
});
const CHILD = {
  id: "reader",
  start: ["gen_server", "start_link", ["reader", null, { name: "reader" }]],
} as const;

function createTeam() {
  const team = new Team({
    seed: 6,
    own: {
      cluster: () => ({ modules: [READER], children: () => [CHILD] }),
      hooks: () => [VARIABLES_SETTINGS.add((args) => ({ ...args, leaseTicks: LEASE_TICKS }))],
    },
  });
  team.run(2 * SECOND_US);
  const ask = (node: number, level: ReadLevel, waitUs = SECOND_US / 5) => {
    team.tell(node, "reader", level);
    team.run(team.nowUs + waitUs);
    return team.named("reader.answer").at(-1)?.data["answer"];
  };
  return { team, ask };
}

it("in contact with the log every level answers with version, token and age", () => {
  const { ask } = createTeam();
  for (const level of ["linearizable", "leased", "cached"] as const) {
    expect(ask(1, level)).toMatchObject(["ok", { value: 0.0005, version: 1, token: expect.any(Number) }]);
  }
}, 30_000);

it("cut off, only the cached value is left, and it tells its age", () => {
  const { team, ask } = createTeam();
  const away = (team.leader() + 1) % 3;
  team.partition([away]);
  team.propose((away + 1) % 3, "learning_rate", 0.01);
  team.run(team.nowUs + 3 * SECOND_US);
  const [, cached] = ask(away, "cached") as [string, { version: number; ageUs: number }];
  expect(cached.version).toBe(1);
  expect(cached.ageUs).toBeGreaterThan(2 * SECOND_US);
  expect(ask(away, "leased")).toEqual(["error", "unavailable"]);
  expect(ask(away, "linearizable", 12 * SECOND_US)).toEqual(["error", "unavailable"]);
  team.heal();
  team.run(team.nowUs + 2 * SECOND_US);
  expect(ask(away, "linearizable")).toMatchObject(["ok", { version: 2, value: 0.01 }]);
}, 30_000);
