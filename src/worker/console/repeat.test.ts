// @module-tag slow
/** A session's inputs, repeated after a change to a comment and after real changes. */

import { expect, it } from "vitest";
import { readTranscript } from "#analysis/console/transcript.ts";
import { type IexSession, openIexSession } from "#testing/testkit/iex-session.ts";
import { repeatInputs } from "./repeat.ts";
import { stepToAnswer } from "./requests.ts";

const lamp = (init = ":on"): string => `defmodule Lamp do
  use Agent
  def start_link(_), do: Agent.start_link(fn -> ${init} end, name: Lamp)
  def boot, do: Supervisor.start_link([Lamp], strategy: :one_for_one)
  def smash, do: Process.exit(Process.whereis(Lamp), :kill)
  def look(node \\\\ node()), do: Agent.get({Lamp, node}, & &1)
end`;

const wait = ({ driver }: IexSession, seconds: number) =>
  driver.command({ kind: "step_time", us: seconds * 1_000_000 });

const lampOf = ({ driver }: IexSession): string => String(driver.run.world.nodes[0].names.get("Elixir.Lamp"));

const transcriptsOf = ({ driver: { run } }: IexSession) =>
  run.world.nodes.map((node) => readTranscript(run.world.nodes, node).lines);

async function repeat(earlier: IexSession, text: string, nodes = 1) {
  const session = await openIexSession(text, { parameters: { nodes } });
  const inputs = earlier.view().reachedInputs;
  const { value: repeated } = repeatInputs(session.driver, inputs, 0);
  stepToAnswer(session.driver, "n1");
  const answers = session.view().lines.filter(({ kind }) => kind === "result" || kind === "error");
  return { ...session, inputs, repeated, answers: answers.map((line) => line.text) };
}

it("gives the same lines at the same times after a change to a comment, also the second time", async () => {
  const first = await openIexSession(lamp("node()"), { parameters: { nodes: 3 } });
  const { driver, enter } = first;
  enter("receive do x -> x end", ":queued");
  wait(first, 1);
  driver.act({ kind: "interrupt_console", target: "n1" });
  enter("Lamp.boot()");
  driver.act({ kind: "console", target: "n2", text: "Lamp.boot()" });
  for (let count = 0; count < 4; count++) {
    wait(first, 3);
    enter("Lamp.smash()");
  }
  wait(first, 6);
  driver.act({ kind: "suspend_process", target: lampOf(first) }, 2_000_000);
  enter("{Lamp.look(), Lamp.look(:n2), :rand.uniform(1000), System.monotonic_time()}");
  driver.act({ kind: "crash_node", target: "n2" });
  wait(first, 1);
  expect(enter("Node.list()")).toEqual(["[:n3]"]);

  const second = await repeat(first, `${lamp("node()")}\n# once`, 3);
  expect(new Set(second.inputs.map(({ action }) => action.kind)).size).toBe(5);
  expect(second.answers.at(-2)).toMatch(/^\{:n1, :n2,/);
  expect(transcriptsOf(second)).toEqual(transcriptsOf(first));
  expect(transcriptsOf(await repeat(second, `${lamp("node()")}\n# twice`, 3))).toEqual(transcriptsOf(first));
});

it("waits for an entry that has become slower, and keeps the later distances", async () => {
  const first = await openIexSession(lamp());
  first.enter("Lamp.boot()");
  first.driver.act({ kind: "kill_process", target: lampOf(first), reason: "kill" });
  wait(first, 4);
  first.enter("Lamp.look()");
  const { inputs, repeated, answers } = await repeat(
    first,
    lamp("spawn(fn -> 1 end); Process.sleep(3000); :slow"),
  );
  expect(repeated.map(({ whyMissed }) => whyMissed)).toEqual([undefined, undefined, undefined]);
  expect(repeated[1].atUs).toBeGreaterThan(3_000_000);
  expect(repeated[2].atUs - repeated[1].atUs).toBe(inputs[2].atUs - inputs[1].atUs);
  expect(answers.at(-1)).toBe(":slow");
});

it("skips an input whose process or node is missing, and goes on", async () => {
  const first = await openIexSession(lamp(), { parameters: { nodes: 2 } });
  first.enter("Lamp.boot()");
  first.driver.act({ kind: "kill_process", target: lampOf(first), reason: "kill" });
  first.driver.act({ kind: "console", target: "n2", text: "1" });
  first.enter(":last");
  const { repeated, answers } = await repeat(first, "defmodule Lamp do\n  def boot, do: :none\nend");
  expect(repeated.map(({ whyMissed }) => whyMissed)).toEqual([
    undefined,
    "this run has no such process",
    expect.stringContaining("n2"),
    undefined,
  ]);
  expect(answers).toEqual([":none", ":last"]);
});
