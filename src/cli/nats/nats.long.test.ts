// @module-tag slowest
// @module-tag nats-server
// The command line against a real nats-server on loopback, which must be on PATH.

import { execFileSync, spawn } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { jetstreamManager } from "@nats-io/jetstream";
import { connect, nkeys } from "@nats-io/transport-node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { bundleFolder, runBinary, spawnBinary } from "#testing/testkit/binary.ts";
import { runCommand } from "#testing/testkit/released.ts";

let folder: string;
let running = [];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "mabeam-nats-"));
});

afterEach(async () => {
  await Promise.all(running.map((program) => program.kill()));
  running = [];
  rmSync(folder, { recursive: true, force: true });
});

function watch(child) {
  const program = {
    stdout: "",
    stderr: "",
    ended: new Promise((resolve, reject) => child.on("close", resolve).on("error", reject)),
    kill(signal = "SIGKILL") {
      child.kill(signal);
      return program.ended;
    },
    says: (pattern: RegExp) =>
      expect.poll(() => program.stdout + program.stderr, { timeout: 120_000 }).toMatch(pattern),
  };
  for (const stream of ["stdout", "stderr"]) child[stream].on("data", (data) => (program[stream] += data));
  running.push(program);
  return program;
}

const mabeam = (line: string, env = {}) =>
  watch(spawnBinary(line, { env: { MABEAM_NATS_WAIT_SCALE: "0.15", ...env } }));

async function finished(line: string, env = {}) {
  const program = mabeam(line, env);
  const status = await program.ended;
  return { status, stdout: program.stdout, stderr: program.stderr };
}

/** The same command without a server. `roadmap` always starts threads, which only the bundle has. */
function runLocally(line: string) {
  if (line.startsWith("roadmap")) return runBinary(line);
  return runCommand(".", (/^(campaign|measure)/.test(line) ? `${line} --threads 1` : line).split(" "));
}

async function startServer(args = ["-js"], port = "-1") {
  const program = watch(spawn("nats-server", ["-a", "127.0.0.1", "-p", port, "-sd", folder, ...args]));
  await program.says(/Server is ready/);
  const chosen = /client connections on 127.0.0.1:(\d+)/.exec(program.stderr)[1];
  return { program, port: chosen, nats: `--nats nats://127.0.0.1:${chosen}` };
}

async function startWorker(options: string, env = {}) {
  const worker = mabeam(`worker --threads 1 ${options}`, env);
  await worker.says(/is ready/);
  return worker;
}

const withoutTimings = (text: string) => text.replace(/"perMinute":\d+|\d+ a minute/, "");

/** Six jobs of some tenths of a second each. */
const CAMPAIGN = "campaign supervision-basics --seeds 30 --faults 20s --json";
let localCampaign: string | undefined;

async function expectWholeCampaign(command) {
  expect(await command.ended).toBe(0);
  localCampaign ??= withoutTimings((await runLocally(CAMPAIGN)).stdout);
  expect(localCampaign).toContain('{"seeds":30,');
  expect(withoutTimings(command.stdout)).toBe(localCampaign);
}

/** Leaves the worker stopped while it holds a job, so that the campaign cannot end before the fault. */
function suspendWithJob(worker, port: string) {
  return manage(port, ({ consumers }) => {
    const holdsJob = async () => {
      void worker.kill("SIGSTOP");
      const holds = (await consumers.list("MABEAM_JOBS").next()).some((one) => one.num_ack_pending > 0);
      if (!holds) void worker.kill("SIGCONT");
      return holds;
    };
    return expect.poll(holdsJob, { timeout: 120_000 }).toBe(true);
  });
}

describe("experiments on NATS", { timeout: 300_000 }, () => {
  it("gives the results of a local run, also for a user's data, code and failures", async () => {
    // Small messages, so that the data file and some results travel in parts.
    writeFileSync(join(folder, "nats.conf"), "max_payload: 8192");
    const { nats } = await startServer(["-js", "-c", join(folder, "nats.conf")]);
    await Promise.all([startWorker(nats), startWorker(`${nats} --allow-code`)]);
    for (const [line, status] of [
      ["campaign --data src/ml/learning/data/penguins.csv --target species --seeds 1 --faults 2s --json", 0],
      ["campaign --plant alerts_call_again --seeds 20", 0],
      ["campaign examples/protocol-bug.ts --seeds 12", 1],
      ["optimise --trials 12 --seeds 3 --json", 0],
      ["optimise --objective examples/objective.ts --sampler tpe --trials 20 --seeds 3 --json", 0],
      ["roadmap --stage 2 --seeds 2 --only test_cleanup,leak_detection --json", 0],
    ]) {
      const [remote, local] = await Promise.all([finished(`${line} ${nats}`), runLocally(line)]);
      expect([line, local.exitCode, remote.status], remote.stderr).toEqual([line, status, status]);
      expect(withoutTimings(remote.stdout)).toBe(withoutTimings(local.stdout));
    }
  });

  it("gives the sweeps of a local run, and keeps code and console entries from workers that refuse them", async () => {
    const { nats } = await startServer();
    const careful = await startWorker(nats);
    const expectLocal = async (line: string, remote, status: number) => {
      const local = await runLocally(line);
      expect([line, local.exitCode, await remote.ended], remote.stderr).toEqual([line, status, status]);
      expect(remote.stdout).toBe(local.stdout);
    };
    const queue = "measure bottleneck --until 1s --set byChance=true --vary serviceMs=1,4 --seeds 2 --json";
    await expectLocal(queue, mabeam(`${queue} ${nats}`), 0);
    writeFileSync(join(folder, "kill.txt"), "at 1 s: kill n1:dispenser");
    writeFileSync(join(folder, "console.txt"), 'at 0.5 s: evaluate "1 + 1" on n1');
    const withCode = [
      [`measure examples/invariant.ts --vary durable --until 3s --faults ${folder}/kill.txt --json`, 1],
      ["measure examples/agents/traders.ex --until 2s --seeds 1 --json", 0],
      [`measure supervision-basics --until 1s --seeds 1 --faults ${folder}/console.txt --json`, 0],
    ].map(([line, status]) => ({ line, status, command: mabeam(`${line} ${nats}`) }));
    for (const { command } of withCode) await command.says(/refused worker .*without --allow-code/);
    await startWorker(`${nats} --allow-code`);
    for (const { line, status, command } of withCode) await expectLocal(line, command, status);
    expect(careful.stdout.match(/(?<=done in \d+ ms: measure )[\w-]+/g)).toEqual(Array(4).fill("bottleneck"));
  });

  it("gives the search of a local run, with its stopped trials", async () => {
    const { nats } = await startServer();
    await startWorker(`${nats} --allow-code`);
    const line = "measure fixtures/tuning/mixed-variables.ts --search --until 4s --seeds 1 --json";
    const [remote, local] = await Promise.all([finished(`${line} ${nats}`), finished(`${line} --threads 1`)]);
    expect([local.status, remote.status], remote.stderr).toEqual([0, 0]);
    expect(local.stdout).toContain('"verdict":"stopped"');
    expect(remote.stdout).toBe(local.stdout);
  });

  it.each(["SIGKILL", "SIGINT"])(
    "redoes the job of a worker that got %s, and counts it once",
    async (signal) => {
      const { port, nats } = await startServer();
      const first = await startWorker(nats);
      const command = mabeam(`${CAMPAIGN} ${nats}`);
      await first.says(/done/);
      await suspendWithJob(first, port);
      void first.kill(signal);
      expect(await first.kill("SIGCONT")).toBe(signal === "SIGINT" ? 0 : null);
      const second = await startWorker(nats);
      await expectWholeCampaign(command);
      await second.says(/done/);
    },
  );

  it("loses nothing when the server is killed and restarted", async () => {
    const { program, port, nats } = await startServer();
    // Requests that an outage has delayed must not count as refused, which only the full waits ensure.
    const fullWaits = { MABEAM_NATS_WAIT_SCALE: "1" };
    const worker = await startWorker(nats, fullWaits);
    const command = mabeam(`${CAMPAIGN} ${nats}`, fullWaits);
    await worker.says(/done/);
    await suspendWithJob(worker, port);
    await program.kill();
    void worker.kill("SIGCONT");
    await command.says(/lost the connection/);
    await startServer(["-js"], port);
    await expectWholeCampaign(command);
  });

  it("resumes an interrupted command without redoing a job", async () => {
    const { nats } = await startServer();
    const worker = await startWorker(nats);
    const interrupted = mabeam(`${CAMPAIGN} ${nats}`);
    await worker.says(/done/);
    await interrupted.kill("SIGINT");
    const command = mabeam(`${CAMPAIGN} ${nats}`);
    await expectWholeCampaign(command);
    expect(command.stderr).toMatch(/resumed: [1-6] jobs/);
    await worker.says(/from 26/);
    expect(worker.stdout.match(/^done/gm)).toHaveLength(6);
  });

  it("refuses a worker of another version, and one that does not allow code", async () => {
    const { nats } = await startServer();
    const careful = await startWorker(nats);
    const version = /version (\S+),/.exec(careful.stdout)[1];
    const copy = join(folder, "other");
    cpSync(bundleFolder(), copy, { recursive: true, filter: (path) => !path.endsWith(".map") });
    for (const file of readdirSync(copy).filter((name) => name.endsWith(".js")))
      writeFileSync(
        join(copy, file),
        readFileSync(join(copy, file), "utf8").replaceAll(version, "0.0.1+old"),
      );
    const old = await startWorker(`${nats} --allow-code`, { MABEAM_BUNDLE: copy });
    const command = mabeam(`optimise --objective examples/objective.ts --sampler random --seeds 2 ${nats}`);
    await command.says(/refused worker .*: it has version 0.0.1\+old/);
    await command.says(/refused worker .*without --allow-code/);
    await command.says(/waiting for a worker/);
    await old.says(/refused by a command of version/);
    await startWorker(`${nats} --allow-code`);
    expect(await command.ended).toBe(0);
    expect(old.stdout + careful.stdout).not.toContain("done");
  });

  it("logs in over TLS, and never prints the password", async () => {
    const [cert, key] = [join(folder, "cert.pem"), join(folder, "key.pem")];
    const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1";
    execFileSync("openssl", [...request.split(" "), "-keyout", key, "-out", cert], { stdio: "ignore" });
    const tls = ["--tlsverify", "--tlscert", cert, "--tlskey", key, "--tlscacert", cert];
    const { port } = await startServer(["-js", "--user", "ann", "--pass", "s3cret", ...tls]);
    const files = `--nats-ca ${cert} --nats-cert ${cert} --nats-key ${key}`;
    const worker = await startWorker(`--nats tls://127.0.0.1:${port} ${files}`, {
      NATS_USER: "ann",
      NATS_PASSWORD: "s3cret",
    });
    const line = "optimise --sampler random --seeds 2 --nats";
    const good = await finished(`${line} tls://ann:s3cret@127.0.0.1:${port} ${files}`);
    const wrong = await finished(`${line} tls://ann:s3cret2@127.0.0.1:${port} ${files}`);
    const untrusted = await finished(`${line} tls://ann:s3cret@127.0.0.1:${port}`);
    expect([good.status, wrong.status, untrusted.status], good.stderr).toEqual([0, 1, 1]);
    expect(wrong.stderr).toContain("it refused the credentials");
    expect(untrusted.stderr).toContain("--nats-ca");
    expect(JSON.stringify([good, wrong, untrusted, worker.stdout, worker.stderr])).not.toContain("s3cret");
  });

  it("names the cause when the server cannot be used", async () => {
    const { program, port, nats } = await startServer([]);
    const causeOf = async (options: string) => {
      const { status, stderr } = await finished(`campaign overload ${options}`);
      expect(status).toBe(1);
      return stderr;
    };
    expect(await causeOf(nats)).toContain("JetStream is not enabled");
    expect(await causeOf(`--nats tls://127.0.0.1:${port}`)).toContain("the server does not offer it");
    await program.kill();
    expect(await causeOf(nats)).toContain(`127.0.0.1:${port}: the connection was refused`);
    const silent = createServer((socket) => socket.on("error", () => undefined)).listen(
      Number(port),
      "127.0.0.1",
    );
    expect(await causeOf(nats)).toContain("it did not answer in time");
    silent.close();
  });
});

/** A server with an unrestricted account, and one that is denied `denied`. */
async function startRestrictedServer(operation: string, denied: string) {
  const restricted = `{ user: u, password: p, permissions: { ${operation}: { deny: "${denied}" } } }`;
  const { port } = await startConfiguredServer(
    `authorization { users: [{ user: a, password: p }, ${restricted}] }`,
  );
  return ["a", "u"].map((user) => `--nats nats://${user}:p@127.0.0.1:${port}`);
}

function startConfiguredServer(config: string) {
  writeFileSync(join(folder, "nats.conf"), config);
  return startServer(["-js", "-c", join(folder, "nats.conf")]);
}

async function manage<T>(port: string, use: (manager) => Promise<T>): Promise<T> {
  const nats = await connect({ servers: `127.0.0.1:${port}` });
  return use(await jetstreamManager(nats)).finally(() => nats.close());
}

/** As an operator would, with the settings in the header of queue.ts. */
function addStream(port: string, kind: "DATA" | "JOBS", limits: object) {
  const queue = kind === "JOBS" && { retention: "workqueue", discard: "new", discard_new_per_subject: true };
  const subjects = [`mabeam.${kind.toLowerCase()}.>`];
  const config = { name: `MABEAM_${kind}`, subjects, max_msgs_per_subject: 1, ...queue, ...limits };
  return manage(port, ({ streams }) => streams.add(config));
}

const SEARCHES = "optimise --objective branin2 --sampler random --json --seeds";
/** One result of about 100 kB. */
const largeResult = () =>
  `optimise --objective sphere5 --sampler random --trials 600 --seeds 1 --csv ${join(folder, "trials.csv")}`;
const LARGE_FILE = "campaign --data src/ml/learning/data/penguins.csv --target species --seeds 1";

async function expectRefused(line: string, cause: string) {
  const { status, stderr } = await finished(line);
  expect([status, stderr]).toEqual([1, expect.stringContaining(cause)]);
}

describe("a NATS server that refuses", { timeout: 300_000 }, () => {
  it.each([
    ["publish", "mabeam.jobs.>"],
    ["publish", "mabeam.data.>"],
    ["publish", "mabeam.workers"],
    ["subscribe", "mabeam.data.>"],
  ])("ends a command that may not %s to %s", async (operation, subject) => {
    const [, restricted] = await startRestrictedServer(operation, subject);
    const cause = `no permission to ${operation} to ${subject.replace(">", "")}`;
    await expectRefused(`${SEARCHES} 2 ${restricted}`, cause);
  });

  it.each(["mabeam.data.>", "$JS.ACK.>", "$JS.API.STREAM.MSG.GET.>"])(
    "ends both the command and a worker that may not publish to %s",
    async (subject) => {
      const [open, restricted] = await startRestrictedServer("publish", subject);
      const worker = await startWorker(restricted);
      const cause = `no permission to publish to ${subject.slice(0, -1)}`;
      await expectRefused(`campaign overload --seeds 100000 ${open}`, cause);
      expect([await worker.ended, worker.stderr]).toEqual([1, expect.stringContaining(cause)]);
    },
  );

  it.each([
    ["a job", "JOBS", { max_msg_size: 100 }, "max_msg_size of the stream MABEAM_JOBS is 100"],
    ["a job", "JOBS", { max_bytes: 200, discard: "old", discard_new_per_subject: false }, "(max_bytes 200)"],
    ["a job", "JOBS", { subjects: ["mabeam.jobs.other"] }, "no stream takes the subject"],
    ["a file", "DATA", { max_bytes: 4_096 }, "MABEAM_DATA (max_bytes 4096)"],
    ["a file", "DATA", { max_msg_size: 32 }, "max_msg_size of the stream MABEAM_DATA is 32"],
    ["a result", "DATA", { max_bytes: 4_096 }, "MABEAM_DATA (max_bytes 4096)"],
  ])("names the limit when %s does not fit %s with %o", async (what, kind, limits, cause) => {
    const { port, nats } = await startServer();
    await addStream(port, kind, limits);
    if (what === "a result") await startWorker(nats);
    await expectRefused(`${what === "a result" ? largeResult() : LARGE_FILE} ${nats}`, cause);
  });

  it("names the limit when the stream is too full for a result", async () => {
    const { port, nats } = await startServer();
    await addStream(port, "DATA", { max_msgs: 1, discard: "new" });
    await startWorker(nats);
    await expectRefused(`${SEARCHES} 8 ${nats}`, "(max_msgs 1): maximum messages exceeded");
  });

  it("names max_payload when a job does not fit it", async () => {
    const { nats } = await startConfiguredServer("max_payload: 700");
    const placement = `virginia_a${"/".repeat(600)}`;
    await expectRefused(`campaign multi-region --set placement=${placement} ${nats}`, "max_payload is 700");
  });

  it("names the stream that an account with max_bytes_required does not let it create", async () => {
    const account = "A: { jetstream: { max_bytes_required: true }, users: [{ user: u, password: p }] }";
    const { port } = await startConfiguredServer(`accounts { ${account} }`);
    await expectRefused(`${SEARCHES} 2 --nats u:p@127.0.0.1:${port}`, "cannot create the stream MABEAM_DATA");
  });

  it("works within small messages and a short queue, also with limits that are set while a worker runs", async () => {
    const { port, nats } = await startConfiguredServer("max_payload: 1000");
    await addStream(port, "JOBS", { max_msgs: 2, discard: "old", discard_new_per_subject: false });
    await startWorker(nats);
    await manage(port, ({ streams }) => streams.update("MABEAM_DATA", { max_msg_size: 500 }));
    const outputOf = async (line: string) => {
      const { status, stdout, stderr } = await finished(line);
      expect(status, stderr).toBe(0);
      return [stdout, readFileSync(join(folder, "trials.csv"), "utf8")];
    };
    const line = largeResult().replace("600 --seeds 1", "60 --seeds 6");
    expect(await outputOf(`${line} ${nats}`)).toEqual(await outputOf(line));
  });

  it("goes on with the same worker once the limit is raised", async () => {
    const { port, nats } = await startServer();
    await addStream(port, "DATA", { max_bytes: 4_096 });
    await startWorker(nats);
    await expectRefused(`${largeResult()} ${nats}`, "max_bytes 4096");
    await manage(port, ({ streams }) => streams.update("MABEAM_DATA", { max_bytes: 10_000_000 }));
    expect((await finished(`${largeResult()} ${nats}`)).status).toBe(0);
  });

  it("says that an nkey is no credentials file", async () => {
    const key = nkeys.createUser();
    const { nats } = await startConfiguredServer(
      `authorization { users: [{ nkey: ${key.getPublicKey()} }] }`,
    );
    writeFileSync(join(folder, "user.nk"), key.getSeed());
    await expectRefused(`${SEARCHES} 2 ${nats} --nats-creds ${join(folder, "user.nk")}`, "an nkey alone");
  });
});

describe("commands at the same time", { timeout: 300_000 }, () => {
  it.each([
    ["another", 3, "SIGSTOP"],
    ["the same", 2, "SIGSTOP"],
    ["another, interrupted", 3, "SIGKILL"],
  ])("leave the jobs and results of %s command alone", async (_, seeds, signal) => {
    const { port, nats } = await startServer();
    const messagesIn = (name: string) =>
      manage(port, async ({ streams }) => (await streams.info(`MABEAM_${name}`)).state.messages);
    const first = mabeam(`${SEARCHES} ${seeds} ${nats}`);
    await first.says(/waiting for a worker/);
    void first.kill(signal);
    await startWorker(nats);
    expect((await finished(`${SEARCHES} 2 ${nats}`)).status).toBe(0);
    // The first command's files, and a result for each of its jobs.
    await expect.poll(() => messagesIn("DATA"), { timeout: 120_000 }).toBe(1 + seeds);
    void first.kill("SIGCONT");
    const last = signal === "SIGKILL" ? mabeam(`${SEARCHES} ${seeds} ${nats}`) : first;
    expect(await last.ended).toBe(0);
    expect([await messagesIn("JOBS"), await messagesIn("DATA")]).toEqual([0, 0]);
  });
});
