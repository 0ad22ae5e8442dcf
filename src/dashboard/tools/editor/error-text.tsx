/** An error below the code, whose places lead to their lines. */

import { Fragment, type ReactNode } from "react";
import type { ErrorLine } from "./error-places.ts";

export function ErrorText(props: {
  readonly lines: readonly ErrorLine[];
  readonly goTo: (line: number) => void;
}): ReactNode {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long error scrolls, also by keys
    <p className="editor-error data" role="alert" tabIndex={0}>
      {props.lines.map(({ before, place, after }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the lines of one text have no other identity
        <Fragment key={index}>
          {before}
          {place && (
            <button type="button" className="link-button link-quiet" onClick={() => props.goTo(place.line)}>
              {place.label}
            </button>
          )}
          {`${after}\n`}
        </Fragment>
      ))}
    </p>
  );
}
