// The primary button of the Python page runs Python until a file has been run.
// @vitest-environment happy-dom
import { cleanup, fireEvent, render } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { runStore } from "#dashboard/state/hooks.ts";
import { SessionProvider } from "#dashboard/state/session-context.tsx";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runTemplate } from "./examples.tsx";
import { PageComponent } from "./python-page.tsx";

vi.mock("./examples.tsx", () => ({ Examples: () => null, runTemplate: vi.fn() }));

afterEach(cleanup);

test.each([
  ["python-policy", "Run the policy in Python", "voting-policy.py"],
  ["python-objective", "Run an objective in Python", "objective.py"],
])("the primary button of %s is “%s”", async (scenario, label, fileName) => {
  const { assigns, run } = (await openFigure({ scenario, startUs: 200_000 })).read();
  runStore.setState({ assigns: { run } });
  const page = { assigns, params: {}, selection: null, playing: false, drawTimeUs: () => 0 };
  const { container } = render(
    <SessionProvider session={recordingSession().subject}>
      <PageComponent {...page} />
    </SessionProvider>,
  );
  const button = container.querySelector(".button-primary");
  expect(button.textContent).toBe(label);
  fireEvent.click(button);
  expect(runTemplate).toHaveBeenLastCalledWith(fileName);
});
