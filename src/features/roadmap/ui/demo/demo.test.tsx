// The demo's spotlights find their targets on the landing page, and its steps follow the clock until somebody acts.
// @vitest-environment happy-dom

import { readFileSync } from "node:fs";
import { act, cleanup, fireEvent, render, renderHook } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { Run } from "../../../../analysis/run/run.ts";
import { FEATURE_PAGES } from "../../../../catalog/generated/pages.ts";
import { recordingSession } from "../../../../dev/testkit/session-fixture.ts";
import { scenarioNamed } from "../../../../dev/testkit/sim/open-run.ts";
import { resolveParameters } from "../../../../engine/world/scenario.ts";
import { createView, loadView, loadViewExtensions } from "../../../../host/views/index.ts";
import { SessionProvider } from "../../../../web/shell/session-context.tsx";
import { LANDING_RUN } from "../../../../web/state/session-address.ts";
import { STEPS } from "./steps.ts";
import { usePace } from "./use-pace.ts";

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

test("each spotlight finds one element, which holds the drawing pad, and the crash finds the cluster", async () => {
  const scenario = scenarioNamed(LANDING_RUN.scenario, LANDING_RUN.parameters);
  const parameters = resolveParameters(scenario, LANDING_RUN.parameters).value;
  const digits = new Uint8Array(readFileSync("src/platform/mabeam/learning/data/digits.bin"));
  await loadView("overview");
  await loadViewExtensions({ scenario: LANDING_RUN.scenario, features: scenario.features });
  const run = new Run({ scenario, seed: LANDING_RUN.seed, parameters, resources: { digits } });
  run.advance(600_000, Number.POSITIVE_INFINITY);
  const assigns = createView("overview").render(run, { playing: false }, {});
  const { PageComponent } = await FEATURE_PAGES.dashboard.pages.overview();
  const { Extension } = await FEATURE_PAGES.serving.extensions.overview();
  const props = {
    assigns,
    params: {},
    playing: false,
    drawTimeUs: () => 600_000,
    act: vi.fn(),
    select: vi.fn(),
  };
  const { container } = render(
    <SessionProvider session={recordingSession().subject}>
      <Extension Base={PageComponent} {...props} />
    </SessionProvider>,
  );
  const spotlights = STEPS.flatMap(({ spotlight }) => spotlight ?? []);
  expect(spotlights).not.toEqual([]);
  for (const selector of spotlights)
    expect(
      [...container.querySelectorAll(selector)].map(({ textContent }) => textContent),
      selector,
    ).toEqual([expect.stringContaining("Predict a digit")]);
  const subjects = STEPS.flatMap(({ subject }) => subject ?? []);
  expect(subjects.map((selector) => container.querySelectorAll(`${selector} .picture`).length)).toEqual([
    1, 1,
  ]);
}, 60_000);

test("the steps follow by themselves until a click, and the keys also work in the notes' window", () => {
  vi.useFakeTimers();
  const [onEnd, onNotes] = [vi.fn(), vi.fn()];
  const popup = Object.assign(new EventTarget(), { closed: false });
  const { result } = renderHook(() => usePace(onEnd, onNotes, popup));
  const pass = (seconds) => act(() => vi.advanceTimersByTime(1_000 * seconds));
  pass(STEPS[0].seconds - 1);
  expect(result.current.index).toBe(0);
  pass(1);
  expect(result.current.index).toBe(1);
  fireEvent.pointerDown(document.body);
  pass(180);
  expect(result.current).toMatchObject({ index: 1, isAutomatic: false });
  act(() => popup.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" })));
  expect(result.current.index).toBe(2);
});
