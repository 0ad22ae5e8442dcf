// @module-tag slow
/** Kills in a session: who is said to have killed, how another run finds the process, and how the pages write its pid. */

import { expect, it } from "vitest";
import { processAt } from "#analysis/console/process-place.ts";
import { createEventsView } from "#dashboard/pages/events/view/events-view.ts";
import { createRegistryView } from "#dashboard/pages/registry/view/registry-view.ts";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { type IexSession, openIexSession } from "#testing/testkit/iex-session.ts";
import { createInspectorView } from "../views/inspector-view.ts";

const PROGRAM = `sleeper = fn -> spawn(fn -> Process.sleep(:infinity) end) end
{:ok, named} = Agent.start(fn -> 0 end, name: Named)
[_, {:ok, top}] = for name <- [A, B], do: DynamicSupervisor.start_link(name: name, max_restarts: 9)
[_, _, _, {:ok, twin}] = for name <- [A, A, B, B], do: DynamicSupervisor.start_child(name, {Agent, fn -> 0 end})
[_, loose, _] = for _ <- 1..3, do: sleeper.()`;

const targetOf = ({ enter }: IexSession, variable: string): string =>
  String(enter(variable)[0]).replace(/#PID<0\.(\d+)\.0>/, "<n1.$1>");

function kill(session: IexSession, variable: string): string {
  const target = targetOf(session, variable);
  session.driver.act({ kind: "kill_process", target, reason: "kill" });
  return target;
}

it("finds a killed process in an edited program by its name, or by its place among its namesakes", async () => {
  const variables = ["named", "twin", "loose"];
  const first = await openIexSession(PROGRAM);
  const targets = variables.map((variable) => kill(first, variable));
  const places = first.view().reachedInputs.flatMap(({ place }) => place ?? []);
  const found = ({ driver }: IexSession) =>
    places.map((place) => processAt(driver.run.world.nodes, place)?.pid.toString() ?? null);

  const edited = await openIexSession(`Agent.start(fn -> 0 end, name: Early)\n${PROGRAM}`);
  const expected = variables.map((variable) => targetOf(edited, variable));
  expect(expected).not.toEqual(targets);
  expect(found(edited)).toEqual(expected);
  edited.enter("Agent.stop(named)", "DynamicSupervisor.stop(top)");
  expect(found(edited)).toEqual([null, null, expected[2]]);
});

it("says that you killed a process only if it was not the program", async () => {
  const session = await openIexSession(`${PROGRAM}\nProcess.exit(named, :kill)`);
  const { driver } = session;
  const title = (): string =>
    createSupervisionView().render(driver.run, driver.driving(), {}, driver.timeline).crash.cards[0].title;
  expect(title()).toBe("iex killed Named.");
  kill(session, "twin");
  expect(title()).toBe("You killed Agent.");
});

it("writes a pid as the console does in the inspector, Events and Registry, and keeps their targets", async () => {
  const session = await openIexSession(`${PROGRAM}\nsend(loose, {:from, named})`);
  const { run, timeline } = session.driver;
  const [loose, named] = session.enter("loose", "named");
  const render = (view, params) => view.render(run, session.driver.driving(), params, timeline);
  const target = targetOf(session, "loose");
  const inspected = render(createInspectorView(), { target, messages: true });
  expect(inspected).toMatchObject({ target, subtitle: expect.stringContaining(loose) });
  expect(inspected.actions[0].action.target).toBe(target);
  expect(inspected.sections.find(({ title }) => title === "Mailbox").rows[0].text).toBe(`{:from, ${named}}`);
  const names = render(createRegistryView(), { filter: named });
  expect(names.chosen).toMatchObject({
    holder: { pid: targetOf(session, "named") },
    periods: [{ pids: [named] }],
  });

  kill(session, "loose");
  const { rows } = render(createEventsView(), { tab: "trace", filter: loose });
  expect(rows.length).toBeGreaterThan(2);
  const shown = [inspected.facts.map(({ value }) => value), rows, render(createEventsView(), {}).rows];
  expect(JSON.stringify(shown)).not.toMatch(/<n1\.|#PID<1\.|(#PID<[\d.]+>) \1/);
});
