import { expect, test, vi } from "vitest";
import { beginDrawing, whenDrawn } from "./drawing.ts";

test("who waits is called at once while nothing is being drawn", () => {
  const callback = vi.fn();
  whenDrawn(callback);
  expect(callback).toHaveBeenCalledOnce();
});

test("who waits is called once, after the last drawing, also when one begins as the other ends", async () => {
  const callback = vi.fn();
  const endFirst = beginDrawing();
  whenDrawn(callback);
  endFirst();
  const endSecond = beginDrawing();
  await Promise.resolve();
  expect(callback).not.toHaveBeenCalled();
  endSecond();
  await Promise.resolve();
  expect(callback).toHaveBeenCalledOnce();
});
