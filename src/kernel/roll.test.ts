import { describe, expect, it } from "vitest";
import { type Context, createCode, enterLoop, Node, type Pid, receive, sendFromOutside } from "./index.ts";

const functions = {
  *main(ctx: Context, deed: string) {
    const child = ctx.spawn(["t", "child", []], { link: true });
    ctx.register("main", ctx.self);
    ctx.register("child", child);
    yield* receive();
    if (deed === "loses its name") ctx.unregister("child");
    else if (deed === "is unlinked") ctx.unlink(child);
    else if (deed === "outlives its parent") return;
    else ctx.send(child, deed);
    yield* receive();
  },
  *child(ctx: Context) {
    const deed = yield* receive();
    if (deed === "dies") return undefined;
    if (deed === "enters a loop") return enterLoop("t", 0);
    if (deed === "unlinks") ctx.unlink(ctx.parent() as Pid);
    return yield* receive();
  },
};

function isNoted(deed: string): boolean {
  const code = createCode([{ name: "t", functions, loop: { name: "t", handle: () => 0 } }]);
  const node = new Node({ index: 0, seed: 1, code });
  node.boot(["t", "main", [deed]], 0);
  while (node.step());
  const { roll } = node;
  const [since, child] = [roll.count, node.names.get("child") as Pid];
  sendFromOutside(node, "main", "go", 0);
  while (node.step());
  return Array.from({ length: roll.count - since }, (_, i) => roll.slotAt(since + i)).includes(child.slot);
}

describe("the roll", () => {
  it.each(["dies", "enters a loop", "loses its name", "unlinks", "is unlinked", "outlives its parent"])(
    "names a process that %s",
    (deed) => expect(isNoted(deed)).toBe(true),
  );

  it("does not name one that only runs", () => expect(isNoted("only runs")).toBe(false));

  it("says so when a note is no longer known", () => {
    const { roll } = new Node({ index: 0, seed: 1, code: createCode([]) });
    for (let slot = 0; slot < 100; slot++) roll.note(slot);
    for (let note = 0; note < 100; note++) expect([note, -1]).toContain(roll.slotAt(note));
    expect(roll.slotAt(99)).toBe(99);
    roll.noteAll();
    expect(roll.slotAt(100)).toBe(-1);
  });
});
