/**
 * The users' files that no link, journal or export holds unless the user asks: tables, and a project's git-ignored files.
 * A project is one text, in which a line such as `# ==> config/dev.secret.exs <== git-ignored` starts an ignored file.
 */

import type { ParameterValue } from "./scenario.ts";

const TABLE_NAME = /\.(csv|tsv|tab|xls[xm]?)@/i;
const FILE_START = /^(?=# ==> .+ <==(?: git-ignored)?[ \t]*$)/m;
const IGNORED_HEADING = /^# ==> .+ <== git-ignored(?=[ \t]*$)/m;
const LEFT_OUT_HEADING = /^# ==> (.+) <== git-ignored, left out\n/gm;

/** Whether a file parameter holds a table. That of `data` may have any name. */
export function isTable(parameter: string, reference: ParameterValue): boolean {
  return parameter === "data" || TABLE_NAME.test(String(reference));
}

export const hasIgnoredFiles = (project: string): boolean => IGNORED_HEADING.test(project);

/** Only the heading of each git-ignored file stays. */
export function leaveOutIgnoredFiles(project: string): string {
  const leaveOut = (section: string): string => {
    const heading = IGNORED_HEADING.exec(section)?.[0];
    return heading === undefined ? section : `${heading}, left out\n`;
  };
  return project.split(FILE_START).map(leaveOut).join("");
}

/** The files that `leaveOutIgnoredFiles` has left out, by their names in the project. */
export function listLeftOutFiles(project: string): readonly string[] {
  return [...project.matchAll(LEFT_OUT_HEADING)].map(([, file = ""]) => file);
}

/** The reverse of `leaveOutIgnoredFiles`. A file for which `sectionOf` has no heading and text stays left out. */
export function fillLeftOutFiles(project: string, sectionOf: (file: string) => string | undefined): string {
  return project.replace(LEFT_OUT_HEADING, (heading, file: string) => sectionOf(file) ?? heading);
}
