// The order of vitest's files. A worker is replaced, and loads every module again, whenever its next file needs another
// environment. Files that need a DOM therefore run together.
import { readFileSync } from "node:fs";
import { BaseSequencer } from "vitest/node";

export class ByEnvironment extends BaseSequencer {
  /**
   * @override
   * @param {import("vitest/node").TestSpecification[]} files
   */
  async sort(files) {
    const groups = [files.filter(needsDom), files.filter((file) => !needsDom(file))];
    return (await Promise.all(groups.map((group) => super.sort(group)))).flat();
  }
}

/** @param {{ moduleId: string }} file */
function needsDom({ moduleId }) {
  return /^\/\/ @vitest-environment /m.test(readFileSync(moduleId, "utf8"));
}
