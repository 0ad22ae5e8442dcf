/** The data dialog, over the Agents page: check how a CSV file is read, train a model on it, and predict for new rows. */

import { type DragEvent, type ReactNode, use, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { givenNameOf } from "#beam/world/attachments.ts";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { UNRECORDED_READER } from "#ml/learning/index.ts";
import { publishedVersion } from "#worker/published.ts";
import type { PageProps } from "../../../page.ts";
import { TabList, TabPanel, Tabs } from "../../../parts/aria/tabs.tsx";
import { DropZone } from "../../../parts/drop-zone.tsx";
import { Card } from "../../../parts/page.tsx";
import { SavedNote } from "../../../parts/saved-note.tsx";
import { type ModelTools, ModelToolsSlot } from "../../../parts/slots/model-tools.ts";
import { TableLinesForm } from "../../../parts/table-lines.tsx";
import { Button, IconButton } from "../../../parts/widgets/button.tsx";
import { Icon } from "../../../parts/widgets/icon.tsx";
import { runStore, uiStore, useRun } from "../../../state/hooks.ts";
import { firstPageOf, pagesOf } from "../../../state/navigation/index.ts";
import { reopenWith } from "../../../state/reopen-with.ts";
import { useSession } from "../../../state/session-context.tsx";
import { droppedFiles } from "../../../tools/opening/file-drop.ts";
import { Digit } from "../../shared/ui/digit.tsx";
import { openPage } from "../../shared/ui/page-elements.tsx";
import { PageComponent as Agents } from "./agents-page.tsx";
import { DEFAULT_SETTINGS, openFile, openResource, openTab, useDraft } from "./data-draft.ts";
import { DataPreview, Refusal, taskSentence } from "./data-preview.tsx";
import { useSavedTable } from "./saved-table.ts";
import "./data-page.css";

const DIGITS_SHOWN = 10;

const TABS = [
  ["data", "1. Data"],
  ["model", "2. Model"],
  ["predict", "3. Predict"],
] as const;

type DialogProps = PageProps<"data">["assigns"] & { readonly tools: ModelTools };

export function PageComponent(props: PageProps<"data">): ReactNode {
  const tools = use(ModelToolsSlot);
  return (
    <>
      <Agents {...props} />
      {tools && <Dialog {...props.assigns} tools={tools} />}
    </>
  );
}

function Dialog(props: DialogProps): ReactNode {
  const { tools } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const tab = useDraft((draft) => draft.tab);
  useEffect(() => dialog.current?.showModal(), []);
  useSavedTable();
  useInitialDraft(tools);
  const onClose = (): void => {
    const { lensBefore } = uiStore.getState();
    const pages = pagesOf(runStore.getState().assigns.run);
    openPage(pages.find((page) => page === lensBefore && page !== "data") ?? "agents");
    document.getElementById("page")?.focus();
  };
  // The page's handler would take the file for training data, unless the default is prevented.
  const onDrop = (event: DragEvent): void => {
    if (tab !== "predict") return;
    event.preventDefault();
    tools.takeFiles([...event.dataTransfer.files]);
  };
  return (
    // Keys stay in it, or the shell would take Escape.
    <dialog
      ref={dialog}
      className="data-dialog"
      aria-labelledby="data-title"
      onClose={onClose}
      onDrop={onDrop}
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
      <SavedNote what="Tables and models" />
      <Tabs tab={tab} onChoose={openTab}>
        <TabList label="Steps" tabs={TABS} />
        <TabPanel key={tab} id={tab} className="data-panel">
          {tab === "data" ? <DataChoice {...props} /> : null}
          {tab === "model" ? <tools.ModelTab openTab={showTab} /> : null}
          {tab === "predict" ? <tools.PredictTab /> : null}
        </TabPanel>
      </Tabs>
    </dialog>
  );
}

/** For a button that disappears with its tab, and would take the focus with it. */
function showTab(tab: (typeof TABS)[number][0]): void {
  openTab(tab);
  document.querySelector<HTMLElement>(`.data-dialog [role="tab"][data-key="${tab}"]`)?.focus();
}

/** The open run's defaults for everything that a table sets. */
function withoutTable(): Parameters {
  const { parameterSpecs = [] } = runStore.getState().assigns.run ?? {};
  const defaults = Object.entries(defaultsOf(parameterSpecs));
  return Object.fromEntries(defaults.filter(([name]) => name === "data" || name in DEFAULT_SETTINGS));
}

function DataChoice({ task, data: agents, tools }: DialogProps): ReactNode {
  const samples = task === null ? (agents?.detail?.predictions?.samples ?? []) : [];
  const session = useSession();
  const data = String(useRun((run) => (run.parameters as PlatformParameters | undefined)?.data) ?? "");
  const { opening, refusal, refused } = useDraft();
  const restart = async (chosen: Parameters): Promise<void> => {
    await reopenWith(session, chosen);
    openPage(firstPageOf(runStore.getState().assigns.run?.scenario ?? ""));
  };
  const train = (table: Parameters): void => {
    tools.train(table);
    showTab("model");
  };
  const hasWorkbooks = publishedVersion() === undefined;
  return (
    <>
      <DropZone
        text={
          opening === null
            ? `Drop a CSV${hasWorkbooks ? " or .xlsx" : ""} file here or on any page to train a model on it.`
            : `Reading ${opening}…`
        }
        label="CSV file"
        button="Choose a file…"
        accept={`.csv,.tsv,.txt${hasWorkbooks ? ",.xlsx,.xlsm" : ""}`}
        onChoose={(file) => void openFile(file)}
      >
        <Button onPress={() => void openResource("penguins.csv", { ...DEFAULT_SETTINGS, target: "species" })}>
          Load the penguins sample
        </Button>
      </DropZone>
      <Refusal text={refusal} />
      {refused && (
        <TableLinesForm
          fileName={refused.file.name}
          choice={refused.choice}
          onChoose={(choice) => void openFile(refused.file, choice)}
        />
      )}
      <DataPreview onTrain={train} onRestart={(table) => void restart(table)} />
      <Card
        title="The open run"
        action={task && <Button onPress={() => void restart(withoutTable())}>Train on the digits</Button>}
      >
        <p className="data-text">
          {task === null
            ? "This run classifies 1,797 handwritten digits."
            : `This run learns from ${givenNameOf(data)}. ${taskSentence(task)}`}
        </p>
        <div className="data-digits">
          {samples.slice(0, DIGITS_SHOWN).map(({ pixels, label }) => (
            <Digit key={pixels} pixels={pixels} label={label} />
          ))}
        </div>
      </Card>
      <p className="hint">
        Up to 200 MB, 1 million rows, 500 columns and 25 million cells. Penguins: Palmer Station Antarctica
        LTER and K. Gorman, CC0.
      </p>
    </>
  );
}

/** Dropped files; or else, while nothing has been chosen, the file of the open run. */
function useInitialDraft(tools: ModelTools): void {
  const files = useStore(droppedFiles, (dropped) => dropped.files);
  const data = String(useRun((run) => (run.parameters as PlatformParameters | undefined)?.data) ?? "");
  useEffect(() => {
    const [first] = files;
    const { name, opening, refusal } = useDraft.getState();
    if (first !== undefined) {
      droppedFiles.setState({ files: [] });
      const hasModel = files.some((file) => /\.json$/i.test(file.name));
      openTab(hasModel ? "predict" : "data");
      if (hasModel) tools.takeFiles(files);
      else void openFile(first);
    } else if (data !== "" && name === "" && opening === null && refusal === null) {
      const { target, types, decimal, splitSeed, header, split, tableReader } = {
        ...DEFAULT_SETTINGS,
        tableReader: UNRECORDED_READER,
        ...runStore.getState().assigns.run?.parameters,
      };
      void openResource(data, {
        ...DEFAULT_SETTINGS,
        target: String(target),
        types,
        decimal,
        splitSeed,
        tableReader,
        header,
        split,
      });
    }
  }, [files, data, tools]);
}
