// Figures on real run hosts, each behind a message channel in place of a worker. They play at unlimited speed.
// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import { expose } from "comlink";
import { createRef, type ReactNode } from "react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { readResource } from "#api/node/resources.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { RunHost } from "#worker/run-host.ts";
import { CATALOG_IDS, resolveLink } from "../../state/session-address.ts";
import type { TopicInput, TopicParts } from "../picture/contract.ts";
import { Picture } from "../picture/picture.tsx";
import { embedCode } from "./embed-code.ts";
import { Figure } from "./figure.tsx";
import type { FigureHandle } from "./handle.ts";
import { dashboardLink, embedLink } from "./links.ts";
import { openRenderer } from "./renderer.tsx";
import { type FigureOptions, figureSpec } from "./spec.ts";

const workers = { started: 0, alive: 0, opens: 0 };
const budgets = new Set<number>();

/** The test's window has no `MessageChannel`. */
class Port {
  other: Port;
  onmessage: ((event: unknown) => void) | null = null;
  readonly #listeners = new Set<(event: unknown) => void>();
  addEventListener = (type: string, listener) => type === "message" && this.#listeners.add(listener);
  removeEventListener = (_type: string, listener) => this.#listeners.delete(listener);
  close = () => this.#listeners.clear();
  postMessage(data: unknown): void {
    const { other } = this;
    setTimeout(() => {
      for (const listener of [other.onmessage, ...other.#listeners]) listener?.({ data });
    });
  }
}

class Channel {
  readonly port1 = new Port();
  readonly port2 = new Port();
  constructor() {
    [this.port1.other, this.port2.other] = [this.port2, this.port1];
  }
}

vi.mock("#worker/start-figure-worker.ts", () => ({
  startFigureWorker() {
    const { port1, port2 } = new Channel();
    let isAlive = true;
    const host = new RunHost({
      clock: () => performance.now(),
      loadResource: async (name) => readResource(name),
      defer: (callback, delayMs) => void setTimeout(() => isAlive && callback(), delayMs),
      budgetBytes: 1_000_000,
      cacheCheckpoints(timeline) {
        workers.opens++;
        budgets.add(timeline.recording().budgetBytes);
      },
    });
    expose(host, port2);
    workers.started++;
    workers.alive++;
    const terminate = (): void => {
      isAlive = false;
      workers.alive--;
      port1.close();
    };
    return Object.assign(port1, { terminate });
  },
}));

vi.mock("../use-page.tsx", () => ({
  prefetchPage: () => undefined,
  loadTopic: async () => topicOf,
}));

const crash = (target: string) => ({ kind: "crash_node", target }) as const;

/** Its sentence tells the run's state, and the parameter `press` chooses what its button does. */
function topicOf({
  run,
  params,
  act: give,
  plan,
  rerun,
  playing,
  drawTimeUs,
}: TopicInput<"stage">): TopicParts {
  const presses = {
    act: () => give(crash("n1")),
    plan: () => plan([0, 1].map((i) => ({ atUs: 2_000_000 + i * 100_000, action: crash(`n${i + 1}`) }))),
    rerun: () => rerun({ limit: 5 }),
    refused: () => give(crash("n9")),
  };
  const text = `${run.nowUs} µs, limit ${run.parameters["limit"]}, ${run.events} events: ${run.inputs.map((one) => one.text)}`;
  return {
    outcome: { tone: params["tone"] ?? "neutral", text },
    action: { label: "Go", onPress: presses[params["press"] ?? "act"] },
    picture: (
      <Picture label="State" description="" {...{ playing, drawTimeUs }}>
        {() => <text>{run.nowUs}</text>}
      </Picture>
    ),
  };
}

const BASE = {
  scenario: "rate-limiting",
  page: "stage",
  startUs: 1_000_000,
  endUs: 3_000_000,
  speed: Infinity,
} as const;
const SCRIPTED = [{ atUs: 2_500_000, action: crash("n3") }];
const PATIENT = { timeout: 100_000, interval: 10 };
const observers = new Map<Element, IntersectionObserverCallback[]>();

beforeEach(() => {
  Object.assign(workers, { started: 0, opens: 0 });
  vi.stubGlobal("MessageChannel", Channel);
  vi.stubGlobal(
    "IntersectionObserver",
    class {
      readonly #callback: IntersectionObserverCallback;
      constructor(callback: IntersectionObserverCallback) {
        this.#callback = callback;
      }
      observe = (element: Element) =>
        observers.set(element, [...(observers.get(element) ?? []), this.#callback]);
      disconnect = () => undefined;
    },
  );
});

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  expect(workers.alive, "no worker outlives the last figure").toBe(0);
});

function mount(title: string, options: Partial<FigureOptions> = {}, controls?: () => ReactNode) {
  const [ref, onEnd] = [createRef<FigureHandle>(), vi.fn()];
  render(<Figure spec={figureSpec({ ...BASE, ...options })} {...{ title, ref, onEnd, controls }} />);
  const element = screen.getByRole("region", { name: title });
  const sentence = () => element.querySelector(".topic-outcome")?.textContent;
  return {
    ...within(element),
    handle: ref.current,
    onEnd,
    sentence,
    scroll(isIntersecting: boolean) {
      for (const callback of observers.get(element)) act(() => callback([{ isIntersecting }] as never, null));
    },
    click: (name: string) => fireEvent.click(within(element).getByRole("button", { name })),
    shows: (text: string | RegExp) => waitFor(() => expect(sentence()).toMatch(text), PATIENT),
    ends: (times = 1) => waitFor(() => expect(onEnd).toHaveBeenCalledTimes(times), PATIENT),
  };
}

test.each([
  ["act", /^3000000 µs, limit 10.*n1.*n3/],
  ["plan", /^3999999 µs, limit 10.*n1.*n2.*n3/],
  ["rerun", /^3000000 µs, limit 5, \d+ events: [^,]*n3$/],
])(
  "a press (%s) plays to the end and gives the run that a test reads; Reset undoes it",
  async (press, end) => {
    const options = { params: { press }, inputs: SCRIPTED };
    const headless = await openFigure({ ...BASE, ...options });
    const [opening, pressed] = [headless.read().outcome.text, (await headless.press()).outcome.text];
    expect(pressed).toMatch(end);
    const figure = mount("A", options);
    figure.scroll(true);
    await figure.shows(opening);
    figure.click("Go");
    await figure.ends();
    await figure.shows(pressed);
    figure.click("Reset");
    await figure.shows(opening);
    expect(figure.handle.moment().spec).toEqual(figureSpec({ ...BASE, ...options }));
  },
);

test.each([
  ["without controls keeps", undefined, "good"],
  ["with controls leaves them", () => <p>Goal missed.</p>, "neutral"],
])("a figure %s the colour of the verdict", async (_, controls, tone) => {
  const figure = mount("A", { params: { tone: "good" } }, controls);
  figure.scroll(true);
  await figure.shows(/µs/);
  expect(document.querySelector(".figure-outcome").getAttribute("data-tone")).toBe(tone);
});

test("a press after going back replaces the reader's later actions, and keeps the figure's own", async () => {
  const figure = mount("A", { inputs: SCRIPTED });
  figure.scroll(true);
  await act(() => figure.handle.seek(2_000_000));
  figure.click("Go");
  await figure.ends();
  expect(figure.handle.moment().nowUs).toBe(4_000_000);
  fireEvent.change(figure.getByRole("slider", { name: "Time" }), { target: { value: 10 } });
  expect(figure.queryByText("Computing…")).not.toBeNull();
  await figure.shows(/^1300000 µs/);
  await waitFor(() => expect(figure.queryByText("Computing…")).toBeNull(), PATIENT);
  figure.click("Go");
  await figure.ends(2);
  expect(figure.handle.moment().spec.inputs.map(({ atUs }) => atUs)).toEqual([1_300_001, 2_500_000]);
});

test("figures compute only once they are seen, share two workers, and keep their runs when they lose one", async () => {
  const figures = ["A", "B", "C", "D", "far below"].map((title, seed) =>
    mount(title, { seed, params: { press: "act" } }),
  );
  const [first, ...others] = figures.slice(0, 4);
  expect(workers.started).toBe(0);
  for (const figure of [first, ...others]) figure.scroll(true);
  for (const figure of [first, ...others]) await figure.shows(/^1000000 µs/);
  expect(workers).toEqual({ started: 1, alive: 1, opens: 4 });
  for (const figure of [first, ...others]) {
    figure.click("Go");
    await figure.ends();
  }
  expect([workers.started, ...budgets]).toEqual([2, 1_000_000]);
  const [end, opens] = [first.sentence(), workers.opens];
  await act(() => first.handle.seek(1_500_000));
  await act(() => first.handle.seek(3_000_000));
  expect([first.sentence(), workers.opens]).toEqual([end, opens + 1]);
  await first.ends(2);
  expect(figures.at(-1).handle.moment()).toBeNull();
});

test("a figure off screen waits with playing, but can be brought to its end", async () => {
  const [waiting, ended] = [mount("A"), mount("B")];
  await act(() => waiting.handle.press());
  await act(() => ended.handle.showEnd());
  expect(ended.sentence()).toMatch(/^3000000 µs.*n1/);
  await act(() => waiting.handle.seek(1_000_001).then(waiting.handle.play));
  await act(() => ended.handle.reset());
  expect(waiting.sentence()).toMatch(/^1000001 µs.*n1/);
  waiting.scroll(true);
  await waiting.ends();
});

test.each([
  [{ scenario: "no-such" }, /^This figure could not be opened: .*no-such/],
  [{ parameters: { limit: -1 } }, /^This figure could not be opened: .*limit/],
  [{ params: { press: "refused" } }, /^This figure could not go on: .*n9/],
])("%j is reported in the figure", async (options, message) => {
  const figure = mount("A", options);
  await act(() => figure.handle.press());
  expect(figure.getByRole("alert").textContent).toMatch(message);
});

test("a renderer draws any time of a private run, and rejects once it is closed", async () => {
  const renderer = openRenderer(figureSpec(BASE), 1_200);
  expect((await act(() => renderer.frameAt(1_500_000))).picture.textContent).toBe("1500000");
  expect(await renderer.press()).toBe(true);
  const { spec, presses } = await act(() => renderer.frameAt(2_000_000));
  expect([spec.endUs, presses]).toEqual([3_500_000, [{ atUs: 1_500_000, caption: "Go" }]]);
  const pending = renderer.frameAt(3_000_000);
  act(() => renderer.close());
  await expect(pending).rejects.toThrow("cancelled");
});

test("links hold the run, the moment and the choice of picture", () => {
  const opening = figureSpec({
    ...BASE,
    speed: 0.5,
    parameters: { limit: 5 },
    params: { picture: "a b;c", open: [] },
  });
  const moment = {
    opening,
    spec: { ...opening, inputs: SCRIPTED },
    nowUs: 2_700_000,
    outcome: null,
    steps: [],
  };
  const read = (link: string) => resolveLink(new URL(link).hash, CATALOG_IDS);
  const common = {
    scenario: "rate-limiting",
    lens: "stage",
    speed: 0.5,
    parameters: { limit: 5 },
    viewParams: { picture: "a b;c" },
  };
  const range = { atUs: 1_000_000, untilUs: 3_000_000 };
  expect([dashboardLink(moment), embedLink(moment, false), embedLink(moment, true)].map(read)).toMatchObject([
    { problems: [], address: { ...common, atUs: 2_700_000, untilUs: null, inputs: SCRIPTED } },
    { problems: [], address: { ...common, ...range, inputs: [], display: { frame: "embed" } } },
    {
      problems: [],
      address: { ...common, ...range, inputs: SCRIPTED, display: { frame: "embed", loop: true } },
    },
  ]);
  const playing = { ...moment, opening: { ...opening, button: "Run for 5 s; then stop" } };
  expect(read(embedLink(playing, false)).address.viewParams.button).toBe("Run for 5 s; then stop");
  const code = embedCode("about:blank#a&amp=1", 'A "quoted" <title>');
  expect(code).toContain('src="about:blank#a&amp;amp=1" title="A &quot;quoted&quot; &lt;title>"');
});
