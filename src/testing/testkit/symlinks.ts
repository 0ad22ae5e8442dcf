/** Windows lets only administrators and Developer Mode make symbolic links. */

import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export function canMakeSymlinks(): boolean {
  if (process.platform !== "win32") return true;
  const folder = mkdtempSync(join(tmpdir(), "mabeam-link-"));
  try {
    symlinkSync("target", join(folder, "link"));
    return true;
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
