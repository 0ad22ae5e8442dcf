// @vitest-environment happy-dom
// Where the code of a teacher's chapter may run. e2e/course/own-course.spec.ts has the real sandbox.
import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { useStore } from "zustand";
import { OnSlide, Presses } from "#dashboard/parts/figures/clicker.ts";
import { openPlayground } from "#dashboard/tools/opening/open-playground.ts";
import { ChapterContext } from "./chapter-context.ts";
import { Exercise, ProgramView } from "./program.tsx";
import { Deck } from "./slides/deck.ts";

vi.mock("#worker/program/program-client.ts", () => ({
  runInWorker: async (code) => ({ output: `worker: ${code}` }),
}));
vi.mock("#worker/program/program-sandbox.ts", () => ({
  runInSandbox: async (code) => ({ output: `sandbox: ${code}` }),
}));
vi.mock("#dashboard/tools/opening/open-playground.ts", () => ({ openPlayground: vi.fn() }));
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

/** Shows a program on the first of two slides. */
function present(code: string): Deck {
  const deck = new Deck([{ blocks: [{ kind: "elixir" }] }, { blocks: [] }], 0);
  const slide = deck.connect(0);
  function Slide() {
    return (
      <ChapterContext value={{ chapter: { id: "time" } }}>
        <OnSlide value={slide}>
          <Presses value={useStore(deck.store, ({ presses }) => presses[0])}>
            <ProgramView program={{ code, output: "" }} />
          </Presses>
        </OnSlide>
      </ChapterContext>
    );
  }
  render(<Slide />);
  return deck;
}

const edit = (value: string) => fireEvent.change(screen.getByRole("textbox"), { target: { value } });
const finishRun = () => act(async () => undefined);

test("on a slide, a press waits for the output, runs the program again after an edit, and only then goes on", async () => {
  const deck = present("first");
  for (const code of ["first", "second"]) {
    edit(code);
    for (let count = 0; count < 3; count++) act(() => deck.next());
    await finishRun();
    expect([status(), deck.store.getState().index]).toEqual([`worker: ${code}`, 0]);
  }
  act(() => deck.next());
  expect(deck.store.getState().index).toBe(1);
});

test("going back while a program runs leaves no output", async () => {
  const deck = present("first");
  act(() => deck.next());
  act(() => deck.back());
  await finishRun();
  expect([status(), screen.queryByText("Stop")]).toEqual(["", null]);
});

test("a slide marks the lines that are new or have moved, also where an equal line is there already", () => {
  present("a\nb\nend\nc\nd");
  edit("d\na\nb\nend\n\nx\nend\nc");
  expect(Array.from(document.querySelectorAll("mark"), (one) => one.textContent.trim()).toSorted()).toEqual([
    "d",
    "end",
    "x",
  ]);
});
