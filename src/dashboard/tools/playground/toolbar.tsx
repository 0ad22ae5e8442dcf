/** Above the Playground's code: the examples, the user's files, the steps after Run, and Run. */

import type { ReactNode } from "react";
import type { UserCode } from "#worker/user-code.ts";
import type { MenuEntry, MenuGroup } from "../../parts/aria/menu.tsx";
import { MenuButton } from "../../parts/aria/menu-button.tsx";
import { Button } from "../../parts/widgets/button.tsx";
import { runStore, uiStore, useUi } from "../../state/hooks.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";
import { addNotice } from "../../state/ui-store.ts";
import { downloadCode } from "../editor/download-code.ts";
import { draftStore, templateOf } from "../editor/drafts.ts";
import { elixirSteps } from "../editor/elixir-steps.ts";
import { languageOf } from "../editor/languages.ts";
import { chooseFiles, chooseFolder, runTemplate } from "../editor/open-files.ts";
import { isPlainSource } from "../editor/session-code.ts";
import { AGENT_TEMPLATES, SERVICE_TEMPLATES } from "../opening/templates.ts";
import { EnlargeButton } from "./enlarge.tsx";
import { EXAMPLES } from "./examples.ts";
import { deleteFile, openCode, openFile } from "./playground-store.ts";
import { attempt, codeToDiagnose, runOpenFile } from "./use-runs.ts";

const CLUSTER_NODES = 3;
const FIRST_LINE = /\S.{0,50}/;

function exampleGroups(): readonly MenuGroup[] {
  const entries = EXAMPLES.map((example) => ({
    ...example,
    run: () => openCode({ ...example, isTrusted: true }),
  }));
  const templates = (some: typeof SERVICE_TEMPLATES): readonly MenuEntry[] =>
    some.map(({ id, text, description }) => ({ title: text, description, run: () => runTemplate(id) }));
  return [
    { title: "Examples", entries },
    { title: "Agents", entries: templates(AGENT_TEMPLATES) },
    { title: "Templates for the dashboard", entries: templates(SERVICE_TEMPLATES) },
  ];
}

function openGroups(): readonly MenuGroup[] {
  const own = Object.entries(draftStore.getState().files).filter(
    ([name, text]) =>
      languageOf(name) === "Elixir" &&
      text.trim() !== "" &&
      text !== templateOf(name) &&
      !EXAMPLES.some((example) => example.text === text),
  );
  const entries: readonly MenuEntry[] = [
    {
      title: "New file",
      description: "Type or paste modules, a script or an iex transcript",
      run: () => openCode({ fileName: "scratch.exs", text: "", isTrusted: true }),
    },
    { title: "Files…", description: ".ex, .exs, a Livebook notebook or a zipped project", run: chooseFiles },
    { title: "Folder…", description: "A Mix project. You can also drop it on the page.", run: chooseFolder },
    {
      title: "TypeScript or Python…",
      description: "The editor for scenarios, agents and voting policies",
      run: () => uiStore.setState({ editorOpen: true, playground: null }),
    },
  ];
  return [
    { title: "Open", entries },
    {
      title: "Your files",
      entries: own.map(([title, text]) => ({
        title,
        description: (/defmodule [\w.]+/.exec(text) ?? FIRST_LINE.exec(text))?.[0] ?? "",
        run: () => openFile(title),
      })),
    },
  ];
}

function fileEntries({ fileName, text }: UserCode): readonly MenuEntry[] {
  const download = (): void => downloadCode({ fileName, text });
  const discard = (): void => {
    const press = deleteFile({ fileName, text });
    addNotice(uiStore, "info", `${fileName} was deleted.`, { label: "Undo", press });
  };
  return [
    { title: "Download", description: "Save it on this computer", run: download },
    {
      title: "Delete",
      description: "Remove it from this browser",
      isDisabled: templateOf(fileName) !== undefined,
      run: discard,
    },
  ];
}

function moreGroups(session: Session, draft: UserCode): readonly MenuGroup[] {
  const isCluster = (runStore.getState().assigns.console?.nodes.length ?? 1) > 1;
  const nodes: MenuEntry = {
    title: isCluster ? "Use one node" : `Use ${CLUSTER_NODES} nodes`,
    description: "Run again, with the modules and a console on each node",
    run: () => runOpenFile(session, { nodes: isCluster ? 1 : CLUSTER_NODES }),
  };
  const steps = isPlainSource(draft)
    ? elixirSteps(session, draft, (runner) => attempt(session, runner), codeToDiagnose)
    : [];
  return [
    { title: "Next steps", entries: [nodes, ...steps] },
    { title: draft.fileName, entries: fileEntries(draft) },
  ];
}

export function Toolbar({ draft, status }: { readonly draft: UserCode; readonly status: string }): ReactNode {
  const session = useSession();
  const hasMenus = useUi(
    ({ display: { frame, lock } }) =>
      frame !== "embed" && !lock.includes("tools") && !lock.includes("scenario"),
  );
  return (
    <div className="control-row editor-bar">
      {hasMenus && (
        <>
          <MenuButton label="Examples" groups={exampleGroups} />
          <MenuButton label="Open" groups={openGroups} />
          <MenuButton label="More" groups={() => moreGroups(session, draft)} />
        </>
      )}
      <span role="status">{status}</span>
      <Button
        variant="primary"
        hint="Load the code on a new node (Ctrl+Enter)"
        onPress={() => void runOpenFile(session)}
      >
        Run
      </Button>
      <EnlargeButton pane="code" />
    </div>
  );
}
