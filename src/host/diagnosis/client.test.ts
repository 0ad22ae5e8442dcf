import { expect, test, vi } from "vitest";
import { attach } from "../attachments/attach.ts";
import { approveCode } from "../sandbox/approval.ts";
import { diagnosisOf } from "./client.ts";

test("a project is diagnosed only after its approval, and then once", () => {
  const code = attach("unapproved.ex", "# ==> mix.exs <==\n");
  const start = vi.fn(() => () => undefined);
  expect(diagnosisOf({ code }, 1, start)).toBeUndefined();
  expect(start).not.toHaveBeenCalled();
  approveCode(code);
  expect(diagnosisOf({ code }, 1, start)).toBe(diagnosisOf({ code }, 1, start));
  expect(start).toHaveBeenCalledOnce();
});
