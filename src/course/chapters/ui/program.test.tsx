// @vitest-environment happy-dom
// Where the code of a teacher's chapter may run. e2e/own-course.spec.ts has the real sandbox.
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { openPlayground } from "#dashboard/shell/open-playground.ts";
import { ChapterContext } from "./chapter-context.ts";
import { Exercise } from "./program.tsx";

vi.mock("#worker/program/program-client.ts", () => ({
  runInWorker: async (code) => ({ output: `worker: ${code}` }),
}));
vi.mock("#worker/program/program-sandbox.ts", () => ({
  runInSandbox: async (code) => ({ output: `sandbox: ${code}` }),
}));
vi.mock("#dashboard/shell/open-playground.ts", () => ({ openPlayground: vi.fn() }));
vi.mock("./chapter-figure.tsx", () => ({
  LiveFigure: ({ block }) => <p>{`figure of ${block.code.text}`}</p>,
}));
afterEach(cleanup);

function open(id: string, ownText?: string): void {
  cleanup();
  const coding = { starter: "starter", solution: { code: "", output: "" } };
  render(
    <ChapterContext value={{ chapter: { id, file: `${id}.md` }, ownText }}>
      <Exercise block={{ id: "task", title: "Task", task: [], answer: [], coding }} />
    </ChapterContext>,
  );
}

const press = (name: string) => fireEvent.click(screen.getByText(name));
const status = () => screen.getByRole("status").textContent;

test("a teacher's code runs in the sandbox after approval, and a changed chapter asks again", async () => {
  for (const text of ["first version", "second version"]) {
    open("mine", text);
    press("Run");
    expect(status()).toContain("This code comes from mine.md");
    expect(screen.queryByText("Stop")).toBeNull();
    press("Allow this chapter’s code");
    await screen.findByText("Run", {}, { timeout: 60_000 });
    expect(status()).toContain("sandbox: starter");
  }
});

test("agents run in a figure and not as a script, and only after approval", () => {
  open("agents", "notes with agents");
  fireEvent.change(screen.getByRole("textbox"), { target: { value: "use MABEAM.Agent" } });
  press("Run");
  expect(screen.queryByText(/^figure of/)).toBeNull();
  press("Allow this chapter’s code");
  expect(screen.getByText(/^figure of/).textContent).toBe("figure of use MABEAM.Agent");
  expect(status()).toBe("");
});

test.each([
  [undefined, true],
  ["a teacher's text", false],
])("only a built-in chapter's code starts by itself in the Playground (%s)", (ownText, isTrusted) => {
  open("time", ownText);
  press("Open in Playground");
  expect(openPlayground).toHaveBeenLastCalledWith(expect.objectContaining({ text: "starter", isTrusted }));
});

test("its draft does not pass to the built-in chapter with the same id, which runs code without approval", () => {
  open("raft", "edited");
  fireEvent.change(screen.getByRole("textbox"), { target: { value: "draft" } });
  open("raft");
  expect(screen.getByRole("textbox").value).toBe("starter");
  open("raft", "edited");
  expect(screen.getByRole("textbox").value).toBe("draft");
});
