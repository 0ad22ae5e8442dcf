/** The Labs screen as a link: `#/labs` for the list, `#/labs/ID` for a lab, and `?file=` for a teacher's lab that comes with it. */

export interface LabPlace {
  /** Null in the list. */
  readonly id: string | null;
  /** The text of a lab file in base64url, which is added to the list once the user approves it. */
  readonly file?: string;
}

export const LAB_LIST: LabPlace = { id: null };

/** The page needs some run, so a link to the labs or the course opens a small one, paused. */
export const BEHIND_SCREEN = { scenario: "supervision-basics", atUs: 0 } as const;

export function writeLabPlace({ id, file }: LabPlace): string {
  return `#/labs${id === null ? "" : `/${id}`}${file === undefined ? "" : `?file=${file}`}`;
}

/** Undefined for the path of a run. */
export function parseLabPlace(path: string, file: string | undefined): LabPlace | undefined {
  const match = /^\/labs(?:\/([\w-]+))?\/?$/.exec(path);
  return match === null ? undefined : { id: match[1] ?? null, ...(file !== undefined && { file }) };
}
