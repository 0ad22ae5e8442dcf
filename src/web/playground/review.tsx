/** Shows the code of a link or journal until the user decides. One approval covers the entries listed below it too. */

import { type ReactNode, useMemo } from "react";
import { flushSync } from "react-dom";
import { CodeView } from "../editor/code-view.tsx";
import { ELIXIR_LANGUAGE } from "../editor/elixir-language.ts";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";
import { approveLines } from "../state/approved-lines.ts";
import { uiStore } from "../state/hooks.ts";
import type { CodeOffer } from "../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import { draftOfRun, openCode } from "./playground-store.ts";
import { entryTextsOf } from "./recorded-inputs.ts";

export function Review({
  offer: { reference, inputs, nodes, decide },
}: {
  readonly offer: CodeOffer;
}): ReactNode {
  const draft = useMemo(() => draftOfRun(reference, inputs), [reference, inputs]);
  // Both buttons go when they are pressed, so each passes the focus on.
  const approve = (): void => {
    approveLines(entryTextsOf(inputs));
    decide(true);
    uiStore.setState({ consoleOpen: true });
  };
  const edit = (): void => {
    // A notebook's entries are its cells, which are about to change.
    flushSync(() => openCode(NOTEBOOK_ENDING.test(draft.fileName) ? draft : { ...draft, inputs, nodes }));
    document.querySelector<HTMLElement>(".playground-code [role=textbox]")?.focus();
  };
  return (
    <section className="card playground-card playground-code" aria-label="Code to approve">
      <div className="control-row editor-bar">
        <Button variant="primary" onPress={approve}>
          Run this code
        </Button>
        <Button onPress={edit}>Edit without running</Button>
      </div>
      <p className="editor-note">
        <span className="data">{draft.fileName}</span> would run in a sandbox without network or storage. Its
        results are only as trustworthy as its author.
      </p>
      <CodeView text={draft.text} label={`Code of ${draft.fileName}`} language={ELIXIR_LANGUAGE} />
    </section>
  );
}
