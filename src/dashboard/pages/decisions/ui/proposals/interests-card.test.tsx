// @vitest-environment happy-dom

import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { InterestsCard } from "./conflict/interests-card.tsx";

afterEach(cleanup);

test("a limit in nanoseconds is shown and typed in milliseconds", () => {
  const act = vi.fn();
  const interest = {
    ...{ id: "fast", title: "Fast", metric: "mean of app.latency", description: "", unit: "ns" },
    ...{ direction: "minimize", limit: 62_500_000, isPastLimit: false, agents: ["agent_01"] },
  } as const;
  render(<InterestsCard interests={[interest]} act={act} />);
  const form = screen.getByRole("form", { name: "Fast" });
  expect(form.textContent).toContain("(at most 62.5 ms)");
  fireEvent.change(screen.getByLabelText("New limit"), { target: { value: "70.1" } });
  fireEvent.submit(form);
  expect(act).toHaveBeenCalledWith(expect.objectContaining({ kind: "set_limit", limit: 70_100_000 }));
});
