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

test("the application's findings stay while the tests run, and after they have failed", () => {
  const code = attach("slow.ex", "# ==> mix.exs <==\n# slow\n");
  approveCode(code);
  const [step, beforeTests] = [{ phase: "running the tests", done: 0, total: 2 }, { findings: [] }];
  const job = diagnosisOf({ code }, 1, (_reference, _seed, hear) => {
    hear({ status: "running", step: { ...step, beforeTests } });
    hear({ status: "running", step });
    hear({ status: "failed", error: "Out of memory." });
    return () => undefined;
  });
  expect(job?.readBeforeTests()).toBe(beforeTests);
});
