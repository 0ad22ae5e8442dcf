import { describe, expect, it } from "vitest";
import { type Context, createCode, enterLoop, Node, type Pid, receive, sendFromOutside } from "./index.ts";

const functions = {
  *main(ctx: Context, effect: string) {
    const child = ctx.spawn(["t", "child", []], { link: true });
    ctx.register("main", ctx.self);
    ctx.register("child", child);
    yield* receive();
    if (effect === "loses its name") ctx.unregister("child");
    else if (effect === "is unlinked") ctx.unlink(child);
    else if (effect === "outlives its parent") return;
    else ctx.send(child, effect);
    yield* receive();
  },
  *child(ctx: Context) {
    const effect = yield* receive();
    if (effect === "dies") return undefined;
    if (effect === "enters a loop") return enterLoop("t", 0);
    if (effect === "unlinks") ctx.unlink(ctx.parent() as Pid);
    return yield* receive();
  },
};

function isNoted(effect: string): boolean {
  const code = createCode([{ name: "t", functions, loop: { name: "t", handle: () => 0 } }]);
  const node = new Node({ index: 0, seed: 1, code });
  node.boot(["t", "main", [effect]], 0);
  while (node.step());
  const { dirtyProcesses } = node;
  const [since, child] = [dirtyProcesses.count, node.names.get("child") as Pid];
  sendFromOutside(node, "main", "go", 0);
  while (node.step());
  return Array.from({ length: dirtyProcesses.count - since }, (_, i) =>
    dirtyProcesses.slotAt(since + i),
  ).includes(child.slot);
}

describe("the dirty-process buffer", () => {
  it.each(["dies", "enters a loop", "loses its name", "unlinks", "is unlinked", "outlives its parent"])(
    "names a process that %s",
    (effect) => expect(isNoted(effect)).toBe(true),
  );

  it("does not name one that only runs", () => expect(isNoted("only runs")).toBe(false));

  it("says so when a note is no longer known", () => {
    const { dirtyProcesses } = new Node({ index: 0, seed: 1, code: createCode([]) });
    for (let slot = 0; slot < 100; slot++) dirtyProcesses.note(slot);
    for (let note = 0; note < 100; note++) expect([note, -1]).toContain(dirtyProcesses.slotAt(note));
    expect(dirtyProcesses.slotAt(99)).toBe(99);
    dirtyProcesses.noteAll();
    expect(dirtyProcesses.slotAt(100)).toBe(-1);
  });
});
