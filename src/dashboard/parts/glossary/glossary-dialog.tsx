/** Shows a glossary term's definition above a list of the other terms. */

import { useEffect, useRef } from "react";
import { uiStore } from "../../state/hooks.ts";
import { IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
import { useCloseOnBack } from "../widgets/use-close-on-back.ts";
import { useGlossary } from "./use-glossary.ts";
import "./glossary-dialog.css";

const close = () => uiStore.setState({ explained: null });

export function GlossaryDialog({ term }: { readonly term: string }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useCloseOnBack(close);
  const terms = useGlossary()?.terms ?? [];
  const wording = terms.find(({ id }) => id === term);
  const sorted = terms.toSorted((a, b) => a.name.localeCompare(b.name, "en"));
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
    <dialog ref={dialog} className="glossary" aria-label="Glossary" onClose={close}>
      <IconButton label="Close the glossary" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      <div aria-live="polite">
        <h2>{wording?.name}</h2>
        <p>{wording?.meaning}</p>
      </div>
      <h3>All terms</h3>
      <ul className="control-row">
        {sorted.map(({ id, name }) => (
          <li key={id}>
            <button
              type="button"
              className="button"
              aria-pressed={id === term}
              onClick={() => uiStore.setState({ explained: id })}
            >
              {name}
            </button>
          </li>
        ))}
      </ul>
    </dialog>
  );
}
