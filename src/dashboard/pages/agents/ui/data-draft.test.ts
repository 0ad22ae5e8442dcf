// @vitest-environment happy-dom
import { expect, test, vi } from "vitest";
import type { OpenRequest, TableWorkerApi } from "#worker/attachments/table.worker.ts";
import { changeSettings, chooseHeader, chooseReading, openFile, openSaved, useDraft } from "./data-draft.ts";

const expose = vi.hoisted(() => vi.fn());
vi.mock("../../../state/storage/persistence.ts", () => ({ noteDeliberateSave: vi.fn() }));
vi.mock("#worker/resources.ts", () => ({ loadResource: async () => Buffer.from("a,y\n1,2\n") }));
vi.mock("comlink", () => ({ expose, transfer: (value: unknown) => value }));
// The worker's code runs in the test's thread.
vi.mock("#worker/attachments/open-table.ts", async () => {
  await import("#worker/attachments/table.worker.ts");
  const api = expose.mock.lastCall?.[0] as TableWorkerApi;
  return {
    openTable: (name: string, file: Blob, request: OpenRequest) => ({
      attachment: api.open(name, file, request),
      preview: api.preview,
      close: vi.fn(),
    }),
  };
});

test("other lines keep the target and the corrections, unless the names change", async () => {
  const rows = Array.from({ length: 40 }, (_, row) => `${row}.5,${row % 7},${3 * row}\n`);
  await openFile(new File(["a,b,y\nAvg,Smp,Max\n", ...rows], "logger.csv"));
  const chosen = { target: "y", types: "b:category", split: "random" };
  await changeSettings(chosen);

  await chooseReading({ lines: { header: 1, data: 3 } });
  expect(useDraft.getState().settings).toMatchObject(chosen);
  expect(useDraft.getState().preview?.task.ok).toBe(true);

  await chooseReading({ lines: { header: 2 } });
  expect(useDraft.getState().settings).toMatchObject({ target: "", types: "", split: "auto" });
});

test("a file that is not UTF-8 asks for its encoding, which then outlasts other choices", async () => {
  const file = new File([Buffer.from("\xe3\xee\xe4,y\n1,2\n3,4\n", "latin1")], "ru.csv");
  await openFile(file);
  expect(useDraft.getState()).toMatchObject({
    refused: { file },
    refusal: expect.stringContaining("CSV UTF-8"),
  });
  await openFile(file, { encoding: "windows-1251" });
  await chooseHeader("yes");
  const { refused, data, preview } = useDraft.getState();
  expect([refused, preview?.columns[0]?.name]).toEqual([null, "год"]);
  expect(data).toMatch(/^ru\.csv\.encoding-windows-1251@/);
});

test("a saved table keeps the reader that took it in", async () => {
  const readerOf = async (settings) => {
    await openSaved(async () => ({ ok: true, value: { data: "saved.csv", settings } }));
    return useDraft.getState().settings.tableReader;
  };
  await openFile(new File(["a,y\n1,2\n"], "new.csv"));
  const { settings } = useDraft.getState();
  expect([await readerOf({ target: "y" }), await readerOf(settings)]).toEqual([2, 3]);
});
