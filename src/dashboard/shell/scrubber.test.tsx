// Drags the real timeline over a real run host, which works only when the test lets time pass.
// @vitest-environment happy-dom

import { act, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { axisEndUs } from "../parts/strip/strip-axis.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { SessionProvider } from "../state/session-context.tsx";
import { select, setPage } from "../state/ui-store.ts";
import { pressInspectorAction } from "../tools/shortcuts/inspector-action.ts";
import { REST_MS } from "./scrubber.ts";
import { StripSlider } from "./strip-slider.tsx";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const shown = () => runStore.getState().assigns;
const strip = () => screen.getByRole("slider", { name: "Timeline position" });

function pointer(kind: "pointerDown" | "pointerMove" | "pointerUp", second: number, pointerType = "mouse") {
  const endUs = axisEndUs(shown().timeline.branches["main"].frontierUs);
  fireEvent[kind](strip(), {
    clientX: 10 + (1_000 * second * SECOND_US) / endUs,
    clientY: 34,
    button: 0,
    pointerType,
  });
}

/** A run that has played for four seconds, with every frame that the page has shown. */
async function played() {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(1_020);
  HTMLElement.prototype.setPointerCapture = () => undefined;
  const page = await openLivePage("supervision-basics", 1_000);
  act(() => runStore.setState({ connection: { kind: "live" } }));
  render(
    <SessionProvider session={page.session}>
      <StripSlider />
    </SessionProvider>,
  );
  const seen = new Map<number, ReturnType<typeof shown>>();
  const playTo = async (us: number) => {
    await page.session.transport({ kind: "run_until", us });
    do {
      await page.pass(250);
      if (!seen.has(shown().run.nowUs)) seen.set(shown().run.nowUs, shown());
    } while (shown().run.playing);
  };
  await page.session.transport({ kind: "speed", speed: 1 });
  await playTo(4 * SECOND_US);
  const settle = async () => {
    for (let frames = 0; frames < 4; frames++) await page.pass(100);
  };
  /** Presses at the end, and drags to a second without letting go. */
  const dragTo = async (second: number, pointerType?: string) => {
    pointer("pointerDown", 3.9, pointerType);
    await settle();
    pointer("pointerMove", second, pointerType);
  };
  return { ...page, seen, settle, dragTo, lens: uiStore.getState().lens };
}

test("a drag shows whole recorded frames without the worker, and the exact state when it rests", async () => {
  const { dragTo, seen, lens, run, settle, session, worker } = await played();
  await dragTo(3, "touch");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const transport = vi.spyOn(worker.host, "transport");
  for (const second of [2.2, 1.6, 0.7, 1.3]) {
    pointer("pointerMove", second, "touch");
    const { nowUs, seekPercent } = shown().run;
    expect(Math.abs(nowUs - second * SECOND_US)).toBeLessThan(0.2 * SECOND_US);
    expect(shown()[lens]).toBe(seen.get(nowUs)[lens]);
    expect(shown().timeline).toMatchObject({ nowUs, frontierUs: 4 * SECOND_US });
    expect(seekPercent).not.toBeNull();
    act(() => vi.advanceTimersByTime(REST_MS - 1));
  }
  expect(transport).not.toHaveBeenCalled();
  expect(session.linkHash()).toContain("t=1.3&");
  act(() => vi.advanceTimersByTime(1));
  vi.useRealTimers();
  await settle();
  expect(runStore.getState().scrub).toBeUndefined();
  expect(shown().run).toEqual(worker.run());
  expect(shown().run).toMatchObject({
    nowUs: 1.3 * SECOND_US,
    hashAtUs: 1.3 * SECOND_US,
    hash: run().world.hash(),
  });

  for (let presses = 0; presses < 9; presses++)
    fireEvent.keyDown(strip(), { key: "ArrowRight", repeat: true });
  expect(Math.abs(shown().run.nowUs - 2.2 * SECOND_US)).toBeLessThan(0.2 * SECOND_US);
  fireEvent.keyUp(strip(), { key: "ArrowRight" });
  await settle();
  expect(shown().run).toMatchObject({ nowUs: 2.2 * SECOND_US, seekPercent: null });
});

test("a click on the timeline, or a page's jump, shows the recorded frame before the worker has moved", async () => {
  const { seen, lens, settle } = await played();
  const click = (second: number) => {
    pointer("pointerDown", second);
    pointer("pointerUp", second);
  };
  const jump = (second: number) => act(() => runStore.getState().jumpTo(second * SECOND_US));
  for (const [go, second] of [
    [click, 1.3],
    [jump, 3],
  ] as const) {
    go(second);
    expect(Math.abs(shown().run.nowUs - second * SECOND_US)).toBeLessThan(0.2 * SECOND_US);
    expect(shown()[lens]).toBe(seen.get(shown().run.nowUs)[lens]);
    await settle();
    expect(shown().run).toMatchObject({ nowUs: second * SECOND_US, seekPercent: null });
  }
});

test("commands during a drag apply where the pointer was, in order, and a branch shows no other future", async () => {
  const { dragTo, settle, session, seen, lens } = await played();
  await dragTo(1.3);
  const journal = session.client.journal();
  const acted = session.act({ kind: "crash_node", target: "n1" });
  const stepped = session.transport({ kind: "step_time", us: 1_000 });
  pointer("pointerMove", 3);
  pointer("pointerUp", 3);
  await settle();
  await stepped;
  expect([await acted, (await journal).value.untilUs]).toEqual([true, 1.3 * SECOND_US]);
  expect(shown().timeline).toMatchObject({ branch: "b2", nowUs: 1_301_001, inputs: [{ atUs: 1_300_001 }] });

  await session.goOn(4 * SECOND_US, true);
  await settle();
  await dragTo(3);
  expect(shown().run.inputs).toHaveLength(1);
  pointer("pointerMove", 0.7);
  expect(shown()[lens]).toBe(seen.get(shown().run.nowUs)[lens]);
  expect(shown().run.nowUs).toBeLessThan(SECOND_US);

  const dropped = session.act({ kind: "crash_node", target: "n1" });
  await session.openRun({ seed: 7 });
  expect(await dropped).toBe(false);
  await settle();
  await session.goOn(4 * SECOND_US, true);
  await settle();
  await dragTo(2);
  expect(shown().run).toMatchObject({ seed: 7, inputs: [] });
});

test("views that were not recorded are never taken from another moment, and keys wait for the exact inspector", async () => {
  const { dragTo, settle, session, lens } = await played();
  act(() => select(uiStore, "n1"));
  await settle();
  await dragTo(2.2);
  expect(shown().inspector).toBeUndefined();
  const pressed = vi.spyOn(session, "actFromInspector");
  pressInspectorAction({ session, runStore, uiStore }, "X");
  expect(pressed).not.toHaveBeenCalled();
  pressed.mockResolvedValue(true);
  await settle();
  expect([pressed.mock.calls.length, shown().run.nowUs]).toEqual([1, 2.2 * SECOND_US]);

  act(() => setPage(uiStore, "processes"));
  await settle();
  pointer("pointerMove", 0.7);
  expect([shown().run.nowUs, lens in shown(), "processes" in shown()]).toEqual([
    2.2 * SECOND_US,
    false,
    true,
  ]);
  pointer("pointerUp", 0.7);
  await settle();
  expect(shown().run).toMatchObject({ nowUs: 0.7 * SECOND_US, seekPercent: null });
});
