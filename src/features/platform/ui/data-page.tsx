/** The data dialog, over the Agents page: choose a CSV file, check how it is read, and train the agents on it. */

import { type ReactNode, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { fileNameOf } from "../../../engine/world/attachments.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import type { TableSettings } from "../../../platform/mabeam/learning/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { firstPageOf } from "../../../web/pages/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { droppedFile } from "../../../web/shell/use-file-drop.ts";
import { runStore, useRun } from "../../../web/state/hooks.ts";
import { reopenWith } from "../../../web/state/reopen-with.ts";
import { Button, IconButton } from "../../../web/widgets/button.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import { Lens as Agents } from "./agents-page.tsx";
import { DEFAULT_SETTINGS, openFile, openResource, useDraft } from "./data-draft.ts";
import { DataPreview, taskSentence } from "./data-preview.tsx";
import { Digit } from "./digit.tsx";
import { openPage } from "./page-elements.tsx";
import "./data-page.css";

const NO_DATA: Parameters = { data: "", ...DEFAULT_SETTINGS };

const DIGITS_SHOWN = 10;

export function Lens(props: LensProps<"data">): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const onClose = (): void => {
    openPage("agents");
    document.getElementById("page")?.focus();
  };
  return (
    <>
      <Agents {...props} />
      {/* Keys stay in it, or the shell would take Escape. */}
      <dialog
        ref={dialog}
        className="data-dialog"
        aria-labelledby="data-title"
        onClose={onClose}
        onKeyDown={(event) => event.stopPropagation()}
      >
        <header>
          <h2 id="data-title">Use your own data</h2>
          <IconButton
            label="Close"
            shortcut="Esc"
            icon={<Icon name="close" />}
            onPress={() => dialog.current?.close()}
          />
        </header>
        <DataChoice {...props.assigns} />
      </dialog>
    </>
  );
}

function DataChoice({ task, data: agents }: LensProps<"data">["assigns"]): ReactNode {
  const samples = task === null ? (agents?.detail?.predictions?.samples ?? []) : [];
  const session = useSession();
  const data = String(useRun((run) => run.parameters?.["data"]) ?? "");
  const input = useRef<HTMLInputElement>(null);
  useInitialDraft(data);
  const train = async (chosen: Parameters): Promise<void> => {
    await reopenWith(session, chosen);
    openPage(firstPageOf(runStore.getState().assigns.run?.scenario ?? ""));
  };
  return (
    <>
      <p>Drop a CSV file here or on any page to train the agents on it. It stays in this tab.</p>
      <Card title="Training data">
        <p className="data-text">
          {task === null
            ? "This run classifies 1,797 handwritten digits."
            : `This run learns from ${fileNameOf(data)}. ${taskSentence(task)}`}
        </p>
        <div className="data-digits">
          {samples.slice(0, DIGITS_SHOWN).map(({ pixels, label }) => (
            <Digit key={pixels} {...{ pixels, label }} />
          ))}
        </div>
        <div className="platform-controls">
          <Button onPress={() => input.current?.click()}>Choose a CSV file…</Button>
          <Button
            onPress={() => void openResource("penguins.csv", { ...DEFAULT_SETTINGS, target: "species" })}
          >
            Load the penguins sample
          </Button>
          {task === null ? null : <Button onPress={() => void train(NO_DATA)}>Train on the digits</Button>}
        </div>
        <p className="platform-quiet">
          Up to 200 MB, 1 million rows, 500 columns and 25 million cells. Penguins: Palmer Station Antarctica
          LTER and K. Gorman, CC0.
        </p>
        <input
          ref={input}
          type="file"
          accept=".csv,.tsv,.txt"
          hidden
          aria-label="CSV file"
          onChange={({ currentTarget }) => {
            const file = currentTarget.files?.[0];
            if (file !== undefined) void openFile(file);
            currentTarget.value = "";
          }}
        />
      </Card>
      <DataPreview onTrain={(chosen) => void train(chosen)} />
    </>
  );
}

/** A dropped file; or else, while nothing has been chosen, the file of the open run. */
function useInitialDraft(data: string): void {
  const file = useStore(droppedFile, (dropped) => dropped.file);
  useEffect(() => {
    if (file !== null) {
      droppedFile.setState({ file: null });
      void openFile(file);
    } else if (data !== "" && useDraft.getState().name === "") {
      const { target, types, decimal, splitSeed } = {
        ...DEFAULT_SETTINGS,
        ...runStore.getState().assigns.run?.parameters,
      };
      const settings: TableSettings = { target: String(target), types, decimal, splitSeed };
      void openResource(data, settings);
    }
  }, [file, data]);
}
