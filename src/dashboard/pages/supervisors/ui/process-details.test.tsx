// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { supervisionFixture } from "#testing/testkit/assigns/supervision.ts";
import type { ExitPreview, SupervisionAssigns, SupervisionFocus } from "#worker/assigns/views.ts";
import type { PageProps } from "../../../page.ts";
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
  fireEvent.click(screen.getByRole("button", { name: "Details" }));
  return given;
}

const part = (name: string | RegExp) => screen.getByRole("region", { name });
const press = (name: string | RegExp) => fireEvent.click(screen.getByRole("button", { name }));

describe("an exit", () => {
  test("is forecast, and is a kill by default", () => {
    const { act } = renderPage();
    expect(part("If agent_07 exits now").textContent).toContain("a permanent child is always restarted");
    press("Exit agent_07");
    expect(act).toHaveBeenCalledWith({ kind: "kill_process", target: "<n4.17>", reason: "kill" });
  });
  test("is forecast and given with any reason, until the details are closed", () => {
    const { act, setParams } = renderPage();
    fireEvent.change(screen.getByLabelText("Exit reason"), { target: { value: "shutdown" } });
    expect(setParams).toHaveBeenLastCalledWith(expect.objectContaining({ at: AT, reason: "shutdown" }));
    press("Exit agent_07");
    expect(act).toHaveBeenCalledWith({ kind: "exit_process", target: "<n4.17>", reason: "shutdown" });
    press("Details");
    expect(setParams).toHaveBeenLastCalledWith(expect.objectContaining({ reason: undefined }));
  });
  test("with an invalid reason says what is wrong, and is not given", () => {
    const { act } = renderPage({
      focus: { ...focus, exit: { ...exit, problem: '"Oops" is not an exit reason' } },
    });
    expect(part("If agent_07 exits now").textContent).toContain("is not an exit reason");
    press("Exit agent_07");
    expect(act).not.toHaveBeenCalled();
  });
  test("of another row is not shown while the worker has not answered", () => {
    renderPage({ focus: { ...focus, row: "n1/node_sup" } });
    expect(part("If agent_07 exits now").textContent).not.toContain("always restarted");
  });
});

test("each step of the last crash, and each time that the supervisor gave up, leads to its event", () => {
  const { select } = renderPage();
  press("agent_08 exited with reason killed");
  expect(select).toHaveBeenLastCalledWith("n4#77");
  press("agent_sup gave up at restart 4 in 5 s");
  expect(select).toHaveBeenLastCalledWith("n4#60");
});

test("an incarnation has its length, its reason and who stopped it", () => {
  renderPage();
  expect(part("Incarnations of agent_07").textContent).toMatch(
    /<n4.17> is alive.*<n4.16> lived 799\sms, and exited with reason shutdown, stopped by its supervisor/,
  );
});

test("the restart intensity says what is used, and until when each restart counts", () => {
  renderPage();
  const text = part("Restart intensity of agent_sup").textContent;
  expect(text).toContain("2 of 3 restarts used within 5 s. agent_sup would give up at restart 4.");
  expect(text).toMatch(/11\.402\ssRestart 1 counts until t\s17\.000\ss/);
});

test("the child specification is explained", () => {
  renderPage();
  expect(part("Child specification of agent_07").textContent).toMatch(
    /^Child.*Restart \w+: it .*agent_sup is \w+: /,
  );
});

test("the orphans of all nodes are listed by name, and can be selected", () => {
  const { select } = renderPage({ orphanNames: { "<n2.31>": "Parcel.Audit" } });
  fireEvent.click(within(part("2 unsupervised processes")).getByText("Parcel.Audit"));
  expect(select).toHaveBeenCalledWith("<n2.31>");
});
