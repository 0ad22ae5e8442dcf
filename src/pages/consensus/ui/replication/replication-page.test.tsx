// @vitest-environment happy-dom
import { cleanup, fireEvent, act as inReact, render, screen, within } from "@testing-library/react";
import { useState } from "react";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { consensusFixture } from "../../../../dev/testkit/assigns/consensus.ts";
import { recordingSession } from "../../../../dev/testkit/session-fixture.ts";
import type { ReplicationAssigns } from "../../../../host/assigns/raft-log.ts";
import { SessionProvider } from "../../../../web/shell/session-context.tsx";
import type { Params } from "../../../../web/state/ui-store.ts";
import { PageComponent } from "./replication-page.tsx";

beforeEach(() => {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(1000);
});

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

function renderPage(over: Partial<ReplicationAssigns> = {}, playing = false) {
  const session = recordingSession();
  const act = vi.fn();
  const seen = { params: {}, selection: null, select: vi.fn() };
  function Host({ assigns }: { readonly assigns: ReplicationAssigns }) {
    const [params, setParams] = useState<Params>({});
    const [selection, select] = useState<string | null>(null);
    Object.assign(seen, { params, selection, select });
    return (
      <PageComponent
        assigns={assigns}
        selection={selection}
        select={select}
        act={act}
        params={params}
        setParams={setParams}
        drawTimeUs={() => 9_000_000}
        playing={playing}
        theme="light"
      />
    );
  }
  const page = (changed: Partial<ReplicationAssigns>) => (
    <SessionProvider session={session.subject}>
      <Host assigns={consensusFixture(changed)} />
    </SessionProvider>
  );
  const { rerender } = render(page(over));
  const show = (changed: Partial<ReplicationAssigns>) => rerender(page(changed));
  return { seen, act, calls: session.calls, show };
}

const picture = () => screen.getByRole("application", { name: "Server logs" });
const button = (name: RegExp) => screen.getByRole("button", { name });
const region = (name: string) => within(screen.getByRole("region", { name }));
const press = (...keys: string[]) => {
  for (const key of keys) fireEvent.keyDown(picture(), { key });
};

describe("what is read", () => {
  test("each server has its role, term and vote beside its lane", () => {
    renderPage();
    const heads = within(screen.getByRole("list", { name: "Servers" })).getAllByRole("button");
    expect(heads.map((head) => head.textContent)).toEqual([
      "n1 leader term 3 · voted itself",
      "n2 pre-candidate term 3 · voted n1",
      "n3 leader term 4 · voted itself",
      "n4 follower term 4 · voted n3",
      "n5 down term 4 · voted n3",
    ]);
  });

  test("lanes that appear after the page, when the servers have started, fill its width", () => {
    const { seen, show } = renderPage({ order: [] });
    show({});
    expect(seen.params["count"]).toBeGreaterThan(20);
  });

  test("the sides say who can decide, and a ballot why it was refused", () => {
    renderPage();
    expect(region("Quorum").getByText(/Majority side/).textContent).toBe("✓ Majority side");
    expect(region("Last election").getByText("its own log is further on than that of n3")).toBeDefined();
  });

  test("why nothing can be committed takes the place of how things stand", () => {
    renderPage({ why: "Nothing can be committed: 3 of the 5 voters must agree." });
    expect(screen.getByText(/^Nothing can be committed/, { selector: "p" })).toBeDefined();
    expect(screen.queryByText(/^n3 leads term 4; entries/)).toBeNull();
  });

  test("the table twin has a row for each server, and asks the worker for the entries", () => {
    const { seen } = renderPage();
    fireEvent.click(button(/^Tables/));
    expect(seen.params["table"]).toBe(true);
    const row = within(region("Servers").getByRole("table"))
      .getByRole("rowheader", { name: "n1" })
      .closest("tr");
    expect(row?.textContent).toContain("probe, waiting: match 5, next 6, 1 in flight");
  });
});

describe("by keyboard", () => {
  test("arrows walk entries and servers, and say what they come to", () => {
    renderPage();
    press("ArrowRight");
    const said = () => picture().querySelector("[aria-live]")?.textContent;
    expect(said()).toBe("n1: no entry 8");
    press("ArrowLeft");
    expect(said()).toBe("n1, entry 7, term 3, command, in conflict with the leader's log");
    press("ArrowDown", "ArrowDown");
    expect(said()).toBe("n3, entry 7, term 4, command, committed");
    press("ArrowLeft", "ArrowLeft", "ArrowLeft");
    expect(said()).toBe("n3, entry 4, term 3, configuration, committed");
  });

  test("Enter asks about the entry and selects its server", () => {
    const { seen } = renderPage();
    press("End", "ArrowDown", "ArrowDown", "ArrowLeft", "Enter");
    expect(seen.params["entry"]).toBe("7.4");
    expect(seen.selection).toBe("n3");
  });

  test("keys that are quicker than the worker move the window that was asked for, not the one still shown", () => {
    const { seen } = renderPage({ window: { from: 441, to: 500, last: 500, committed: 500 } });
    const count = Number(seen.params["count"]);
    press("End", "ArrowLeft");
    expect(seen.params["from"]).toBe(501 - count);
    press("Home", "PageDown", "PageDown");
    expect(seen.params["from"]).toBe(1 + 2 * Math.floor(0.8 * count));
  });

  test("single keys rewind, heal and open the form; keys of the page pass", () => {
    const { act, calls } = renderPage();
    press("e");
    expect(calls).toContainEqual(["transport", { kind: "seek", us: 8_079_999 }]);
    press("h");
    expect(act).toHaveBeenCalledWith({ kind: "heal_all", target: "network" });
    press("o");
    expect(screen.getByRole("form", { name: "Propose a value for learning_rate" })).toBeDefined();
    const space = new KeyboardEvent("keydown", { key: " ", bubbles: true, cancelable: true });
    picture().dispatchEvent(space);
    expect(space.defaultPrevented).toBe(false);
  });
});

describe("actions", () => {
  test("act on the selected server and its links", () => {
    const { act } = renderPage();
    fireEvent.click(button(/^n4 follower/));
    const panel = region("Server n4");
    fireEvent.click(panel.getByRole("button", { name: /^Isolate/ }));
    expect(act).toHaveBeenLastCalledWith({ kind: "partition", target: "network", group: ["n4"] });
    fireEvent.click(panel.getByRole("button", { name: /^Crash/ }));
    expect(act).toHaveBeenLastCalledWith({ kind: "crash_node", target: "n4" });
    fireEvent.click(panel.getByRole("button", { name: /^n1-n4/ }));
    expect(act).toHaveBeenLastCalledWith({ kind: "heal_link", target: "n1-n4" });
    fireEvent.click(panel.getByRole("button", { name: /^n3-n4/ }));
    expect(act).toHaveBeenLastCalledWith({ kind: "cut_link", target: "n3-n4" });
  });

  test("the panel follows the leader until a server is acted on or selected, and then stays", () => {
    const { show, seen } = renderPage({ leader: "n1" });
    const shown = () => screen.getByRole("heading", { name: /^Server/ }).textContent;
    show({ leader: "n2" });
    fireEvent.click(region("Server n2").getByRole("button", { name: /^Crash/ }));
    show({ leader: "n3" });
    expect(shown()).toBe("Server n2");
    fireEvent.click(button(/^n4 follower/));
    inReact(() => seen.select(null));
    expect(shown()).toBe("Server n4");
  });

  test("figures and panels that grow come after a server's buttons, which therefore do not move", () => {
    const { servers } = consensusFixture();
    renderPage({ leader: "n1", servers: { ...servers, n1: { ...servers.n1, waiting: 2 } } });
    const panel = screen.getByRole("region", { name: "Server n1" });
    expect(panel.lastElementChild?.textContent).toContain("Pending requests2");
    expect(panel.previousElementSibling).toBeNull();
  });

  test("orders to the servers wait until one runs that could take them, and say why", () => {
    const { act } = renderPage();
    for (const name of [/^Align timers/, /^Campaign/, /^Make leader/]) {
      expect((button(name) as HTMLButtonElement).disabled).toBe(true);
      expect(button(name).title).toContain("No Raft server is running");
    }
    press("a", "v", "l");
    expect(act).not.toHaveBeenCalled();
  });

  test("where the world takes orders they are sent as they are agreed", () => {
    const { act } = renderPage({ canOrder: true });
    fireEvent.click(button(/^Align timers/));
    expect(act).toHaveBeenLastCalledWith({ kind: "align_timers", target: "network" });
    fireEvent.click(button(/^n4 follower/));
    press("v");
    expect(act).toHaveBeenLastCalledWith({ kind: "campaign", target: "n4" });
    press("l");
    expect(act).toHaveBeenLastCalledWith({ kind: "transfer_leadership", target: "n4" });
  });

  test("a term leads to just before its election", () => {
    const { calls } = renderPage();
    fireEvent.click(button(/^term 3/));
    expect(calls).toContainEqual(["transport", { kind: "seek", us: 439_999 }]);
  });
});

describe("without a replicated log", () => {
  test("there is one sentence, and a way to a scenario that has one", () => {
    renderPage({ hasConsensus: false, order: [], servers: {} });
    expect(screen.getByText("This scenario has no replicated log")).toBeDefined();
    fireEvent.click(button(/^Open a Raft scenario/));
    expect(location.hash).toBe("#/run/learning-cluster?lens=consensus");
    location.hash = "";
  });

  test.each([
    [true, "The nodes are starting"],
    [false, "Press Play"],
  ])("before the nodes start nothing is claimed (playing: %s)", (playing, words) => {
    renderPage({ order: [], servers: {} }, playing);
    expect(screen.getByText("No Raft server is running yet")).toBeDefined();
    expect(document.querySelector(".topic-bar .topic-outcome")?.textContent).toContain(words);
    expect(button(/^Rewind to the election/).getAttribute("aria-disabled")).toBe("true");
  });
});
