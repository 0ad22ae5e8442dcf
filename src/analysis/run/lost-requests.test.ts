// @module-tag slow
// Requests that go straight to one process end as done or refused, whatever happens to that process.

import { describe, expect, it } from "vitest";
import { scriptOf } from "#beam/world/fault-script.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { outcomesOf } from "./input-outcomes.ts";
import { Run } from "./run.ts";

describe.each([
  ["kubernetes", { nodes: 3 }, "control_plane", "update the pods"],
  ["multi-region", {}, "dispatcher", "invoke 2 training tasks"],
  ["edge", {}, "agent_04", "set the battery of agent_04 to 5%"],
])("%s", (scenario, parameters, server, request) => {
  const options = { ...optionsFor(scenario, 1, parameters), isLean: true, checks: false };
  const base = new Run(options);

  /** Each status that the request has, event by event. `$` is its process, and `@` the node. */
  function statuses(before: string, after?: string): string[] {
    base.advance(1_000_000, Infinity);
    const node = base.world.nodes.find(({ names }) => names.has(server)).name;
    const plan = [`at 1 s: ${before}`, `at 1.01 s: ${request}`, after ? `at 1.03 s: ${after}` : ""]
      .join("\n")
      .replaceAll("$", `${node}:${server}`)
      .replaceAll("@", node);
    const run = new Run({ ...options, inputs: scriptOf(plan, options.scenario.actions) });
    run.advance(1_005_000, Infinity);
    const seen: string[] = [];
    while (run.world.nowUs < 1_100_000) {
      run.advance(1_100_000, 1);
      const status = outcomesOf(run).find(({ atUs }) => atUs === 1_010_000)?.status;
      if (status !== undefined && status !== seen.at(-1)) seen.push(status);
    }
    return seen;
  }

  it("a request that waits is pending until it is done", () => {
    expect(statuses("suspend $", "resume $")).toEqual(["pending", "done"]);
    expect(statuses("pause @", "resume @")).toEqual(["pending", "done"]);
  });

  it("a request is refused once its process hangs or has exited", () => {
    expect(statuses("hang $")).toEqual(["refused"]);
    expect(statuses("suspend $", "kill $")).toEqual(["pending", "refused"]);
    expect(statuses("pause @", "crash @")).toEqual(["pending", "refused"]);
  });
});
