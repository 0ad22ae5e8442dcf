// The Parameters panel: typed controls from the scenario's specs, validation, and reset.
// @vitest-environment happy-dom

import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import { belongsToFile, type ParameterSpec, type Parameters } from "#beam/world/scenario.ts";
import { loadScenario } from "#catalog/load-scenario.ts";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runStore } from "../../state/hooks.ts";
import { EMPTY_RUN } from "../../state/run-store.ts";
import { SessionProvider } from "../../state/session-context.tsx";
import { ParametersPopover } from "./parameters-popover.tsx";

const SPECS: readonly ParameterSpec[] = [
  { name: "nodes", title: "Nodes", initial: 5, min: 1, max: 20, isWhole: true },
  { name: "sampler", title: "Sampler", initial: "tpe", choices: ["random", "tpe"] },
  { name: "adopted", title: "Supervised", initial: false },
];

afterEach(() => {
  cleanup();
  runStore.setState(EMPTY_RUN, true);
});

function show(parameterSpecs: readonly ParameterSpec[], set: Parameters = {}, scenario = "without-preset") {
  const defaults = Object.fromEntries(parameterSpecs.map(({ name, initial }) => [name, initial]));
  runStore.setState({
    assigns: { run: { ...runFixture(), scenario, parameterSpecs, parameters: { ...defaults, ...set } } },
  });
  const { subject, calls } = recordingSession();
  render(
    <SessionProvider session={subject}>
      <ParametersPopover
        label="Parameters"
        triggerRef={{ current: document.body as never }}
        isOpen={true}
        onOpenChange={() => undefined}
      />
    </SessionProvider>,
  );
  return calls;
}

const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
const submit = () => fireEvent.submit(screen.getByRole("form", { name: "Scenario parameters" }));
const reset = () => fireEvent.click(screen.getByRole("button", { name: "Reset to defaults" }));

test("restarts the run with the typed values that differ from the defaults", () => {
  const calls = show(SPECS, { nodes: 7, sampler: "random" });
  type("Sampler", "tpe");
  fireEvent.click(screen.getByRole("checkbox", { name: "Supervised" }));
  submit();
  expect(calls).toEqual([["openRun", { parameters: { nodes: 7, adopted: true } }]]);
});

test("a new seed is applied together with the parameters", () => {
  const calls = show(SPECS);
  type("Nodes", "3");
  type("Seed", "7");
  submit();
  expect(calls).toEqual([["openRun", { parameters: { nodes: 3 }, seed: 7 }]]);
});

test.each(["0", "21", "2.5", ""])("refuses %j nodes and says what is allowed", (text) => {
  const calls = show(SPECS);
  type("Nodes", text);
  submit();
  expect(screen.getByRole("alert").textContent).toBe("Enter a whole number, 1 to 20.");
  expect(calls).toEqual([]);
});

test("reset restarts a run that has other values, and keeps those that the code is written for", () => {
  const hostNames = { name: "hostNames", title: "Host names", initial: true, survivesReset: true };
  const calls = show([...SPECS, hostNames], { nodes: 7, hostNames: false });
  reset();
  expect(calls).toEqual([["openRun", { parameters: { hostNames: false } }]]);
});

test("reset only drops the edits when the run has the defaults", () => {
  const calls = show(SPECS);
  type("Nodes", "9");
  reset();
  expect(screen.getByLabelText<HTMLInputElement>("Nodes").value).toBe("5");
  expect(calls).toEqual([]);
});

test("every parameter that is not chosen with a file has a control that shows its default", () => {
  // Presets of the platform share most of their parameters.
  const seen = new Set<string>();
  for (const { id, parameters } of SCENARIOS) {
    const unseen = parameters.filter((spec) => !seen.has(JSON.stringify(spec)));
    for (const spec of unseen) seen.add(JSON.stringify(spec));
    show(unseen);
    for (const { title, initial } of unseen.filter((spec) => !belongsToFile(spec) && spec.name !== "with")) {
      const control = screen.getByLabelText<HTMLInputElement>(title);
      expect(typeof initial === "boolean" ? control.checked : control.value, `${id}: ${title}`).toBe(
        typeof initial === "boolean" ? initial : String(initial),
      );
    }
    cleanup();
  }
});

test("the form begins with the scenario's main parameters, and folds all others but the seed", () => {
  const withMain = SUMMARIES.filter(({ mainParameters }) => mainParameters !== undefined);
  for (const { id, mainParameters } of withMain) {
    const names = SCENARIOS.find((one) => one.id === id).parameters.map(({ name }) => name);
    expect(names, id).toEqual(expect.arrayContaining([...mainParameters]));
  }
  const id = "hierarchical-consensus";
  show(SCENARIOS.find((one) => one.id === id).parameters, {}, id);
  const unfolded = [...document.querySelectorAll("form > .part-field > label")].map((one) => one.textContent);
  expect(unfolded).toEqual(["Hierarchical: cluster size", "Nodes", "Agents per node", "Seed"]);
});

test.each(["platform", "bottleneck", "federated"])(
  "reset restores the preset of %s, whose values the hints name",
  async (id) => {
    const { preset } = SCENARIO_OUTLINES.find((one) => one.id === id);
    const specs = (await loadScenario(id, preset)).value.parameters;
    const resolved = (given: Parameters) => ({ ...defaultsOf(specs), ...given });
    const press = () => fireEvent.click(screen.getByText("Reset to defaults"));
    const untouched = show(specs, resolved(preset), id);
    const [name, value] = Object.entries(preset).at(-1);
    expect(screen.getByText(`${name} · default ${value}`, { exact: false })).toBeDefined();
    press();
    expect(untouched).toEqual([]);
    cleanup();
    const calls = show(specs, preset.with ? { with: preset.with } : {}, id);
    press();
    expect(resolved(calls[0][1].parameters)).toEqual(resolved(preset));
  },
);

test.each([
  ["on other data", { data: "penguins" }, 1, { data: "penguins" }],
  ["whose features forbid the value", {}, 0.3, {}],
])("reset gives no value of the preset to a run %s", (_, set, max, parameters) => {
  const data = SCENARIOS.find(({ id }) => id === "platform").parameters.find(({ name }) => name === "data");
  const calls = show(
    [data, { name: "learningRate", title: "Rate", initial: 0.1, max }],
    { ...set, learningRate: 0.2 },
    "platform",
  );
  reset();
  expect(calls).toEqual([["openRun", { parameters }]]);
});

function showFeatures(scenario: string, ...ids: readonly string[]) {
  const calls = show(
    [...SPECS, { name: "with", title: "Features", initial: "", isSet: true }],
    { with: ids.join() },
    scenario,
  );
  const features = ids.map((id) => ({ id, title: id, summary: "", isFixed: false }));
  act(() => runStore.setState(({ assigns }) => ({ assigns: { run: { ...assigns.run, features } } })));
  return calls;
}

test.each([
  ["without-preset", ["edge"], []],
  ["platform", ["edge", "serving"], ["serving"]],
  ["platform", [], ["serving"]],
])(
  "reset gives %s with %j the features that it opens with, and their values",
  (scenario, running, expected) => {
    const calls = showFeatures(scenario, ...running);
    reset();
    const preset = SUMMARIES.find(({ id }) => id === scenario)?.preset ?? {};
    expect(calls).toEqual([["setFeatures", expected, { parameters: expect.objectContaining(preset) }]]);
  },
);

test("reset turns off a switch that has not been applied yet", () => {
  const calls = showFeatures("without-preset");
  const findSwitch = () => screen.getByLabelText<HTMLInputElement>(/^Edge/);
  fireEvent.click(findSwitch());
  expect(findSwitch().checked).toBe(true);
  reset();
  expect([findSwitch().checked, calls]).toEqual([false, []]);
});
