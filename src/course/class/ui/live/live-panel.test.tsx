// @vitest-environment happy-dom

import { render, screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { createStore } from "zustand/vanilla";
import { SessionProvider } from "#dashboard/state/session-context.tsx";
import { openClass } from "./live-class.ts";
import { LivePanel } from "./live-panel.tsx";

vi.mock("./live-class.ts", () => ({ openClass: vi.fn(), forgetClass: vi.fn() }));
vi.mock("./activities/index.ts", () => ({ ACTIVITIES: [] }));
vi.mock("./roster.tsx", () => ({ Roster: () => null }));

test.each([true, false])(
  "a class whose code is known at once shows it only if it is new: %s",
  async (isNew) => {
    const store = createStore(() => ({ status: "live", code: "GRFSQY", isLocked: false, students: [] }));
    vi.mocked(openClass).mockResolvedValue({ isNew, store, relay: { joinUrls: [] }, close() {} });
    render(
      <SessionProvider session={{}}>
        <LivePanel />
      </SessionProvider>,
    );
    await screen.findByRole("complementary", { name: "Live class" });
    expect(screen.queryByLabelText("Join the class") !== null).toBe(isNew);
  },
);
