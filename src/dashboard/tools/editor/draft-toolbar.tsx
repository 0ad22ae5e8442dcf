/** Chooses, resets, opens and downloads drafts. */

import { type ReactNode, useRef } from "react";
import { useStore } from "zustand";
import { publishedVersion } from "#worker/published.ts";
import { Button } from "../../parts/widgets/button.tsx";
import { uiStore } from "../../state/hooks.ts";
import { addNotice } from "../../state/ui-store.ts";
import { downloadCode } from "./download-code.ts";
import {
  deleteDraft,
  draftStore,
  openDraft,
  openLanguage,
  saveDraft,
  TEMPLATE_TITLES,
  templateOf,
} from "./drafts.ts";
import { EXTENSIONS, type Language, languageOf } from "./languages.ts";
import { openChosen } from "./open-files.ts";

const OWN = "Your files";

export function LanguageChoice(): ReactNode {
  const shown = useStore(draftStore, ({ open }) => languageOf(open));
  return (
    <fieldset className="editor-languages" aria-label="Language">
      {listLanguages().map((language) => (
        <Button key={language} pressed={language === shown} onPress={() => openLanguage(language)}>
          {language}
        </Button>
      ))}
    </fieldset>
  );
}

/** A published site has no Python. */
function listLanguages(): readonly Language[] {
  const languages = Object.keys(EXTENSIONS) as Language[];
  return languages.filter((language) => language !== "Python" || publishedVersion() === undefined);
}

function DraftChoice(): ReactNode {
  const { open, files } = useStore(draftStore);
  const groupOf = (name: string): string => (templateOf(name) === undefined ? OWN : languageOf(name));
  const titleOf = (name: string): string =>
    groupOf(name) === OWN
      ? name
      : `${files[name] === templateOf(name) ? "" : "Edited: "}${TEMPLATE_TITLES[name]}`;
  return (
    <select
      aria-label="Template or draft"
      value={open}
      onChange={(event) => openDraft(event.currentTarget.value)}
    >
      {[...listLanguages(), OWN].map((group) => {
        const names = Object.keys(files).filter((name) => groupOf(name) === group);
        return names.length === 0 ? null : (
          <optgroup key={group} label={group}>
            {names.map((name) => (
              <option key={name} value={name}>
                {titleOf(name)}
              </option>
            ))}
          </optgroup>
        );
      })}
    </select>
  );
}

export function downloadDraft(name: string): void {
  downloadCode({ fileName: name, text: draftStore.getState().files[name] ?? "" });
}

/** Resets a template, and deletes any other draft. */
export function discardDraft(name: string): void {
  const [text = "", template] = [draftStore.getState().files[name], templateOf(name)];
  if (template === undefined) deleteDraft(name);
  else saveDraft(name, template);
  const press = (): void => {
    saveDraft(name, text);
    openDraft(name);
  };
  addNotice(uiStore, "info", `${name} was ${template === undefined ? "deleted" : "reset"}.`, {
    label: "Undo",
    press,
  });
}

export function DraftToolbar(): ReactNode {
  const { open, files } = useStore(draftStore);
  const picker = useRef<HTMLInputElement>(null);
  const text = files[open] ?? "";
  const template = templateOf(open);
  return (
    <div className="control-row editor-bar">
      <DraftChoice />
      <Button disabled={text === template} onPress={() => discardDraft(open)}>
        {template === undefined ? "Delete" : "Reset"}
      </Button>
      <Button onPress={() => picker.current?.click()}>Open…</Button>
      <Button onPress={() => downloadDraft(open)}>Download</Button>
      <input
        ref={picker}
        type="file"
        accept=".ts,.mts,.js,.mjs,.py,.ex,.exs,.livemd,.zip"
        multiple={true}
        hidden={true}
        onChange={(event) => openChosen(event.currentTarget)}
      />
    </div>
  );
}
