/** The memory of another process as the operating system counts it: heap, ArrayBuffers and WebAssembly alike. */

import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { promisify } from "node:util";

/** Only Linux answers without starting a program. */
export const SAMPLE_EVERY_MS = process.platform === "linux" ? 25 : 250;

/** Zero for a process that has ended. */
export async function residentMb(pid: number): Promise<number> {
  return (Number(await residentKb(pid).catch(() => 0)) || 0) / 1024;
}

async function residentKb(pid: number): Promise<string | undefined> {
  if (process.platform === "linux")
    return /^VmRSS:\s*(\d+)/m.exec(await readFile(`/proc/${pid}/status`, "utf8"))?.[1];
  const run = promisify(execFile);
  if (process.platform !== "win32") return (await run("/bin/ps", ["-o", "rss=", "-p", String(pid)])).stdout;
  const { stdout } = await run("tasklist", ["/fi", `pid eq ${pid}`, "/fo", "csv", "/nh"], {
    windowsHide: true,
  });
  return /"([^"]*)"\s*$/.exec(stdout)?.[1]?.replace(/\D/g, "");
}
