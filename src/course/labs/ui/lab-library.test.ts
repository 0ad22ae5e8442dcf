// @vitest-environment happy-dom
import { expect, it, vi } from "vitest";
import { addLab, labFileOf, listBuiltInLabs, openLab } from "./lab-library.ts";

vi.mock("#catalog/labs.ts", () => {
  const starters = { elixir: async () => "built in", typescript: async () => "built in" };
  return { LABS: ["raft-store", "later"].map((id) => ({ id, lab: async () => "built in", starters })) };
});
vi.mock("#worker/labs/lab-client.ts", () => ({
  describeLab: async ({ text }) => ({
    ok: true,
    value: { id: text, title: "Mine", summary: "", starters: {} },
  }),
}));

it("lets an added lab hide a built-in one", async () => {
  expect(await labFileOf("later")).toMatchObject({ value: { text: "built in" } });
  expect(await addLab({ fileName: "lab.ts", text: "later" })).toEqual({ ok: true, value: "later" });
  const { file, info } = (await openLab("later")).value;
  expect([file.text, info.starters]).toEqual(["later", {}]);
  expect(listBuiltInLabs().map(({ id }) => id)).toEqual(["raft-store"]);
  await addLab({ fileName: "lab.ts", text: "raft-store" });
  expect(listBuiltInLabs()).toEqual([]);
});
