/** The dialog with the embed code of a figure or a page. */
import { type ReactNode, useId, useState } from "react";
import { isLoopback } from "../../state/loopback.ts";
import { createDialog } from "../figure-export/export-dialog.tsx";
import { Button } from "../widgets/button.tsx";
import { embedCode } from "./embed-code.ts";
import "./embed-dialog.css";

interface Embedded {
  readonly title: string;
  readonly link: string;
  readonly loopLink: string;
  /** A second press of a clicker then plays the solution. */
  readonly hasGoal?: boolean;
}

export function showEmbedCode(embedded: Embedded): void {
  const { show, close } = createDialog("Embed");
  show(<EmbedForm {...embedded} onClose={close} />, null);
}

function EmbedForm(props: Embedded & { readonly onClose: () => void }): ReactNode {
  const { title, link, loopLink, hasGoal, onClose } = props;
  const [loops, setLoops] = useState(false);
  const [note, setNote] = useState("");
  const id = useId();
  const code = loops ? embedCode(loopLink, title) : embedCode(link, title, hasGoal ? 2 : 1);
  const choose = (next: boolean): void => {
    setLoops(next);
    setNote("");
  };
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      setNote("Copied.");
    } catch {
      setNote("The browser blocked clipboard access. Copy the text above.");
    }
  };
  return (
    <>
      <label htmlFor={id}>Paste this into the HTML or Markdown of your slide or page.</label>
      <textarea
        id={id}
        className="data embed-code"
        readOnly
        rows={6}
        value={code}
        onFocus={({ target }) => target.select()}
      />
      {isLoopback(location.href) ? (
        <p>This address works only on your computer. For others, use the code from a hosted copy.</p>
      ) : null}
      <label className="embed-row">
        <input type="checkbox" checked={loops} onChange={({ target }) => choose(target.checked)} />
        {`Play automatically, in a loop${hasGoal ? ", without the goal" : ""}`}
      </label>
      <div className="embed-row">
        <Button variant="primary" onPress={() => void copy()}>
          Copy
        </Button>
        <p role="status">{note}</p>
        <Button onPress={onClose}>Close</Button>
      </div>
    </>
  );
}
