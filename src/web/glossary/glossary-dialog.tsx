/** Shows a glossary term's definition above a list of the other terms, in the language of the sentence that linked to it. */

import { useEffect, useRef } from "react";
import type { Language } from "../../analysis/narration/language.ts";
import { uiStore } from "../state/hooks.ts";
import type { Explained } from "../state/ui-store.ts";
import { IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
import { useCloseOnBack } from "../widgets/use-close-on-back.ts";
import { useGlossary } from "./use-glossary.ts";
import "./glossary-dialog.css";

const MESSAGES: Readonly<
  Record<Language, { readonly title: string; readonly close: string; readonly all: string }>
> = {
  en: { title: "Glossary", close: "Close the glossary", all: "All terms" },
  de: { title: "Glossar", close: "Glossar schließen", all: "Alle Begriffe" },
};

const close = () => uiStore.setState({ explained: null });

export function GlossaryDialog({ explained: { term, language } }: { readonly explained: Explained }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useCloseOnBack(close);
  const terms = useGlossary()?.terms ?? [];
  const messages = MESSAGES[language];
  const wording = terms.find(({ id }) => id === term)?.[language];
  const sorted = terms.toSorted((a, b) => a[language].name.localeCompare(b[language].name, language));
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
    <dialog ref={dialog} className="glossary" lang={language} aria-label={messages.title} onClose={close}>
      <IconButton label={messages.close} shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      <div aria-live="polite">
        <h2>{wording?.name}</h2>
        <p>{wording?.meaning}</p>
      </div>
      <h3>{messages.all}</h3>
      <ul className="control-row">
        {sorted.map(({ id, [language]: { name } }) => (
          <li key={id}>
            <button
              type="button"
              className="button"
              aria-pressed={id === term}
              onClick={() => uiStore.setState({ explained: { term: id, language } })}
            >
              {name}
            </button>
          </li>
        ))}
      </ul>
    </dialog>
  );
}
