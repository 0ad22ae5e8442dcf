// Run always runs the text at the last press, also if an earlier one is still compiling.
// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { SessionProvider } from "../../state/session-context.tsx";
import { Draft } from "./draft-editor.tsx";
import { diagnoseDraft, runDraft } from "./run-draft.ts";
import { runElixir } from "./run-elixir.ts";

vi.mock("./run-draft.ts", () => ({ runDraft: vi.fn(), diagnoseDraft: vi.fn() }));
vi.mock("./run-elixir.ts", () => ({ runElixir: vi.fn() }));
vi.mock("./elixir-bar.tsx", () => ({ ElixirBar: () => null }));
vi.mock("../../parts/aria/menu-button.tsx", () => ({
  MenuButton: ({ groups }) => (
    <button type="button" onClick={() => groups()[0].entries[0].run()}>
      Diagnose
    </button>
  ),
}));
vi.mock("./code-view.tsx", () => ({ CodeView: () => null }));
vi.mock("./use-language.ts", () => ({ useLanguage: () => ({ languageStatus: "" }) }));

afterEach(cleanup);

function openEditor(name = "team.ts") {
  const { subject: session } = recordingSession();
  const started: { text: string; finish: (error?: string) => Promise<void> }[] = [];
  vi.mocked(runDraft).mockImplementation(
    (_, { fileName, text }) =>
      new Promise((resolve) => {
        const { reference } = attachmentOf(fileName, text);
        started.push({ text, finish: (error) => act(async () => resolve({ reference, error })) });
      }),
  );
  const { rerender, unmount } = render(null);
  const run = async (text: string) => {
    rerender(
      <SessionProvider session={session}>
        <Draft fileName={name} text={text} onStarted={() => undefined} />
      </SessionProvider>,
    );
    await act(async () => fireEvent.click(screen.getByRole("button", { name: /^Run/ })));
  };
  return { run, unmount, started, texts: () => started.map(({ text }) => text) };
}

test("of the presses during a start, the last one runs next, and its result is shown", async () => {
  const { run, started, texts } = openEditor();
  for (const text of ["// one", "// two", "// three"]) await run(text);
  expect(texts()).toEqual(["// one"]);
  await started[0].finish("the first is wrong");
  expect(texts()).toEqual(["// one", "// three"]);
  expect(screen.getByRole("status").textContent).toContain("Starting…");
  await started[1].finish("the third is wrong");
  expect(screen.getByText(/the third is wrong/)).toBeDefined();
});

test("the later press runs although the earlier run has closed the editor", async () => {
  const { run, unmount, started, texts } = openEditor();
  await run("// one");
  await run("// two");
  unmount();
  await started[0].finish();
  expect(texts()).toEqual(["// one", "// two"]);
});

test("another step with the same text is no double press", async () => {
  const { run, started } = openEditor("team.ex");
  vi.mocked(runElixir).mockImplementation(runDraft);
  vi.mocked(diagnoseDraft).mockImplementation(runDraft);
  await run("# one");
  await act(async () => fireEvent.click(screen.getByRole("button", { name: "Diagnose" })));
  await started[0].finish();
  expect(diagnoseDraft).toHaveBeenCalledOnce();
});

test("a double press starts one run, and a press after it another", async () => {
  const { run, started, texts } = openEditor();
  await run("// one");
  await run("// one");
  await started[0].finish();
  expect(texts()).toEqual(["// one"]);
  await run("// one");
  expect(texts()).toEqual(["// one", "// one"]);
});
