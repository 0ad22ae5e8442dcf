// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import type { QueueLane, QueuesAssigns } from "../view/queues-assigns.ts";
import { ageShare, isOverloaded, scaleOf } from "./queue-messages.ts";
import { PageComponent } from "./queues-page.tsx";

afterEach(cleanup);

const LANE: QueueLane = {
  id: "counter",
  node: "n1",
  pid: "<n1.5>",
  policy: "unbounded",
  waitingMax: null,
  waiting: 2_500,
  oldestMs: 4_200,
  timeoutMs: 5_000,
  sentPerSecond: 600,
  servedPerSecond: 500,
  ceilingPerSecond: 500,
  sent: 15_000,
  lost: 0,
  timedOut: 0,
};

function renderPage(assigns: QueuesAssigns, select = vi.fn()) {
  const fixed = {
    params: {},
    setParams: vi.fn(),
    drawTimeUs: () => 0,
    playing: true,
    theme: "light",
  } as const;
  render(<PageComponent assigns={assigns} selection={null} select={select} act={vi.fn()} {...fixed} />);
}

test("a lane says who waits, how long, and selects the server that is waited for", () => {
  const select = vi.fn();
  renderPage({ order: ["counter"], lanes: { counter: LANE }, timeS: [], series: {} }, select);
  const lane = within(screen.getByRole("list", { name: "Servers" })).getByRole("listitem");
  expect(lane.textContent?.replaceAll("\u00a0", " ")).toContain("waiting2 500oldest4.20 sarrival rate600 /s");
  fireEvent.click(screen.getByRole("button", { name: "counter" }));
  expect(select).toHaveBeenCalledWith("<n1.5>");
});

test("a run without lanes says where there are some", () => {
  renderPage({ order: [], lanes: {}, timeS: [], series: {} });
  expect(screen.getByRole("button", { name: "Open the GenServer bottleneck" })).toBeDefined();
});

test("all mailboxes are drawn on one round scale, which a full one never leaves", () => {
  const waiting = (count: number) => ({ ...LANE, waiting: count });
  expect([0, 100, 101, 450, 5_002].map((count) => scaleOf([waiting(count)]))).toEqual([
    100, 100, 200, 500, 10_000,
  ]);
  expect(ageShare(LANE)).toBeCloseTo(0.84, 12);
  expect([isOverloaded(LANE), isOverloaded({ ...LANE, sentPerSecond: 500 })]).toEqual([true, false]);
});
