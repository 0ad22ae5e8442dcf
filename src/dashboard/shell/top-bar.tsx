/** The top bar: the scenario, the course, the Playground, two menus, search and the demo. A narrow window has most of them in one menu. */

import type { ReactNode } from "react";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { canRunCode } from "#worker/published.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { isLabRun } from "#worker/user-code.ts";
import { JournalInput } from "../parts/journal-input.tsx";
import { Icon } from "../parts/widgets/icon.tsx";
import { NARROW, useMedia } from "../parts/widgets/use-media.ts";
import { uiStore, useRun, useRunState, useUi } from "../state/hooks.ts";
import { openCourse } from "../state/open-course.ts";
import { startDemo } from "../state/start-demo.ts";
import { withEditor } from "../tools/opening/open-editor.ts";
import { openPlayground, useIsPlayground } from "../tools/opening/open-playground.ts";
import { PopoverButton } from "./popover-button.tsx";
import { useTabTitle } from "./use-tab-title.ts";
import "./top-bar.css";

export function TopBar(): ReactNode {
  const scenarioTitle = useRun((run) => run.scenarioTitle) ?? undefined;
  const title = scenarioTitle ?? "–";
  const isPlayground = useIsPlayground();
  const hasOwnTitle = useUi((state) => state.course !== null || state.labs !== null);
  useTabTitle(hasOwnTitle ? undefined : isPlayground ? "Playground" : scenarioTitle);
  const isNarrow = useMedia(NARROW);
  // The title of the run behind the course or the Playground would pass for the page's.
  const isUntitled = useUi((state) => state.course !== null || state.playground !== null);
  return (
    <header className="top-bar dark-frame">
      <h1 className="brand top-bar-brand">MABEAM Live</h1>
      <PopoverButton
        label={isUntitled ? "Scenarios" : `Scenario: ${title}`}
        overlay="scenarios"
        className="button scenario-button"
      >
        <span className="scenario-title">{isUntitled ? "Scenarios" : title}</span>
        <Icon name="chevronDown" size={14} />
      </PopoverButton>
      {isUntitled ? null : <VariantsButton />}
      <div className="top-bar-tools">
        {isUntitled ? null : <EditCodeButton isNarrow={isNarrow} />}
        {isNarrow ? null : <Menus />}
        <button
          type="button"
          className="button demo-button"
          aria-label="3-minute demo"
          title="A guided tour: overload, a crash and a bad change"
          onClick={startDemo}
        >
          <Icon name="play" size={14} />
          <span>3-minute</span> demo
        </button>
        {isNarrow ? (
          <>
            <SearchButton className="icon-button" />
            <PopoverButton
              label="Menu"
              overlay="allTools"
              className="icon-button tools-button"
              isMenu
              isAnchor
            >
              <Icon name="menu" />
            </PopoverButton>
          </>
        ) : null}
        <JournalInput />
      </div>
    </header>
  );
}

/** A phone has no room for it, and there the gallery offers the variants. */
function VariantsButton(): ReactNode {
  const scenario = useRun((run) => run.scenario);
  // A user's file may build on a listed scenario, whose id it then has.
  const isOwn = useRunState((state) => state.code !== undefined);
  const outline = isOwn ? undefined : SCENARIO_OUTLINES.find(({ id }) => id === scenario);
  return outline?.hasVariants ? (
    <PopoverButton label="Variants" overlay="variants" className="button button-quiet variants-button" isMenu>
      Variants
      <Icon name="chevronDown" size={14} />
    </PopoverButton>
  ) : null;
}

/** Opens the editor on the open run's code. A console session has the Playground, and a lab's run has a bar of its own. */
function EditCodeButton({ isNarrow }: { readonly isNarrow: boolean }): ReactNode {
  const code = useRunState((state) => state.code);
  const isEditedElsewhere = useRun(({ parameters }) => isLabRun(parameters) || isSessionRun(parameters));
  const isOpen = useUi((state) => state.editorOpen);
  if (code === undefined || isEditedElsewhere) return null;
  return (
    <button
      type="button"
      className={isNarrow ? "icon-button" : "button button-quiet"}
      aria-label="Edit code"
      aria-expanded={isOpen}
      onClick={() => void withEditor((editor) => editor.showCodeOfRun(code))}
    >
      {isNarrow ? <Icon name="pencil" /> : "Edit code"}
    </button>
  );
}

function Menus(): ReactNode {
  const isInCourse = useUi((state) => state.course !== null);
  const isInPlayground = useIsPlayground();
  const menu = (overlay: "tools" | "share", title: string): ReactNode => (
    <PopoverButton
      label={title}
      overlay={overlay}
      className={`button button-quiet ${overlay}-button`}
      isMenu
      isAnchor={overlay === "tools"}
    >
      {title}
      <Icon name="chevronDown" size={14} />
    </PopoverButton>
  );
  return (
    <>
      <button
        type="button"
        className="button button-quiet course-button"
        aria-current={isInCourse ? "page" : undefined}
        onClick={() => openCourse()}
      >
        Course
      </button>
      {canRunCode() && (
        <button
          type="button"
          className="button button-quiet"
          title="Write and run your own code"
          aria-current={isInPlayground ? "page" : undefined}
          onClick={() => void openPlayground()}
        >
          Playground
        </button>
      )}
      <SearchButton className="button button-quiet">Search</SearchButton>
      {menu("tools", "Tools")}
      {menu("share", "Share")}
    </>
  );
}

function SearchButton(props: { readonly className: string; readonly children?: ReactNode }): ReactNode {
  return (
    <button
      type="button"
      className={props.className}
      title="Commands, scenarios, the course and the manual (Ctrl K)"
      aria-label="Search"
      aria-haspopup="dialog"
      aria-keyshortcuts="Control+K"
      onClick={() => uiStore.setState({ paletteOpen: true })}
    >
      <Icon path="M9 3a6 6 0 1 0 0 12A6 6 0 0 0 9 3zM13.5 13.5L17 17" size={16} />
      {props.children}
    </button>
  );
}
