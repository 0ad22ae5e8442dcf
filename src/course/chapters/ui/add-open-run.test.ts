// @vitest-environment happy-dom
import { expect, test, vi } from "vitest";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import { addOpenRun } from "./add-open-run.ts";
import { addToMyChapter } from "./my-chapter.ts";

vi.mock("./my-chapter.ts", () => ({ addToMyChapter: vi.fn() }));
vi.mock("../../migrations/ui/migrate-talks.ts", () => ({ migrateStoredTalk: vi.fn() }));
vi.mock("#dashboard/tools/share/copy-link.ts", () => ({ linkWithFiles: async (_, hash) => ({ hash }) }));

test.each([
  ["The platform", "The platform: Telemetry"],
  ["Lost telemetry", "Lost telemetry"],
])("a figure of “%s” on Telemetry is called “%s”", async (scenarioTitle, title) => {
  uiStore.setState({ lens: "telemetry" });
  runStore.setState({ assigns: { run: { scenarioTitle } } });
  await addOpenRun({ runHash: () => "#/run/platform" });
  expect(addToMyChapter).toHaveBeenLastCalledWith(title, expect.stringContaining("/run/platform"));
});
