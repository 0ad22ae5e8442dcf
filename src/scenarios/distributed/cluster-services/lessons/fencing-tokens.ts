/** Lesson 23, fencing tokens: a correct lock does not stop a holder that was paused beyond its lease. */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { END_US, FENCED, PAUSE_US, RESUME_US, UNFENCED } from "./fencing-tokens-setup.ts";

const run: LessonRun = {
  scenario: "shared-press",
  seed: 34,
  parameters: UNFENCED,
  fromUs: 2_000_000,
  untilUs: END_US,
  speed: 0.4,
  page: "fencing",
};

export const fencingTokensLesson: Lesson = {
  id: "fencing-tokens",
  number: 23,
  repeats: { chapter: "time", section: "locks-that-expire" },
  minutes: 6,
  after: ["pause_node", "resume_node"],
  title: { en: "Locks, leases and fencing tokens" },
  subtitle: { en: "The holder that slept" },
  keywords: ["fencing token", "distributed lock", "lease", "GC pause", "mutual exclusion"],
  question: {
    en: "n3 holds a distributed lock and is about to write. Then it pauses for five seconds, as in a long garbage collection. Does the lock still protect the data?",
  },
  setting: {
    en: "Five nodes share one store. Each takes a lock, prepares a record, writes it to the store and releases the lock. The lock service runs on Raft and has no bug. A lock is a lease: unless the holder's node keeps renewing it, it expires within four seconds. The store itself checks nothing.",
  },
  run,
  predict: { fromUs: PAUSE_US - 10_000 },
  captions: [
    { atUs: 0, text: { en: "One node at a time holds the lock, and writes at the end of its turn." } },
    {
      atUs: PAUSE_US,
      text: { en: "n3 is paused in the middle of its turn. It renews nothing, and the others wait." },
    },
    {
      atUs: 6_400_000,
      text: { en: "The lease has expired. The other nodes get the lock and write newer records." },
    },
    { atUs: RESUME_US, text: { en: "n3 resumes where it stopped, and sends its write." } },
  ],
  gates: [
    {
      kind: "choice",
      figure: "unfenced",
      question: { en: "What happens to the write of n3 when it resumes?" },
      options: [
        { id: "none", text: { en: "It is never sent: n3 has lost the lock" } },
        { id: "accepted", text: { en: "It is accepted, after newer writes" } },
        { id: "refused", text: { en: "It is refused" } },
      ],
    },
    {
      kind: "number",
      figure: "overtaking",
      question: { en: "How many records do the other nodes write while n3 is paused?" },
      min: 0,
      max: 10,
      step: 1,
      tolerance: 2,
    },
    {
      kind: "choice",
      figure: "fenced",
      question: {
        en: "Each grant has a larger number, its token. Suppose that the store remembers the largest token it has seen, but never asks the lock service. Can it stop that write?",
      },
      options: [
        { id: "refused", text: { en: "Yes" } },
        { id: "accepted", text: { en: "No: it cannot know who holds the lock" } },
      ],
    },
  ],
  figures: {
    unfenced: { title: { en: "The late write without fencing" }, unit: "", band: { is: "accepted" } },
    fenced: { title: { en: "The late write with fencing" }, unit: "", band: { is: "refused" } },
    takeover: { title: { en: "Time until the next grant" }, unit: "s", band: [3, 4] },
    token: { title: { en: "Token of n3" }, unit: "", band: [1, 200] },
    newest: { title: { en: "Newest token at the store" }, unit: "", band: [100, 400] },
    overtaking: { title: { en: "Writes during the pause" }, unit: "", band: [3, 6] },
    staleWhenFenced: { title: { en: "Stale writes accepted with fencing" }, unit: "", band: [0, 0] },
  },
  /** Seeds at which n3 is in the middle of its turn when the scenario pauses it. */
  seeds: [34, 3, 9, 33],
  explanation: [
    {
      en: "The lock service cannot tell a paused holder from a dead one, so the lease must expire. After {takeover} it granted the lock again, and {overtaking} newer records were written.",
    },
    {
      en: "n3 then went on as if it still held the lock, and the store accepted its write. Checking the lease just before writing would not close the gap: the pause can fall between the check and the write, or the write can be delayed in the network.",
    },
    {
      en: "The remedy is a fencing token, a number that grows with every grant; here it is the grant's index in the Raft log. n3 wrote with token {token} when the store had already seen {newest}. In the same run with the check switched on, that write was {fenced}, and the store accepted {staleWhenFenced} stale writes.",
    },
    {
      en: "Fencing needs no clock, but it needs the resource's help: the resource must compare the token and write in one atomic step, and keep the largest token across restarts.",
    },
  ],
  misconceptions: [
    {
      id: "the-lock-protects-the-resource",
      isBehind: ({ unfenced }) => unfenced === "none" || unfenced === "refused",
      text: {
        en: "“A process that has lost the lock cannot write.” The write goes straight to the resource, and a paused process does not notice its pause.",
      },
      counterExample: {
        ...run,
        fromUs: RESUME_US - 300_000,
        speed: 0.2,
        look: { en: "The write of n3 reaches the store seconds after its lease expired, and is accepted." },
      },
    },
    {
      id: "the-holder-keeps-the-lock",
      isBehind: ({ overtaking }) => overtaking === 0,
      text: {
        en: "“The lock is held until it is released.” Then a holder that crashed would block everybody for ever. That is why it is a lease.",
      },
      counterExample: {
        ...run,
        fromUs: 6_000_000,
        untilUs: RESUME_US - 100_000,
        look: { en: "n3 is still paused, and other nodes already take turns." },
      },
    },
    {
      id: "the-resource-must-ask",
      isBehind: ({ fenced }) => fenced === "accepted",
      text: {
        en: "“Only the lock service knows who may write.” A larger token is proof enough that the lock has moved on.",
      },
      counterExample: {
        ...run,
        parameters: FENCED,
        fromUs: RESUME_US - 300_000,
        speed: 0.2,
        look: { en: "The store compares two numbers and refuses the write." },
      },
    },
  ],
  variations: [
    { text: { en: "The same pause, and the store checks tokens." }, run: { ...run, parameters: FENCED } },
    {
      text: {
        en: "No fencing, but n3 resumes after half a second, within its lease. Would a test with such pauses find the bug?",
      },
      run: {
        ...run,
        inputs: [{ atUs: PAUSE_US + 500_000, action: { kind: "resume_node", target: "n3" } }],
        untilUs: 6_000_000,
      },
    },
  ],
  elixir: {
    code: `# The lock service has granted the lock with this token
query = from s in Entry, where: s.id == ^id and s.token <= ^token

case Repo.update_all(query, set: [text: text, token: token]) do
  {1, _} -> :ok
  {0, _} -> {:error, :stale_token}
end`,
    text: {
      en: "With Ecto, the database compares and writes in one statement. :global.trans gives mutual exclusion among connected nodes, but no token.",
    },
  },
};
