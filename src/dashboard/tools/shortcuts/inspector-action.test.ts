// Keys that are pressed while the inspector is still being fetched.

import { expect, test, vi } from "vitest";
import { inspectorFixture } from "#testing/testkit/assigns/inspector.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingClient, recordingSession } from "#testing/testkit/session-fixture.ts";
import { NOT_LOADED } from "#worker/load-code.ts";
import { countOpenRequest, createRunStore } from "../../state/run-store.ts";
import { createSession } from "../../state/session.ts";
import { createUiStore, select } from "../../state/ui-store.ts";
import { pressInspectorAction } from "./inspector-action.ts";
import { shortcutFor } from "./shortcuts.ts";

test("the user is told when the inspector cannot be fetched", async () => {
  const { subject: client } = recordingClient({ mount: { ok: false, error: NOT_LOADED } });
  const [runStore, uiStore] = [createRunStore(), createUiStore()];
  const session = createSession({
    client,
    runStore,
    uiStore,
    drawTimeUs: () => 0,
    readHash: () => "",
    writeHash: () => undefined,
  });
  runStore.setState({ assigns: { run: { ...runFixture(), inputs: [] } } });
  select(uiStore, "n1");
  pressInspectorAction({ session, runStore, uiStore }, "X");
  await vi.waitFor(() => expect(uiStore.getState().notices).toMatchObject([{ text: NOT_LOADED }]));
  session.end();
});

test("a key that waits for the inspector does not act on the next run", () => {
  const { subject: session, calls } = recordingSession();
  const [runStore, uiStore] = [createRunStore(), createUiStore()];
  const inspector = inspectorFixture();
  select(uiStore, inspector.target);
  pressInspectorAction(
    { session, runStore, uiStore },
    inspector.actions.find(({ key }) => key).key.toUpperCase(),
  );
  countOpenRequest(runStore);
  runStore.setState({ opened: { scenario: "platform", seed: 7 } });
  runStore.setState({ assigns: { inspector } });
  expect(calls.map(([name]) => name)).toEqual([]);
});

test("U does not explain an unrelated event while the inspector is fetched", () => {
  const [runStore, uiStore] = [createRunStore(), createUiStore()];
  runStore.setState({ assigns: { run: { ...runFixture(), narration: [{ event: "n5#9", importance: 3 }] } } });
  select(uiStore, "n1");
  void shortcutFor({ key: "u", shiftKey: false }).run({ runStore, uiStore });
  expect(uiStore.getState().selection).toBe("n1");
  runStore.setState({
    assigns: { inspector: { ...inspectorFixture(), target: "n1", why: { event: "n1#4" } } },
  });
  expect(uiStore.getState().selection).toBe("n1#4");
});
