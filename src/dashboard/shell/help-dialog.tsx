/** The help sheet: what this is, every shortcut from the one table, the switch that turns single keys off, and the theme. */
import { useEffect, useId, useRef } from "react";
import { hasOwnTeam } from "#catalog/folders.ts";
import { MarkKey } from "../parts/mark-key.tsx";
import { IconButton } from "../parts/widgets/button.tsx";
import type { GlyphKind, GlyphState } from "../parts/widgets/glyph-shapes.ts";
import { Icon } from "../parts/widgets/icon.tsx";
import { StateGlyph } from "../parts/widgets/state-glyph.tsx";
import { useCloseOnBack } from "../parts/widgets/use-close-on-back.ts";
import { runStore, uiStore, useUi } from "../state/hooks.ts";
import { PAGE_ENTRIES, PAGE_IDS, type PageId, pagesOf, pathOf } from "../state/navigation/index.ts";
import type { ThemeChoice } from "../state/ui-store.ts";
import { SHORTCUTS, type Shortcut } from "../tools/shortcuts/shortcuts.ts";
import { LICENCES } from "./licences.ts";
import "./help-sheet.css";

const close = () => uiStore.setState({ helpOpen: false });

export function HelpDialog() {
  const dialog = useRef<HTMLDialogElement>(null);
  useCloseOnBack(close);
  const titleId = useId();
  useEffect(() => {
    const element = dialog.current;
    const opener = document.activeElement;
    element?.showModal();
    return () => {
      element?.close();
      if (opener instanceof HTMLElement) opener.focus();
    };
  }, []);
  return (
    <dialog ref={dialog} className="help" aria-labelledby={titleId} onCancel={close} onClose={close}>
      <header className="help-header">
        <h2 id={titleId}>Help and keyboard</h2>
        <IconButton label="Close help" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      <Introduction />
      <p>
        There are three ways back: the browser’s Back undoes <em>navigation</em>, Ctrl/⌘ Z undoes{" "}
        <em>interventions</em>, ← rewinds <em>time</em>. Intervening in the past starts a new branch and keeps
        the old one.
      </p>
      <div className="control-row help-settings">
        <KeyboardSwitch />
        <ThemeSwitch />
      </div>
      <div className="help-columns">
        <ShortcutGroup group="Time" />
        <ShortcutGroup group="Selection" />
        <ShortcutGroup group="Pages" />
        <ShortcutGroup group="General" />
      </div>
      <h3>Symbols</h3>
      <ul className="help-shapes">
        {LEGEND.map(([kind, state, text]) => (
          <li key={text}>
            <StateGlyph kind={kind} state={state} size={20} />
            {text}
          </li>
        ))}
      </ul>
      <h3>Marks on the timeline</h3>
      <MarkKey className="help-shapes" />
      <h3>What the pages show</h3>
      <dl className="help-list">
        {describedPages()
          .toSorted((a, b) => pathOf(a).localeCompare(pathOf(b)))
          .map((id) => (
            <div key={id}>
              <dt>{pathOf(id)}</dt>
              <dd>{PAGE_ENTRIES[id].hint}</dd>
            </div>
          ))}
      </dl>
      <h3>Third-party licences</h3>
      <ul className="help-licences">
        {LICENCES.map(({ title, path }) => (
          <li key={path}>
            <a href={`./${path}`} target="_blank" rel="noopener">
              {title}
            </a>
          </li>
        ))}
      </ul>
    </dialog>
  );
}

const LEGEND: readonly (readonly [GlyphKind, GlyphState, string])[] = [
  ["supervisor", "running", "supervisor"],
  ["worker", "running", "worker"],
  ["agent", "running", "agent"],
  ["table", "running", "table"],
  ["node", "leader", "leader"],
  ["node", "candidate", "candidate"],
  ["worker", "waiting", "waiting"],
  ["worker", "suspended", "suspended"],
  ["node", "crashed", "crashed"],
];

function KeyboardSwitch() {
  const isEnabled = useUi((state) => state.keyboardEnabled);
  return (
    <label className="help-switch">
      <input
        type="checkbox"
        checked={isEnabled}
        onChange={(event) => uiStore.setState({ keyboardEnabled: event.currentTarget.checked })}
      />
      Single-key shortcuts
    </label>
  );
}

function ThemeSwitch() {
  const choice = useUi((state) => state.themeChoice);
  return (
    <label className="help-switch">
      Theme
      <select
        value={choice}
        aria-keyshortcuts="T"
        onChange={(event) => uiStore.setState({ themeChoice: event.target.value as ThemeChoice })}
      >
        <option value="system">System</option>
        <option value="light">Light</option>
        <option value="dark">Dark</option>
      </select>
    </label>
  );
}

type KeyHelp = Pick<Shortcut, "face" | "text">;

const DEMO_KEYS: readonly KeyHelp[] = [
  { face: "→", text: "Next scene, also with Page Down. The demo then waits for you" },
  { face: "←", text: "Back one step, also with Page Up" },
  { face: "Space", text: "Pause the demo, or go on" },
  { face: "N", text: "Speaker notes" },
  { face: "Esc", text: "End the demo" },
];
/** The demo gives these keys another meaning, or ignores them. */
const TAKEN_BY_DEMO = [" ", "ArrowLeft", "ArrowRight", "Escape", "b", "."];

function ShortcutGroup({ group }: { readonly group: Shortcut["group"] }) {
  const taken = useUi((state) => state.demoOpen) ? TAKEN_BY_DEMO : [];
  const keys = SHORTCUTS.filter((one) => one.group === group && !taken.includes(one.key));
  return <KeyList title={group} keys={keys} />;
}

function KeyList({ title, keys }: { readonly title: string; readonly keys: readonly KeyHelp[] }) {
  return (
    <section>
      <h3>{title}</h3>
      <dl className="help-list">
        {keys.map((shortcut) => (
          <div key={shortcut.face}>
            <dt>
              <kbd>{shortcut.face}</kbd>
            </dt>
            <dd>{shortcut.text}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** A speaker who asks for help needs the keys first. */
function Introduction() {
  const isOwnTeam = hasOwnTeam(runStore.getState().assigns.run);
  if (uiStore.getState().demoOpen) return <KeyList title="In the demo" keys={DEMO_KEYS} />;
  return (
    <p>
      This is a deterministic simulation of an Elixir/OTP cluster: processes with mailboxes, a replicated Raft
      log, and {isOwnTeam ? "your own agents" : "agents that train real models"}. The same scenario, seed and
      interventions give the same run on every machine.
    </p>
  );
}

/** The pages about training mean nothing beside a user's own agents. */
function describedPages(): readonly PageId[] {
  const { run } = runStore.getState().assigns;
  return hasOwnTeam(run) ? pagesOf(run) : PAGE_IDS;
}
