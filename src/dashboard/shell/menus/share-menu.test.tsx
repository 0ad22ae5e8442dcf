// The Share menu as a person uses it: what it offers, what it asks of the session, what it says when that fails.
// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { EXPORT_FORMATS, type FormatFacts } from "#analysis/exports/formats.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { EMPTY_RUN } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";
import { SessionProvider } from "../../state/session-context.tsx";
import { INITIAL_UI } from "../../state/ui-store.ts";
import { PopoverButton } from "../popover-button.tsx";

await import("./index.tsx");

const saved: string[] = [];

beforeEach(() => {
  vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(function (this: HTMLAnchorElement) {
    saved.push(this.download);
  });
});

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  saved.length = 0;
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(INITIAL_UI, true);
});

async function openShare(session: Session): Promise<void> {
  runStore.setState({ assigns: { run: runFixture() } });
  render(
    <SessionProvider session={session}>
      <PopoverButton label="Share" overlay="share" isMenu={true}>
        Share
      </PopoverButton>
    </SessionProvider>,
  );
  fireEvent.click(screen.getByRole("button", { name: "Share" }));
  await screen.findByRole("menuitem", { name: /^Copy link/ });
}

async function openFormats(): Promise<void> {
  fireEvent.click(screen.getByRole("menuitem", { name: /^Export…/ }));
  await screen.findByRole("menuitem", { name: /^Journal/ });
}

async function open(session: Session): Promise<void> {
  await openShare(session);
  await openFormats();
}

describe("the Share menu", () => {
  test("offers the files of a figure, and behind one entry every format with the programs that open it", async () => {
    await openShare(recordingSession().subject);
    for (const name of [/^Printable/, /^Embed/, /^SVG/, /^PNG/, /^Steps for slides/, /^Video/])
      expect(screen.getByRole("menuitem", { name })).toBeDefined();
    expect(screen.queryByRole("menuitem", { name: /^Journal/ })).toBeNull();
    await openFormats();
    for (const { title, opensIn, holds } of EXPORT_FORMATS as readonly FormatFacts[]) {
      const name = `${title} ${holds === "trace" ? "Newest events only. " : ""}${opensIn}`;
      expect(screen.getByRole("menuitem", { name })).toBeDefined();
    }
  });

  test("shows the link as a QR code", async () => {
    await openShare(recordingSession().subject);
    fireEvent.click(screen.getByRole("menuitem", { name: /^QR code/ }));
    await screen.findByRole("img", { name: "Link to this page, as a QR code" });
    fireEvent.click(screen.getByRole("button", { name: "Close" }));
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  test("saves the file, says its name, closes, and gives the focus back to its button", async () => {
    const { subject, calls } = recordingSession();
    await open(subject);
    fireEvent.click(screen.getByRole("menuitem", { name: /^Samples, CSV/ }));
    await waitFor(() => expect(screen.queryByRole("menuitem", { name: /^Samples, CSV/ })).toBeNull());
    await waitFor(() => expect(saved).toHaveLength(1));
    expect(calls).toEqual([["exportRun", "samples-csv"]]);
    expect(saved).toEqual(["run.samples-csv"]);
    expect(uiStore.getState().notices.map(({ text }) => text)).toEqual(["Saved run.samples-csv."]);
    expect(document.activeElement).toBe(screen.getByRole("button", { name: "Share" }));
  });

  test("saves nothing when the worker has refused, and says so when something else went wrong", async () => {
    const { subject } = recordingSession();
    await open({ ...subject, exportRun: async () => null });
    fireEvent.click(screen.getByRole("menuitem", { name: /^Journal/ }));
    await waitFor(() => expect(screen.queryByRole("menuitem", { name: /^Journal/ })).toBeNull());
    expect(saved).toEqual([]);
    expect(uiStore.getState().notices).toEqual([]);
    cleanup();
    await open({ ...subject, exportRun: () => Promise.reject(new Error("the disk is full.")) });
    fireEvent.click(screen.getByRole("menuitem", { name: /^Journal/ }));
    await waitFor(() => expect(uiStore.getState().notices.length).toBe(1));
    expect(uiStore.getState().notices[0]?.text).toBe("Journal could not be exported: the disk is full.");
  });
});
