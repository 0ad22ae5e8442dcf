/** The check of a whole chapter on the test's own thread, where callbacks can look at the runs. */

import { type Finding, listParts, reportFindings, verifyPart } from "../checker/verify-chapter.tsx";
import type { Chapter } from "../model/chapter.ts";

/** Returns the mistakes, each as `FILE:LINE: cause`. */
export async function verifyChapter(
  chapter: Chapter,
  options: Parameters<typeof verifyPart>[2] = {},
): Promise<readonly string[]> {
  const findings: Finding[] = [];
  for (const part of await listParts(chapter, options.isBuiltIn))
    findings.push(...(await verifyPart(chapter, part, options)));
  return reportFindings(chapter.file, findings, options.onRemark);
}
