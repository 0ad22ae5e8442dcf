/** The link to a run of a project. It carries the files that the run's journal has. */

import { decodeBytes } from "#beam/base/index.ts";
import { contentHashOf, fileNameOf } from "#beam/world/attachments.ts";
import { leaveOutIgnoredFiles } from "#beam/world/private-files.ts";
import { bundleOf, filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import { withManifest } from "#elixir/project/checkout.ts";
import { attach } from "#worker/attachments/attach.ts";
import { describeLeftOutFiles } from "#worker/attachments/left-out-files.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { CODE_PARAMETER, codeIn } from "#worker/user-code.ts";
import { writeLinkFiles } from "../../state/link-files.ts";
import type { Session } from "../../state/session.ts";
import type { Address } from "../../state/url-state.ts";

const FOR_TESTS = /\.ex$|(^|\/)(mix|config\/test|\w+_test|test_helper)\.exs$/;

/** A diagnosis also compiles the project for its tests. `whole` is the reference of all its files. */
function withTests(read: string, whole: string): string {
  const files = filesOfBundle("", read);
  const isNeeded = ({ file }: ProjectFile): boolean =>
    FOR_TESTS.test(file) && !files.some((one) => one.file === file);
  const more = filesOfBundle("", decodeBytes(storedBytes(whole) ?? new Uint8Array())).filter(isNeeded);
  return bundleOf(withManifest([...files, ...more], {}));
}

export interface ProjectLink {
  readonly hash: string;
  /** The git-ignored files that it lacks, in words, if it carries the rest of the project. */
  readonly leftOut?: string | undefined;
}

/** `hash` lacks the project, and is returned unchanged if no link may carry it. */
export async function projectLink({ client }: Session, hash: string, address: Address): Promise<ProjectLink> {
  const whole = codeIn(address.parameters) ?? "";
  const journal = await client.journal();
  const read = journal.ok ? journal.value.attachments?.[codeIn(journal.value.parameters) ?? ""] : undefined;
  if (read === undefined) return { hash };
  const needed = address.lens === "diagnosis" ? withTests(read, whole) : read;
  const linked = attach(fileNameOf(whole), needed);
  const shared = leaveOutIgnoredFiles(needed);
  const [file] = writeLinkFiles({ [CODE_PARAMETER]: attach(fileNameOf(whole), shared) });
  if (file === undefined) return { hash };
  const renamed = hash.replace(contentHashOf(whole), contentHashOf(linked));
  const withFile = renamed.includes("&file=")
    ? renamed.replace("&file=", `&file=${file}.`)
    : renamed.replace(/(&end)?$/, `&file=${file}$1`);
  return { hash: withFile, leftOut: describeLeftOutFiles(shared) };
}
