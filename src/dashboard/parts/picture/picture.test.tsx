// The kit's tokens follow the virtual clock, and its controls work with keys.
// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runStore } from "../../state/hooks.ts";
import { SessionProvider } from "../../state/session-context.tsx";
import { Control } from "./control.tsx";
import { betweenRims, pointOn } from "./geometry.ts";
import { Flow, Token } from "./links.tsx";
import { MotionContext, useMotion } from "./motion.ts";
import { Pace, paceOf } from "./pace.ts";
import { Picture } from "./picture.tsx";
import { Details, OutcomeText, TopicBar } from "./topic.tsx";

afterEach(cleanup);

const PATH = { from: { x: 0, y: 0 }, to: { x: 100, y: 0 } };

function placesAt(nowUs: number, isReduced: boolean, part: React.ReactNode) {
  const { container } = render(
    <svg aria-hidden="true">
      <MotionContext value={{ drawTimeUs: () => nowUs, isReduced, pace: 0, follow: () => () => undefined }}>
        {part}
      </MotionContext>
    </svg>,
  );
  return [...container.querySelectorAll("[visibility=visible]")].map((one) => one.getAttribute("transform"));
}

test("a token is drawn only while its message is under way", () => {
  const token = <Token {...PATH} sentUs={1_000} arrivesUs={2_000} />;
  expect(placesAt(999, false, token)).toEqual([]);
  expect(placesAt(1_250, false, token)).toEqual(["translate(25.0 0.0)"]);
  expect(placesAt(2_001, false, token)).toEqual([]);
  expect(placesAt(1_250, true, token)).toEqual(["translate(50.0 0.0)"]);
});

test("a flow stands still with reduced motion", () => {
  const flow = <Flow {...PATH} count={2} />;
  expect(placesAt(100_000, false, flow)).not.toEqual(placesAt(200_000, false, flow));
  expect(placesAt(100_000, true, flow)).toEqual(["translate(25.0 0.0)", "translate(75.0 0.0)"]);
});

test("the browser moves a flow without animation frames, and only while the run keeps its speed", async () => {
  const running = new Set<object>();
  const { animate } = Element.prototype;
  Element.prototype.animate = (keyframes, timing) => {
    const animation = { keyframes, ...timing, cancel: () => running.delete(animation) };
    running.add(animation);
    return animation;
  };
  const requestFrame = vi.fn();
  vi.stubGlobal("requestAnimationFrame", requestFrame);
  onTestFinished(() => {
    Element.prototype.animate = animate;
    vi.unstubAllGlobals();
  });
  const picture = (changes: object) => (
    <Pace value={paceOf({ playing: true, speed: 2, seekPercent: null, ...changes })}>
      <Picture label="Flow" description="" playing drawTimeUs={() => 300_000}>
        {() => <Flow {...PATH} count={1} />}
      </Picture>
    </Pace>
  );
  const { rerender, container } = render(picture({}));
  await vi.waitUntil(() => running.size > 0);
  const [first] = running;
  const keyframes = [{ transform: "translate(0px, 0px)" }, { transform: "translate(100px, 0px)" }];
  expect(first).toMatchObject({ keyframes, duration: 600, iterationStart: 0.75 });
  expect(container.innerHTML, "for an export").toContain('transform="translate(75.0 0.0)"');
  rerender(picture({}));
  expect(running.has(first)).toBe(true);
  for (const stop of [{ isLagging: true }, { playing: false }, { seekPercent: 5 }, { speed: Infinity }]) {
    rerender(picture(stop));
    expect(running.size).toBe(0);
    rerender(picture({ slowMotion: 0.5 }));
    expect([...running]).toMatchObject([{ duration: 2_400 }]);
  }
  expect(requestFrame).not.toHaveBeenCalled();
});

test("a path bends by the given distance and ends on the rims", () => {
  expect(pointOn({ ...PATH, bend: 20 }, 0.5)).toEqual({ x: 50, y: -20 });
  expect(betweenRims(PATH, 10, 30)).toEqual({ from: { x: 10, y: 0 }, to: { x: 70, y: 0 } });
});

test("a picture has a text alternative, and Space presses a control without reaching the page", async () => {
  const [onPress, onPageKey] = [vi.fn(), vi.fn()];
  document.addEventListener("keydown", onPageKey, { once: true });
  render(
    <Picture label="Regions" description="Virginia is up." playing={false} drawTimeUs={() => 0}>
      {() => (
        <Control label="Take down Virginia" onPress={onPress}>
          <circle r={5} />
        </Control>
      )}
    </Picture>,
  );
  fireEvent.keyDown(await screen.findByRole("button", { name: "Take down Virginia" }), { key: " " });
  expect([onPress.mock.calls.length, onPageKey.mock.calls.length]).toEqual([1, 0]);
  expect(screen.getByRole("figure", { name: "Regions" }).textContent).toContain("Virginia is up.");
});

test("the outcome is announced when its kind changes, not with every figure", () => {
  const action = { label: "Go", onPress: undefined };
  const { rerender } = render(<TopicBar outcome={{ tone: "neutral", text: "14 ms" }} action={action} />);
  rerender(<TopicBar outcome={{ tone: "neutral", text: "15 ms" }} action={action} />);
  expect(screen.getByRole("status").textContent).toBe("14 ms");
  rerender(<TopicBar outcome={{ tone: "bad", text: "No quorum" }} action={action} />);
  expect(screen.getByRole("status").textContent).toBe("No quorum");
});

test.each([
  ["plays a paused run after its action", {}, {}, ["act", "transport"]],
  ["does not act before a playing run has stopped", { playing: true }, {}, []],
  ["does not interrupt a seek", { seekPercent: 50 }, {}, ["act"]],
  ["leaves the clock to an action that asks for that", {}, { leavesClock: true }, ["act"]],
  ["does nothing while it is disabled", {}, { onPress: undefined }, []],
])("the primary button %s", (_name, run, changes, expected) => {
  const { subject: session, calls } = recordingSession();
  runStore.setState({ assigns: { run: { playing: false, seekPercent: null, ...run } } as never });
  const action = { label: "Go", onPress: () => void session.act({ kind: "heal_all" } as never), ...changes };
  render(
    <SessionProvider session={session}>
      <TopicBar outcome={{ tone: "neutral", text: "" }} action={action} />
    </SessionProvider>,
  );
  fireEvent.click(screen.getByRole("button"));
  expect(calls.map(([name]) => name)).toEqual(expected);
});

test("closed details render nothing", () => {
  render(<Details title="Prices">table</Details>);
  expect(screen.queryByText("table")).toBeNull();
});

test("a playing picture is not drawn again while its time stands still", async () => {
  let nowUs = 0;
  const draw = vi.fn();
  const Probe = () => void useMotion(draw);
  const frames: FrameRequestCallback[] = [];
  vi.stubGlobal("requestAnimationFrame", (callback: FrameRequestCallback) => frames.push(callback));
  render(
    <Picture label="Probe" description="" playing drawTimeUs={() => nowUs}>
      {() => <Probe />}
    </Picture>,
  );
  await vi.waitUntil(() => draw.mock.calls.length > 0);
  draw.mockClear();
  for (nowUs of [5, 5, 6, 6]) for (const frame of frames.splice(0)) frame(0);
  vi.unstubAllGlobals();
  expect(draw.mock.calls.map(([us]) => us)).toEqual([5, 6]);
});

test("a screen reader's status does not keep a sentence that is no longer true", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const show = (text: string, isSteady = false) => (
    <OutcomeText outcome={{ tone: "neutral", text, isSteady }} />
  );
  const { rerender } = render(show("4 agents are starting."));
  const readLater = (): string | null => {
    act(() => vi.advanceTimersByTime(1_000));
    return screen.getByRole("status").textContent;
  };
  expect(readLater()).toBe("4 agents are starting.");
  rerender(show("Heard is 1."));
  expect(readLater()).toBe("");
  rerender(show("Heard is 4.", true));
  expect(readLater()).toBe("Heard is 4.");
});
