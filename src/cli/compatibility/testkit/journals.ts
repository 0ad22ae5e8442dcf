/** Lists the journals of all releases, each with the commands that its story file records. */

import { readdirSync } from "node:fs";
import { RELEASES, readReleased, releasedPath } from "#testing/testkit/released.ts";

interface Story {
  readonly exitCode: number;
  readonly replay?: string;
  readonly sameRunFromPlan: string | null;
}

export const JOURNALS = RELEASES.flatMap((release) => {
  const folder = releasedPath(release, "journals");
  const names = readdirSync(folder).flatMap((file) => /^(.+)\.journal\.json$/.exec(file)?.[1] ?? []);
  return names.map((name) => {
    const story = readReleased<Story>(release, `journals/${name}.story.json`);
    return {
      id: `${release}/${name}`,
      folder,
      replay: `run --input ${name}.journal.json --json`,
      ...story,
      read: (kind: "journal" | "run") => readReleased(release, `journals/${name}.${kind}.json`),
    };
  });
});
