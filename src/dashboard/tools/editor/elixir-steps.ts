/** What can be done with an Elixir draft besides Run, as the entries of a menu. */

import { filesOfBundle } from "#elixir/project/bundle.ts";
import { isTestFile } from "#elixir/project/files.ts";
import { withTests } from "#worker/diagnosis/projects.ts";
import type { UserCode } from "#worker/user-code.ts";
import type { MenuEntry } from "../../parts/aria/menu.tsx";
import { uiStore } from "../../state/hooks.ts";
import { itemOfEntry } from "../../state/project-files.ts";
import type { Session } from "../../state/session.ts";
import { importTree } from "../../state/tree-import.ts";
import { diagnoseDraft, type RunResult, runDraft } from "./run-draft.ts";
import { runBesideEditor } from "./run-elixir.ts";

export type Runner = (session: Session, draft: UserCode) => Promise<RunResult>;

/** The way out for code that cannot run here, such as a Phoenix application. */
export function importTreeOf(session: Session, { fileName, text }: UserCode): void {
  uiStore.setState({ editorOpen: false });
  void importTree(session, [itemOfEntry(new File([text], fileName))]);
}

/** `start` calls the runner, and shows its progress and its error. */
export function elixirSteps(
  session: Session,
  draft: UserCode,
  start: (runner: Runner) => unknown,
  toDiagnose?: (draft: UserCode) => UserCode,
): readonly MenuEntry[] {
  return [
    {
      title: "Diagnose",
      description: "Find unsupervised processes, bottlenecks and leaks in a fresh run",
      run: () => start(toDiagnose ? (bound) => diagnoseDraft(bound, toDiagnose(draft)) : diagnoseDraft),
    },
    {
      title: "Run the tests",
      description: "Its ExUnit tests, with the order of their messages",
      isDisabled: !filesOfBundle(draft.fileName, draft.text).some(isTestFile),
      run: () => start((bound) => runDraft(bound, withTests(draft))),
    },
    {
      title: "Run on a cluster",
      description: "Start it on every node, as mabeam run does",
      run: () => start(runBesideEditor),
    },
    {
      title: "Import only its supervision tree",
      description: "With stub workers, so Hex packages do not matter",
      run: () => importTreeOf(session, draft),
    },
  ];
}
