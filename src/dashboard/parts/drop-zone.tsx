/** Shows where files can be dropped, with a button that chooses one instead. A handler further up takes the drop itself. */
import { type ReactNode, useRef, useState } from "react";
import { Button } from "./widgets/button.tsx";
import "./drop-zone.css";

interface DropZoneProps {
  /** What to drop. */
  readonly text: ReactNode;
  /** The accessible name of the file input. */
  readonly label: string;
  readonly button: string;
  readonly accept: string;
  readonly onChoose: (file: File) => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}

export function DropZone({ text, label, button, accept, onChoose, children }: DropZoneProps): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  const [isOver, setIsOver] = useState(false);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/noNoninteractiveElementInteractions: the handlers only highlight it; its button is the keyboard's way.
    <div
      className="drop-zone"
      data-over={isOver}
      onDragOver={() => setIsOver(true)}
      onDragLeave={() => setIsOver(false)}
      onDrop={() => setIsOver(false)}
    >
      <p>{text}</p>
      <div>
        <Button onPress={() => input.current?.click()}>{button}</Button>
        {children}
      </div>
      <input
        ref={input}
        type="file"
        accept={accept}
        hidden
        aria-label={label}
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file !== undefined) onChoose(file);
          currentTarget.value = "";
        }}
      />
    </div>
  );
}
