/** The button that publishes added chapters. It asks for the images and files that they name, which the browser does not have. */

import { type ReactNode, useMemo, useRef, useState } from "react";
import type { ChapterFile } from "#analysis/chapter-file.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { withCode } from "#dashboard/state/retry.ts";
import { publishedVersion } from "#worker/published.ts";
import { listByName, sharesName } from "../model/hosted-files.ts";
import { writePublicText } from "../model/public-text.ts";
import type { ZipOutcome, ZipRequest } from "./publish-zip.ts";

type Chosen = readonly (readonly [path: string, file: File])[];

interface PublishProps {
  readonly sources: readonly ChapterFile[];
  readonly label: string;
}

/** It belongs in a row of controls that wraps. A published site lacks the files for making another. */
export function PublishButton({ sources, label }: PublishProps): ReactNode {
  const [withNotes, setWithNotes] = useState(false);
  const [isBusy, setIsBusy] = useState(false);
  const [{ problems, missing }, setOutcome] = useState<ZipOutcome>({ problems: [], missing: [] });
  const [chosen, setChosen] = useState<ZipRequest["chosen"]>(new Map());
  const hasNotes = useMemo(
    () => sources.some(({ text }) => writePublicText(text, true) !== writePublicText(text)),
    [sources],
  );
  if (sources.length === 0 || publishedVersion() !== undefined) return null;
  const publish = async (added: Chosen = []): Promise<void> => {
    if (isBusy) return;
    const request = { sources, chosen: new Map([...chosen, ...added]), withNotes };
    setChosen(request.chosen);
    setIsBusy(true);
    await withCode(
      "The site",
      () => import("./publish-zip.ts"),
      async ({ downloadSite }) => setOutcome(await downloadSite(request)),
    ).finally(() => setIsBusy(false));
  };
  return (
    <>
      <Button hint="A static site as a zip file, without your comments" onPress={() => void publish()}>
        {isBusy ? "Packing…" : label}
      </Button>
      {hasNotes && (
        <label className="hint publish-notes">
          <input
            type="checkbox"
            checked={withNotes}
            onChange={({ target }) => setWithNotes(target.checked)}
          />
          with speaker notes
        </label>
      )}
      {problems.length > 0 && (
        <div className="chapter-mistake publish-problems" role="alert">
          {[...new Set(problems)].map((problem) => (
            <p key={problem}>{problem}</p>
          ))}
          <MissingFiles paths={missing} onChoose={(files) => void publish(files)} />
        </div>
      )}
    </>
  );
}

interface MissingProps {
  readonly paths: readonly string[];
  readonly onChoose: (chosen: Chosen) => void;
}

/** A file dialog tells only names, so a path that shares its name with another gets a button of its own. */
function MissingFiles({ paths, onChoose }: MissingProps): ReactNode {
  const picker = useRef<HTMLInputElement>(null);
  /** The path whose own button has opened the dialog. */
  const asked = useRef<string>(undefined);
  const alike = paths.filter((path) => sharesName(path, paths));
  const others = paths.filter((path) => !alike.includes(path));
  const ask = (path?: string): void => {
    asked.current = path;
    picker.current?.toggleAttribute("multiple", path === undefined);
    picker.current?.click();
  };
  const take = (files: readonly File[]): void => {
    const own = asked.current;
    const pair = (path: string, matches: readonly File[]): Chosen =>
      matches.length === 1 ? matches.map((file) => [path, file]) : [];
    onChoose(
      own === undefined ? others.flatMap((path) => pair(path, listByName(files, path))) : pair(own, files),
    );
  };
  return (
    <div className="control-row course-actions">
      {others.length > 0 && <Button onPress={() => ask()}>Choose the missing files</Button>}
      {alike.map((path) => (
        <Button key={path} onPress={() => ask(path)}>{`Choose ${path}`}</Button>
      ))}
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        aria-label="Missing files"
        onChange={({ currentTarget: input }) => {
          take([...(input.files ?? [])]);
          input.value = "";
        }}
      />
    </div>
  );
}
