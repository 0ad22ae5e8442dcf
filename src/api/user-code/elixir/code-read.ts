/** Makes the journals of a project's scenario hold only the files that were read. */

import type { Scenario } from "#beam/world/scenario.ts";
import type { CompiledProject } from "#elixir/index.ts";
import { bundleOf } from "#elixir/project/bundle.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";

/** What earlier scenarios of the project have read at run time no longer counts. */
export function codeReadOf({ disk }: CompiledProject, fileName: string): Pick<Scenario, "codeThatWasRead"> {
  if (disk === undefined) return {};
  disk.forgetRuns();
  return { codeThatWasRead: () => attachmentOf(fileName, bundleOf(disk.filesRead())) };
}
