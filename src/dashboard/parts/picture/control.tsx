/** Makes a part of a picture a button, for the pointer and the keyboard. Controls must not contain one another. */
import type { KeyboardEvent, ReactNode } from "react";

interface ControlProps {
  /** What pressing it does, such as "Take down Virginia". It is the tooltip and the accessible name. */
  readonly label: string;
  readonly onPress: () => void;
  readonly children: ReactNode;
}

export function Control({ label, onPress, children }: ControlProps): ReactNode {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" && event.key !== " ") return;
    // Space would also pause the run.
    event.preventDefault();
    event.stopPropagation();
    onPress();
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element.
    <g className="picture-control" role="button" tabIndex={0} onClick={onPress} onKeyDown={onKeyDown}>
      <title>{label}</title>
      {children}
    </g>
  );
}
