/** Opens Elixir source as the Playground does, with the page's loader, driver and views. */

import { scenarioOfElixir } from "#api/user-code/elixir/load-elixir.ts";
import { installScenario } from "#api/user-code/install.ts";
import { ensure } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { provideScenario } from "#catalog/load-scenario.ts";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import { createConsoleView } from "#worker/console/console-view.ts";
import { stepToAnswer } from "#worker/console/requests.ts";
import { Driver } from "#worker/driver.ts";
import { loadConsole } from "#worker/load-console.ts";
import { openSpec } from "#worker/open-spec.ts";
import { sessionFileName } from "#worker/session-file.ts";

interface Options {
  readonly fileName?: string;
  readonly parameters?: Parameters;
  readonly inputs?: readonly InputRecord[];
  readonly playing?: boolean;
}

export interface IexSession {
  readonly driver: Driver;
  readonly view: () => ConsoleAssigns;
  /** Gives all entries at once, and returns the text of each answer. */
  readonly enter: (...texts: readonly string[]) => (string | undefined)[];
}

export async function openIexSession(
  text: string,
  { fileName = "main.exs", parameters, inputs = [], playing = false }: Options = {},
): Promise<IexSession> {
  await loadConsole();
  const { id } = installScenario(await scenarioOfElixir({ fileName: sessionFileName(fileName), text }));
  const spec = { scenario: id, seed: 1, inputs, parameters };
  const opened = await openSpec(spec, (name) => Promise.reject(new Error(name)));
  provideScenario(undefined);
  if (!opened.ok) throw new Error(opened.error);
  const run = opened.value;
  const driver = new Driver({ run, clock: () => 0, speed: 1, playing, seekUs: 0, untilUs: undefined });
  const consoleView = createConsoleView();
  const view = (): ConsoleAssigns => consoleView.render(run, driver.driving(), {});
  stepToAnswer(driver, "n1");
  const enter: IexSession["enter"] = (...texts) => {
    const { nextNumber } = view();
    for (const one of texts)
      ensure(driver.act({ kind: "console", target: "n1", text: one }).ok || undefined, "the entry is taken");
    stepToAnswer(driver, "n1");
    const answers = view().lines.filter(({ kind }) => kind === "result" || kind === "error");
    return texts.map((_, index) => answers.findLast(({ number }) => number === nextNumber + index)?.text);
  };
  return { driver, view, enter };
}
