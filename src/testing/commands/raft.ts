/** `raft`: commands for a cluster of Raft servers as JSON lines on standard input, what can be observed as JSON lines on output. */

import { once } from "node:events";
import { readLines } from "#api/node/files.ts";
import { type CommandBody, fail, parseOptions } from "#api/node/subcommand.ts";
import { ScriptRun } from "../raft-scripts/index.ts";

const USAGE = `usage: mabeam raft < script.jsonl

Drives a Raft cluster step by step: only commands advance time or deliver messages. One command per line, in either form:
  {"cmd": "add-nodes", "args": "3 voters=(1, 2, 3) index=10"}
  {"cmd": "add-nodes", "count": 3, "voters": [1, 2, 3], "index": 10}
Other fields are ignored, except "file": where it changes, a new cluster begins.

  add-nodes N [voters=(…) learners=(…) index=I prevote=true checkquorum=true step-down-on-removal=true inflight=M
               read-only=lease-based]
  campaign ID · tick ID [N] · tick-heartbeat ID · tick-election ID · set-election-timeout ID TICKS
  propose ID TEXT · propose-change ID [transition=auto|implicit|explicit], input "v4 l5 r1" (voter, learner, remove)
  process-ready [IDS] · deliver [IDS] [drop=(IDS)] [type=KIND] · stabilize [IDS]
  transfer from=ID to=ID · forget-leader ID · report-unreachable ID PEER · read-index ID TAG [lease]
  compact ID INDEX · send-snapshot ID PEER · crash ID · restart ID [lose=ENTRIES]

Every line is answered with {"cmd", "result", "nodes", "network"}: "ok" or an error, each server with role, term, vote, log,
configuration and followers, and the messages in flight. Ticks are heartbeats; the shortest election timeout is three.
Exit code 0 when every line could be read, 1 otherwise.`;

export const raftCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, { values: [], flags: [] });
    if (!parsed.ok) return fail(`${parsed.error}. The input is read from standard input: raft < FILE`);
    const script = new ScriptRun();
    let number = 0;
    let failures = 0;
    for await (const line of readLines(process.stdin)) {
      if (!line.ok) return fail(`standard input: ${line.error}`);
      number++;
      const answer = script.answer(line.value);
      if (answer === undefined) continue;
      if (answer.result === "bad_line") {
        failures++;
        process.stderr.write(`raft: line ${number}: ${answer.error}\n`);
      }
      if (!process.stdout.write(`${JSON.stringify(answer)}\n`)) await once(process.stdout, "drain");
    }
    return failures === 0 ? 0 : 1;
  },
};
