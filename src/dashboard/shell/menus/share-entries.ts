/** The entries of the Share menu: links, exports, and opening a journal. Each reports its result in a notice. */

import { EXPORT_FORMATS, type FormatFacts, MODEL_FORMATS } from "#analysis/exports/formats.ts";
import { loadAddToChapter } from "#catalog/course/add-to-chapter.ts";
import { OF_FOLDERS } from "#catalog/export-formats.ts";
import { hasOwnTeam } from "#catalog/folders.ts";
import { loadCode } from "#worker/load-code.ts";
import type { MenuEntry, MenuGroup } from "../../parts/aria/menu.tsx";
import { EMBED_ENTRY, FIGURE_FILES, type FigureFileKind } from "../../parts/figure-export/entries.ts";
import { chooseJournalFile } from "../../parts/journal-input.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { afterPaint } from "../../state/after-paint.ts";
import type { CoursePlace } from "../../state/course-place.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { listPrivateFiles } from "../../state/link-files.ts";
import { withCode } from "../../state/retry.ts";
import { openSavedWork } from "../../state/saved/open-list.ts";
import { setAtRisk } from "../../state/saved/tab.ts";
import type { Session } from "../../state/session.ts";
import { addNotice } from "../../state/ui-store.ts";
import { copyCourseLink, copyLink, type DeliverLink } from "../../tools/share/copy-link.ts";

/** Resolves to the name of the saved file, or to null when there is none to report. */
type Save = () => Promise<string | null>;

const SAVED_WORK: MenuEntry = {
  title: "Saved work",
  description: "Branches, tables, models and damaged records on this device",
  keywords: [
    "my branches",
    "my tables",
    "my models",
    "storage",
    "restore",
    "recent",
    "delete",
    "unreadable records",
  ],
  run: openSavedWork,
};

const QR_CODE = {
  title: "QR code",
  description: "Shows the link, for a room to scan",
  keywords: ["projector"],
};

const showQrCode: DeliverLink = (link) =>
  withCode(
    "The QR code",
    () => import("./qr-dialog.tsx"),
    ({ showQrDialog }) => showQrDialog(link),
  );

/** The run behind the course is not what the reader means to share. Each figure has a menu of its own. */
function courseGroup(place: CoursePlace): MenuGroup {
  const copy = (): Promise<void> => copyCourseLink(place, uiStore);
  return {
    title: "Share",
    entries: [
      { title: "Copy link", description: "Opens this page of the course", run: copy },
      { ...QR_CODE, run: () => copyCourseLink(place, uiStore, showQrCode) },
      {
        title: "Print",
        description: "With still figures; also as PDF",
        run: () => afterPaint(() => window.print()),
      },
      SAVED_WORK,
    ],
  };
}

export function shareGroups(session: Session): readonly MenuGroup[] {
  const { course } = uiStore.getState();
  if (course !== null) return [courseGroup(course)];
  const { run } = runStore.getState().assigns;
  const isDisabled = run === undefined;
  const { trainsModel, features } = run ?? {};
  const modelFormats = [
    ...OF_FOLDERS.filter(
      ({ isModel, folder }) => isModel === true && features?.some(({ id }) => id === folder),
    ),
    ...MODEL_FORMATS,
  ];
  const saving = (title: string, description: string, save: Save, note = ""): MenuEntry => ({
    title,
    description,
    isDisabled,
    run: () => saveAndReport(title, save, note),
  });
  const privateFiles = listPrivateFiles(run?.parameters).join(" and ");
  const leftOut = privateFiles && ` It does not contain ${privateFiles}, which a replay needs.`;
  const exporting = ({ id, title, opensIn, holds }: FormatFacts): MenuEntry =>
    saving(
      title,
      holds === "trace" ? `Newest events only. ${opensIn}` : opensIn,
      () => saveRun(session, id),
      id === "journal" ? leftOut : "",
    );
  const saveWhole: Save = () => saveRun(session, "journal", true);
  const withPrivate = saving("Journal with private files", `Also contains ${privateFiles}`, saveWhole);
  const exports = [
    ...OF_FOLDERS.filter(({ isOfOwnTeam }) => isOfOwnTeam && hasOwnTeam(run)).map(exporting),
    ...EXPORT_FORMATS.flatMap((format) => [
      exporting(format),
      ...(format.id === "journal" && privateFiles !== "" ? [withPrivate] : []),
    ]),
  ];
  return [
    {
      title: "Share",
      entries: [
        {
          title: "Copy link",
          description: "Opens this run at the current time",
          isDisabled,
          run: () => copyLink(session, uiStore),
        },
        { ...QR_CODE, isDisabled, run: () => copyLink(session, uiStore, showQrCode) },
        saving("Printable summary", "One page with image, interventions, outcome, link and QR code", () =>
          print(session),
        ),
        { title: "Open a journal file", description: "Replays an exported run", run: chooseJournalFile },
        SAVED_WORK,
      ],
      submenu: {
        title: "Export…",
        description: `The journal, ${trainsModel ? "the trained model, " : ""}traces and metrics, as files`,
        groups: [
          ...(trainsModel
            ? [{ title: "Export the trained model", entries: modelFormats.map(exporting) }]
            : []),
          { title: "Export the run so far", entries: exports },
        ],
      },
    },
    {
      title: "Use this figure",
      entries: listFigureEntries(session).map((entry) => ({ ...entry, isDisabled })),
    },
  ];
}

/** The ways to use the open page's figure, which Share and Teach offer. */
export function listFigureEntries(session: Session): readonly MenuEntry[] {
  return [
    {
      title: "Add to my chapter",
      description: "This page and moment as a figure, to present",
      keywords: ["talk", "lecture"],
      run: () => withCode("Your chapter", loadAddToChapter, ({ addOpenRun }) => addOpenRun(session)),
    },
    { ...EMBED_ENTRY, run: () => embed(session) },
    ...FIGURE_FILES.map(({ kind, ...entry }) => ({
      ...entry,
      run: () => saveAndReport(entry.title, () => saveFigure(session, kind)),
    })),
  ];
}

async function saveAndReport(title: string, save: Save, note = ""): Promise<void> {
  try {
    const name = await save();
    if (name !== null) addNotice(uiStore, "info", `Saved ${name}.${note}`);
  } catch (error) {
    const why = error instanceof Error ? error.message.replace(/\.$/, "") : String(error);
    addNotice(uiStore, "problem", `${title} could not be exported: ${why}.`);
  }
}

const EXPORTING = "Exporting. A long run is replayed from its start, which takes a while.";
const SLOW_EXPORT_MS = 1_500;

async function saveRun(session: Session, format: string, includesPrivate?: boolean): Promise<string | null> {
  const exporting = session.exportRun(format, includesPrivate);
  const timer = setTimeout(() => addNotice(uiStore, "info", EXPORTING), SLOW_EXPORT_MS);
  setAtRisk(exporting, true);
  const file = await exporting.finally(() => {
    clearTimeout(timer);
    setAtRisk(exporting, false);
    uiStore.setState(({ notices }) => ({ notices: notices.filter(({ text }) => text !== EXPORTING) }));
  });
  if (file === null) return null;
  saveFile(file.fileName, new Blob([file.bytes ?? file.text], { type: file.mime }));
  return file.fileName;
}

async function saveFigure(session: Session, kind: FigureFileKind): Promise<string | null> {
  return (await loadCode(() => import("../../parts/figure-export/page-figure.ts"))).savePageFigure(
    kind,
    session,
  );
}

function embed(session: Session): Promise<void> {
  return withCode(
    "The embed code",
    () => import("../../parts/figure-export/page-figure.ts"),
    ({ embedPage }) => embedPage(session),
  );
}

async function print(session: Session): Promise<null> {
  await (await loadCode(() => import("../../tools/print/print-summary.tsx"))).printSummary(session);
  return null;
}
