import { expose } from "comlink";
import { afterEach, expect, test, vi } from "vitest";
import { err, ok } from "#beam/base/index.ts";
import { progressReporter } from "#worker/remote-worker.ts";
import type { WorkerRequest } from "./predict-in-worker.ts";
import { openModel, openTable, usePrediction } from "./prediction-store.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  usePrediction.setState(usePrediction.getInitialState());
});

/** Refuses an empty file, and answers any other with its size. */
function FakeWorker(): MessagePort {
  const { port1, port2 } = new MessageChannel();
  const predict = ({ model, table = model }: WorkerRequest) => {
    progressReporter(port2)(1);
    return table.size === 0 ? err("it is empty") : ok({ rows: table.size });
  };
  expose(predict, port2);
  return Object.assign(port1, { terminate: () => port1.close() });
}

test("a table waits for its model, and a bad file replaces neither", async () => {
  vi.stubGlobal("Worker", FakeWorker);
  await openTable(new File(["abc"], "new.csv"));
  await openModel(new Blob(["{}"]), "good.json");
  const before = usePrediction.getState();
  expect(before).toMatchObject({ model: { origin: "good.json" }, predictions: { rows: 3 } });
  await openModel(new Blob([]), "bad.json");
  expect(usePrediction.getState()).toEqual({ ...before, problem: "bad.json: it is empty" });
  await openTable(new File([], "bad.csv"));
  expect(usePrediction.getState()).toEqual({
    ...before,
    refused: { table: expect.any(File), choice: {} },
    problem: "bad.csv: it is empty",
  });
  expect(usePrediction.getState().table?.name).toBe("new.csv");
});
