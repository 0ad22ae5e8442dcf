/** `audit export` and `audit verify`: the audit log of a run as a file, and the check that such a file is untouched. */

import { writeFileSync } from "node:fs";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import { outputPath, readText } from "#api/node/files.ts";
import type { CommandContext, FolderCommandBody } from "#api/node/folder-command.ts";
import { startProgress } from "#api/node/progress.ts";
import { PLAN_USAGE, type RunPlan } from "#api/node/run-options.ts";
import { fail, note, parseOptions } from "#api/node/subcommand.ts";
import { err, ok, type Result, SECOND_US } from "#beam/base/index.ts";
import {
  AUDIT_FILE_BYTES_MAX,
  type AuditEntry,
  NO_HASH,
  verifyAuditFile,
  writeAuditFile,
} from "#foundation/security/audit/index.ts";
import { manifest } from "../manifest.ts";
import { readAuditLog } from "./read-audit-log.ts";

const USAGE = `usage: mabeam audit export security [options]
       mabeam audit export platform --with security,… [options]
       mabeam audit verify FILE [--head HASH] [--json]

export runs the scenario and writes its whole audit log as JSON Lines.

  --out FILE        write to this file instead of standard output
${PLAN_USAGE}

verify checks the hash chain and the signed header, and names the first entry that was edited, moved or removed.

  --head HASH       a hash that you noted earlier and that the log must contain; exposes an older export
  --json            print one JSON object

Exit code 0 when written or intact, 1 when the log was tampered with or an invariant broke, 2 for a usage error or a
file that is no audit log.`;

const COLLECT_EVERY_US = 100_000;
const EXIT_CODES = { intact: 0, tampered: 1, unreadable: 2 } as const;

export const auditCommand: FolderCommandBody = {
  usage: USAGE,
  async run([verb, ...args], cli) {
    if (verb === "export") return exportLog(cli, args);
    if (verb === "verify") return verifyLog(args);
    if (verb?.startsWith("-")) return fail(`there is no option ${verb} before "export" or "verify"`);
    const stray = verb === undefined ? "" : `unexpected argument "${verb}"; `;
    return fail(`${stray}audit takes "export" or "verify"; see --help`);
  },
};

async function exportLog(cli: CommandContext, args: readonly string[]): Promise<number> {
  const parsed = parseOptions(args, cli.planOptions({ values: ["out"], flags: [] }));
  if (!parsed.ok) return fail(parsed.error);
  const out = outputPath("out", parsed.value.values.get("out"));
  if (!out.ok) return fail(out.error);
  const plan = await cli.planOf(parsed.value);
  if (!plan.ok) return fail(plan.error);
  const { id, features } = plan.value.scenario;
  if (!features?.some((feature) => feature.id === manifest.platformFeature.id))
    return fail(`the scenario ${id} keeps no audit log; security does, and platform --with security`);
  const run = cli.openPlan(plan.value, { checks: true, isLean: true });
  const log = recordLog(cli, run, plan.value);
  for (const text of cli.notesOf(plan.value, outcomesOf(run), run)) note(text);
  const code = log.ok ? deliver(writeAuditFile(log.value), out.value) : fail(log.error);
  return cli.reportFailure(run, plan.value) ? 1 : code;
}

/** Runs to the end, and collects the entries on the way, because the cluster keeps only the newest. */
function recordLog(cli: CommandContext, run: Run, plan: RunPlan): Result<readonly AuditEntry[]> {
  const entries = new Map<number, AuditEntry>();
  const collect = (): readonly AuditEntry[] | undefined => {
    const kept = readAuditLog(run.world.nodes);
    for (const entry of kept ?? []) entries.set(entry.number, entry);
    return kept;
  };
  const progress = startProgress(plan.untilUs / SECOND_US, "virtual s");
  for (let atUs = COLLECT_EVERY_US; atUs < plan.untilUs && !run.stopped; atUs += COLLECT_EVERY_US) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    collect();
    progress.update(atUs / SECOND_US);
  }
  progress.clear();
  cli.runPlan(run, plan);
  const kept = collect();
  if (kept === undefined)
    return err("no Raft server is running at the end of the run, so the audit log cannot be read");
  const log = [...entries.values()].filter(({ number }) => number <= (kept.at(-1)?.number ?? 0));
  const gap = log.findIndex((entry, at) => entry.previous !== (log[at - 1]?.hash ?? NO_HASH));
  return gap < 0
    ? ok(log)
    : err(`the cluster dropped entry ${gap + 1} of the audit log before it could be read`);
}

function deliver(text: string, path: string | undefined): number {
  if (path === undefined) process.stdout.write(text);
  else {
    writeFileSync(path, text);
    process.stderr.write(`wrote ${path}\n`);
  }
  return 0;
}

function verifyLog(args: readonly string[]): number {
  const parsed = parseOptions(args, { values: ["head"], flags: ["json"], takesScenario: true });
  if (!parsed.ok) return fail(parsed.error);
  const {
    positional: [file],
    values,
    flags,
  } = parsed.value;
  if (file === undefined)
    return fail("audit verify needs a FILE; write one with: audit export security --out FILE");
  const head = values.get("head")?.toLowerCase();
  if (head !== undefined && !/^[0-9a-f]{64}$/.test(head))
    return fail(`--head takes 64 hexadecimal digits; got "${head}"`);
  const text = readText(file, AUDIT_FILE_BYTES_MAX);
  if (!text.ok) return fail(`${file}: ${text.error}`);
  const verdict = verifyAuditFile(text.value, head);
  if (flags.has("json")) process.stdout.write(`${JSON.stringify(verdict)}\n`);
  else if (verdict.status === "unreadable") return fail(`${file}: ${verdict.message}`);
  else process.stdout.write(`${verdict.message}\n`);
  return EXIT_CODES[verdict.status];
}
