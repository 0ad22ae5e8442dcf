// The processor time of a command, which other load on the machine changes less than its wall time.
import { spawnSync } from "node:child_process";

/**
 * Runs a command to its end, and counts all its threads and child processes. Throws if it fails.
 *
 * @param {readonly string[]} command
 * @param {{ input?: string, cwd?: string, env?: NodeJS.ProcessEnv }} [options]
 * @returns {{ ms: number, stdout: string }}
 */
export function timeCommand(command, options = {}) {
  const { status, stdout, stderr, output } = spawnSync(
    "bash",
    ["-c", '"$@" 3>&- && times >&3', "bash", ...command],
    { ...options, encoding: "utf8", stdio: ["pipe", "pipe", "pipe", "pipe"], maxBuffer: 2 ** 28 },
  );
  if (status !== 0) throw new Error(`${command.join(" ")} failed:\n${stderr}`);
  // `times` prints the user and system time of the shell, and then those of its children.
  const [, , ...ofChildren] = String(output[3]).matchAll(/(\d+)m(\d+)[.,](\d{3})s/g);
  const ms = ofChildren.reduce((sum, [, m, s, rest]) => sum + 60_000 * Number(m) + Number(`${s}${rest}`), 0);
  return { ms, stdout };
}
