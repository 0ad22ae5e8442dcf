import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import type { Module, Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { Team } from "#testing/testkit/agents/team.ts";
import { current, type ProposeRequest, propose } from "./index.ts";

const CLIENT: Module = defineServer("client", {
  init: () => started(0),
  *handleInfo(ctx, message, state) {
    if (message === "read")
      ctx.emit("client.read", { value: (current(ctx, "learning_rate") ?? null) as Term });
    else ctx.emit("client.answer", { answer: yield* propose(ctx, message as unknown as ProposeRequest) });
    return noreply(state);
  },
});
const CHILD = {
  id: "client",
  start: ["gen_server", "start_link", ["client", null, { name: "client" }]],
} as const;

function createTeam() {
  const team = new Team({
    seed: 6,
    own: { cluster: () => ({ modules: [CLIENT], children: () => [CHILD] }) },
  });
  team.run(3 * SECOND_US);
  const answers = () => team.named("client.answer").map(({ data }) => data["answer"]);
  return { team, answers };
}

describe("propose", () => {
  it("answers with the proposal's id, or with why it was refused", () => {
    const { team, answers } = createTeam();
    const asking = (value: number, base: { baseVersion?: number } = {}) => {
      return { changes: [{ variable: "learning_rate", value, ...base }], proposer: "operator" };
    };
    team.tell(0, "client", asking(0.01));
    team.run(team.nowUs + SECOND_US);
    team.tell(0, "client", asking(0.02, { baseVersion: 7 }));
    team.run(team.nowUs + SECOND_US);
    expect(answers()).toEqual([
      ["ok", team.newest(0)?.id],
      ["refused", "stale_version", expect.stringContaining("the proposal was made for version 7")],
    ]);
  }, 30_000);

  it("on the minority side answers unknown, and repeated under the same name opens one proposal in all", () => {
    const { team, answers } = createTeam();
    const minority = (team.leader() + 1) % 3;
    team.partition([minority]);
    team.run(team.nowUs + 2 * SECOND_US);
    const request = { changes: [{ variable: "learning_rate", value: 0.01 }], proposer: "operator" };
    team.tell(minority, "client", request);
    team.run(team.nowUs + 15 * SECOND_US);
    const [first] = answers() as [readonly [string, { session: string; sequence: number }]];
    expect(first[0]).toBe("unknown");
    team.heal();
    team.run(team.nowUs + 2 * SECOND_US);
    team.tell(minority, "client", { ...request, retryOf: first[1] });
    team.run(team.nowUs + 3 * SECOND_US);
    expect(answers()[1]).toEqual(["ok", `${first[1].session}:${first[1].sequence}`]);
    expect(team.view(minority)?.proposals).toHaveLength(1);
  }, 30_000);
});

describe("current", () => {
  it("reads value, version and token without waiting", () => {
    const { team } = createTeam();
    team.tell(1, "client", "read");
    team.run(team.nowUs + SECOND_US);
    expect(team.named("client.read")[0]?.data["value"]).toEqual({
      value: 0.0005,
      version: 1,
      token: team.rate(1)?.token,
    });
  }, 30_000);
});
