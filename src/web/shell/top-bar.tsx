/** The top bar: the scenario, its features and parameters, search, and the tools. A narrow window has the tools in one menu. */
import type { ReactNode } from "react";
import { uiStore, useRun, useUi } from "../state/hooks.ts";
import { toggleBreak } from "../state/ui-store.ts";
import { Icon } from "../widgets/icon.tsx";
import { NARROW, useMedia } from "../widgets/use-media.ts";
import { startDemo } from "./demo-slot.tsx";
import { toggleEditor } from "./editor-slot.tsx";
import { JournalInput } from "./journal-input.tsx";
import { PopoverButton } from "./popover-button.tsx";
import "./top-bar.css";

const MENUS = [
  ["analyse", "Analyse"],
  ["learn", "Learn"],
  ["share", "Share"],
] as const;

/** A longer title does not fit beside the full labels of the tools. */
const SHORT_TITLE_LENGTH = 20;

export function TopBar(): ReactNode {
  const title = useRun((run) => run.scenarioTitle) ?? "–";
  const isNarrow = useMedia(NARROW);
  return (
    <header className="top-bar" data-long-title={title.length > SHORT_TITLE_LENGTH}>
      <h1 className="top-bar-brand">MABEAM Live</h1>
      <PopoverButton label={`Scenario: ${title}`} overlay="scenarios" className="button scenario-button">
        <span className="scenario-title">{title}</span>
        <Icon name="chevronDown" size={14} />
      </PopoverButton>
      <FeaturesButton />
      <PopoverButton label="Parameters" overlay="parameters" className="button parameters-button">
        <Icon name="sliders" size={16} />
        <span>Parameters</span>
      </PopoverButton>
      <div className="top-bar-tools">
        {isNarrow ? (
          <PopoverButton label="Menu" overlay="allTools" isMenu={true} className="icon-button">
            <Icon name="menu" />
          </PopoverButton>
        ) : (
          <Tools />
        )}
        <JournalInput />
      </div>
    </header>
  );
}

function FeaturesButton(): ReactNode {
  const titles = useRun((run) => run.features)?.map(({ title }) => title);
  if (titles === undefined) return null;
  return (
    <PopoverButton
      label={titles.length === 0 ? "Features" : `Features ${titles.length}`}
      hint={titles.join(", ") || "Add serving, security, Kubernetes and more to this run"}
      overlay="features"
      className="button features-button"
    >
      <Icon name="toggle" size={16} />
      <span>Features</span> {titles.length === 0 ? null : <b>{titles.length}</b>}
    </PopoverButton>
  );
}

function Tools(): ReactNode {
  const isFaultPanelOpen = useUi((state) => state.breakOpen);
  const isEditorOpen = useUi((state) => state.editorOpen);
  return (
    <>
      <button
        type="button"
        className="button search-button"
        title="Every command, scenario and term by name"
        aria-haspopup="dialog"
        aria-keyshortcuts="Control+K"
        onClick={() => uiStore.setState({ paletteOpen: true })}
      >
        Search <kbd>Ctrl K</kbd>
      </button>
      <button
        type="button"
        className="button"
        title="Crashes, partitions and delays, now or as a plan (D)"
        aria-keyshortcuts="D"
        aria-expanded={isFaultPanelOpen}
        onClick={() => toggleBreak(uiStore)}
      >
        Inject fault
      </button>
      <button
        type="button"
        className="button"
        title="Write and run your own code"
        aria-expanded={isEditorOpen}
        onClick={toggleEditor}
      >
        Edit code
      </button>
      {MENUS.map(([overlay, title]) => (
        <PopoverButton key={overlay} label={title} overlay={overlay} isMenu={true}>
          {title}
          <Icon name="chevronDown" size={14} />
        </PopoverButton>
      ))}
      <button
        type="button"
        className="button demo-button"
        aria-label="3-minute demo"
        title="Learning, a crash and a replay, with captions"
        onClick={startDemo}
      >
        <Icon name="play" size={14} />
        <span>3-minute</span> demo
      </button>
    </>
  );
}
