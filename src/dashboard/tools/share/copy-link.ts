/** Copies a link to the current moment of the run. */

import { givenNameOf } from "#beam/world/attachments.ts";
import { loadChapterLink } from "#catalog/course/tools.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { codeIn } from "#worker/user-code.ts";
import { formatTime } from "../../parts/widgets/format.ts";
import type { CoursePlace } from "../../state/course-place.ts";
import { runStore } from "../../state/hooks.ts";
import { filesNotInLink } from "../../state/link-files.ts";
import { loopbackNote } from "../../state/loopback.ts";
import { packInputs } from "../../state/packed-inputs.ts";
import type { Session } from "../../state/session.ts";
import { defaultAddress } from "../../state/session-address.ts";
import { addNotice, type UiStore } from "../../state/ui-store.ts";
import { LINK_LENGTH_MAX, parseAddress } from "../../state/url-state.ts";
import type { ProjectLink } from "./project-link.ts";

const TOO_LONG =
  "This run has too many interventions for a link: mail and chat apps may truncate it. Download the journal instead.";

/** Gives the user a whole link, and a note on what it opens. */
export type DeliverLink = (link: string, note: string, uiStore: UiStore) => Promise<void>;

export async function copyLink(
  session: Session,
  uiStore: UiStore,
  deliver: DeliverLink = copy,
): Promise<void> {
  const link = await linkWithFiles(session, session.linkHash());
  const { hash } = link;
  const atUs = runStore.getState().scrub?.us ?? session.drawTimeUs();
  if (withoutCode(hash).length > LINK_LENGTH_MAX) return addNotice(uiStore, "problem", TOO_LONG);
  await deliver(linkOf(hash), `It opens this run at ${formatTime(atUs)}, paused.${fileNote(link)}`, uiStore);
}

/** The link with all of the user's code that may be shared. */
export async function linkWithFiles(session: Session, hash: string): Promise<ProjectLink> {
  return withProject(session, await withCellEdits(hash));
}

/** The address bar has a notebook's cells only as they were last run. */
async function withCellEdits(hash: string): Promise<string> {
  const { address } = parseAddress(hash, [], defaultAddress([]));
  if (!isSessionRun(address.parameters)) return hash;
  const linker = await tryLoadCode(() => import("../notebook/notebook-link.ts"));
  return linker.ok ? linker.value.withUnrunEdits(hash, codeIn(address.parameters) ?? "", address) : hash;
}

/** The address bar leaves a project out, because the folder may have secrets that the run has never read. */
async function withProject(session: Session, hash: string): Promise<ProjectLink> {
  const { address } = parseAddress(hash, [], defaultAddress([]));
  if (!filesNotInLink(address.parameters ?? {}).includes(codeIn(address.parameters) ?? "")) return { hash };
  const linker = await tryLoadCode(() => import("./project-link.ts"));
  return linker.ok ? linker.value.projectLink(session, hash, address) : { hash };
}

/** For a result that only its link can show, so a long link is copied too. */
export async function copyResultLink(session: Session, uiStore: UiStore): Promise<void> {
  const link = await withProject(session, session.linkHash());
  await copy(linkOf(link.hash), `It opens this result.${fileNote(link)}`, uiStore);
}

export async function copyCourseLink(
  shown: CoursePlace,
  uiStore: UiStore,
  deliver: DeliverLink = copy,
): Promise<void> {
  const links = await tryLoadCode(loadChapterLink);
  if (!links.ok) return addNotice(uiStore, "problem", links.error);
  const place = links.value.placeToShare(shown);
  const note = place.file ? " It contains the chapter, so some mail and chat apps may truncate it." : "";
  await deliver(
    linkOf(links.value.addressToShare(place)),
    `It opens this page of the course.${note}${loopbackNote()}`,
    uiStore,
  );
}

/** `address` is a fragment, or a page beside this one. */
function linkOf(address: string): string {
  return address.startsWith("#")
    ? location.href.replace(/#.*/, "") + address
    : new URL(address, location.href).href;
}

async function copy(link: string, note: string, uiStore: UiStore): Promise<void> {
  try {
    await navigator.clipboard.writeText(link);
    addNotice(uiStore, "info", `Link copied. ${note}`);
  } catch {
    addNotice(uiStore, "problem", `The browser blocked clipboard access. The link is ${link}`);
  }
}

/** Code, trees and console entries make any link long, and are worth it. */
function withoutCode(hash: string): string {
  const { inputs } = parseAddress(hash, [], defaultAddress([])).address;
  const others = inputs.filter(({ action }) => action.kind !== "console");
  const rest = hash.replace(/&file=[^&]*/, "");
  return others.length === inputs.length ? rest : rest.replace(/&(?:do|x)=[^&]*/, `&x=${packInputs(others)}`);
}

/** What the recipient of a link with users' files should know. */
function fileNote({ hash, leftOut }: ProjectLink): string {
  const { parameters = {} } = parseAddress(hash, [], defaultAddress([])).address;
  const needed = filesNotInLink(parameters).map((reference) =>
    leftOut !== undefined && reference === codeIn(parameters) ? leftOut : givenNameOf(reference),
  );
  if (leftOut === undefined && needed.some((name) => /\.exs?$/.test(name)))
    return " It does not contain the project, which is too large or has data files: send the journal instead.";
  if (needed.length > 0) return ` It does not contain ${needed.join(" or ")}: send that separately.`;
  return hash.length > LINK_LENGTH_MAX ? " It is long, so some mail and chat apps may truncate it." : "";
}
