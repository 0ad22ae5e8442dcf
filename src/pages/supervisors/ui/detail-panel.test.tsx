// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { supervisionFixture } from "../../../dev/testkit/assigns/supervision.ts";
import type { ExitPreview, SupervisionAssigns, SupervisionFocus } from "../../../host/assigns/views.ts";
import type { PageProps } from "../../../web/page.ts";
import { PageComponent } from "./supervision-page.tsx";

afterEach(cleanup);

const AT = "n4/node_sup/agent_sup/agent_07";
const SUPERVISOR = "n4/node_sup/agent_sup";
const tree = supervisionFixture();

const exit: ExitPreview = {
  row: AT,
  problem: null,
  reason: "killed",
  orderly: false,
  explanation: "Somebody sent exit(pid, kill).",
  lines: ["agent_sup restarts agent_07: a permanent child is always restarted."],
  marks: { [AT]: "restarts", [SUPERVISOR]: "gives_up_restarts" },
};
const focus: SupervisionFocus = {
  row: AT,
  exit,
  incarnations: [
    {
      number: 3,
      pid: "<n4.17>",
      bornUs: 12_201_000,
      diedUs: null,
      reason: null,
      explanation: null,
      ended: null,
      event: "n4#90",
    },
    {
      number: 2,
      pid: "<n4.16>",
      bornUs: 11_402_000,
      diedUs: 12_201_000,
      reason: "shutdown",
      explanation: "An orderly stop.",
      ended: "stopped",
      event: "n4#80",
    },
  ],
  last: [
    {
      atUs: 12_201_000,
      text: "agent_08 exited with reason killed",
      event: "n4#77",
    },
  ],
  giveUps: [{ atUs: 9_000_000, text: "gave up at restart 4 in 5 s", event: "n4#60" }],
};

function renderPage(over: Partial<SupervisionAssigns> = {}, more: Partial<PageProps<"supervision">> = {}) {
  const given: PageProps<"supervision"> = {
    assigns: { ...tree, preview: exit, focus, ...over },
    selection: "<n4.17>",
    select: vi.fn(),
    act: vi.fn(),
    params: {},
    setParams: vi.fn(),
    drawTimeUs: () => 12_345_000,
    playing: false,
    theme: "light",
    ...more,
  };
  render(<PageComponent {...given} />);
  fireEvent.change(screen.getByLabelText("View"), { target: { value: "table" } });
  return given;
}

const details = () => screen.getByRole("region", { name: /^Details of/ });
const part = (name: string | RegExp) => within(details()).getByRole("region", { name });
const rowOf = (id: string) => document.querySelector<HTMLElement>(`[data-row="${id}"]`) as HTMLElement;

describe("looking at a row", () => {
  test("begins with the selected process, and asks the worker for it", () => {
    const { setParams } = renderPage();
    expect(details().getAttribute("aria-label")).toBe("Details of agent_07");
    expect(setParams).toHaveBeenLastCalledWith({ at: AT, reason: "killed" });
  });
  test("moves with the keys", () => {
    const { setParams } = renderPage();
    rowOf(AT).focus();
    fireEvent.keyDown(rowOf(AT), { key: "ArrowUp" });
    expect(setParams).toHaveBeenLastCalledWith({ at: SUPERVISOR, reason: "killed" });
    expect(details().getAttribute("aria-label")).toBe("Details of agent_sup");
  });
  test("shows nothing old while the worker has not answered", () => {
    renderPage({ focus: { ...focus, row: "n1/node_sup" } });
    expect(details().textContent).not.toContain("always restarted");
  });
});

describe("what if", () => {
  test("marks in words what would become of each row", () => {
    renderPage();
    expect(rowOf(AT).textContent).toContain("running, would be: restarted");
    expect(rowOf(SUPERVISOR).textContent).toContain("would be: giving up, and restarted");
    expect(rowOf("n1/node_sup").textContent).not.toContain("would be");
  });
  test("kills by default", () => {
    const { act } = renderPage();
    expect(part("If agent_07 exits now").textContent).toContain("a permanent child is always restarted");
    fireEvent.click(within(part("If agent_07 exits now")).getByRole("button", { name: "Kill agent_07" }));
    expect(act).toHaveBeenCalledWith({ kind: "kill_process", target: "<n4.17>", reason: "kill" });
  });
  test("asks with another reason, and ends with just that", () => {
    const { act, setParams } = renderPage();
    fireEvent.click(screen.getByRole("radio", { name: "shutdown" }));
    expect(setParams).toHaveBeenLastCalledWith({ at: AT, reason: "shutdown" });
    fireEvent.click(screen.getByRole("button", { name: "Exit agent_07 with shutdown" }));
    expect(act).toHaveBeenCalledWith({ kind: "exit_process", target: "<n4.17>", reason: "shutdown" });
  });
  test("says what is wrong with a reason, and does nothing with it", () => {
    renderPage({ focus: { ...focus, exit: { ...exit, problem: '"Oops" is not an exit reason' } } });
    expect(part("If agent_07 exits now").textContent).toContain("is not an exit reason");
    const buttons = within(part("If agent_07 exits now")).getAllByRole("button");
    expect(buttons.map((button) => (button as HTMLButtonElement).disabled)).toEqual([true]);
  });
});

describe("the past", () => {
  test("each step leads to its event", () => {
    const { select } = renderPage();
    fireEvent.click(screen.getByRole("button", { name: "agent_08 exited with reason killed" }));
    expect(select).toHaveBeenCalledWith("n4#77");
  });
  test("lists incarnations with reason, time lived and who took them along", () => {
    renderPage();
    const lives = within(part("Incarnations of agent_07")).getAllByRole("listitem");
    expect(lives[0]?.textContent).toContain("alive");
    expect(lives[1]?.textContent).toContain("shutdown");
    expect(lives[1]?.textContent).toMatch(/lived 799\sms, stopped by its supervisor/);
  });
  test("says when there is none", () => {
    renderPage({ focus: { ...focus, last: [], incarnations: [] } });
    expect(part("Last crash").textContent).toContain("none of the recent crashes");
  });
});

describe("the budget over time", () => {
  test("stands in words beside the picture: used, next, and until when each restart counts", () => {
    renderPage();
    const text = part("Restart intensity of agent_sup").textContent ?? "";
    expect(text).toContain("2 of 3 restarts used within 5 s, one left");
    expect(text).toContain("would make agent_sup give up");
    expect(text).toMatch(/t\s11\.402\ss, expires at t\s17\.000\ss/);
  });
  test("places ticks by virtual time, and tells which still count", () => {
    const restartsUs = [5_500_000, 11_402_000];
    const row = tree.rows[SUPERVISOR];
    if (row === undefined) throw new Error("no supervisor");
    const budget = { used: 1, max: 3, periodS: 5, restartsUs };
    renderPage({ rows: { ...tree.rows, [SUPERVISOR]: { ...row, budget } } });
    const ticks = [...part("Restart intensity of agent_sup").querySelectorAll<SVGElement>(".budget-tick")];
    expect(ticks.map((tick) => tick.dataset["counts"])).toEqual(["false", "true"]);
    const [left = 0, right = 0] = ticks.map((tick) => Number(tick.getAttribute("x")));
    expect(left).toBeLessThan(right);
  });
  test("of a supervisor that is looked at itself: also when it gave up", () => {
    const { select } = renderPage({ focus: { ...focus, row: SUPERVISOR } }, { selection: "<n4.16>" });
    fireEvent.click(screen.getByRole("button", { name: "agent_sup gave up at restart 4 in 5 s" }));
    expect(select).toHaveBeenCalledWith("n4#60");
  });
});

test("the details can be put away", () => {
  renderPage();
  const toggle = within(details()).getByRole("button", { expanded: true });
  fireEvent.click(toggle);
  expect(toggle.getAttribute("aria-expanded")).toBe("false");
  expect(within(details()).queryByRole("radio")).toBeNull();
});
