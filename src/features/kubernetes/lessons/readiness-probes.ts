/** Lesson 27, readiness probes against quorum: a rolling update waits for Ready, whatever that has been made to mean. */

import type { Lesson, LessonRun } from "../../../teaching/lessons/model/lesson.ts";
import { END_US, PARAMETERS, PORT_US, RAFT_US, ROLLOUTS, rollOut } from "./readiness-probes-setup.ts";

const run: LessonRun = {
  scenario: "kubernetes",
  seed: 1,
  parameters: PARAMETERS,
  inputs: ROLLOUTS,
  fromUs: PORT_US - 200_000,
  untilUs: END_US,
  speed: 1,
  page: "pods",
};
const withPortProbe: LessonRun = {
  ...run,
  inputs: [rollOut("port", PORT_US)],
  untilUs: 5_500_000,
  speed: 0.5,
};

export const readinessProbesLesson: Lesson = {
  id: "readiness-probes",
  number: 27,
  minutes: 7,
  after: ["roll_out_pods", "drain_workers", "set_disruption_budget"],
  title: { en: "Kubernetes probes and quorum" },
  subtitle: { en: "Ready, but not voting" },
  keywords: ["readiness probe", "rolling update", "StatefulSet", "PodDisruptionBudget", "k8s"],
  question: {
    en: "Kubernetes updates five Raft members one pod at a time, and waits until each is Ready. Raft tolerates two failures. Is the update safe?",
  },
  setting: {
    en: "The readiness probe checks that the pod's port is open. A new pod opens it at once, and needs 3 s to load its log before its Raft member runs. A PodDisruptionBudget allows one unavailable pod. A second rollout follows, with a probe that passes only when the member has caught up. Kubernetes' timers run ten times as fast as in a real cluster.",
  },
  run,
  captions: [
    {
      atUs: 0,
      text: { en: "Each pod has two lights: what Kubernetes believes, and whether its Raft member runs." },
    },
    {
      atUs: PORT_US,
      text: {
        en: "The rollout with the port probe begins. Each new pod is Ready long before its member runs.",
      },
    },
    {
      atUs: 4_000_000,
      text: {
        en: "Most members are down, so the quorum is lost. Kubernetes sees one unavailable pod and carries on.",
      },
    },
    {
      atUs: 7_700_000,
      text: { en: "The rollout was reported as a success. Only now is a majority of the members back." },
    },
    {
      atUs: RAFT_US,
      text: {
        en: "The same rollout with the Raft probe. Kubernetes waits for each member, and the quorum holds.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "down",
      question: {
        en: "With the port probe, how many of the five Raft members are down at the worst moment?",
      },
      min: 0,
      max: 5,
      step: 1,
      tolerance: 1,
    },
    {
      kind: "choice",
      figure: "budget",
      question: { en: "Does the PodDisruptionBudget keep the quorum during that rollout?" },
      options: [
        { id: "kept", text: { en: "Yes" } },
        { id: "lost", text: { en: "No" } },
      ],
    },
    {
      kind: "number",
      figure: "durationWithRaft",
      question: { en: "How long does the whole rollout take with the Raft probe?" },
      min: 0,
      max: 40,
      step: 1,
      tolerance: 5,
    },
  ],
  figures: {
    ready: { title: { en: "Fewest Ready pods, port probe" }, unit: "", band: [4, 4] },
    down: { title: { en: "Most members down, port probe" }, unit: "", band: [4, 5] },
    outage: { title: { en: "Time without a quorum, port probe" }, unit: "s", band: [2.5, 4.5] },
    duration: { title: { en: "Rollout with the port probe" }, unit: "s", band: [4, 6] },
    budget: { title: { en: "The quorum, with a budget of one" }, unit: "", band: { is: "lost" } },
    downWithRaft: { title: { en: "Most members down, Raft probe" }, unit: "", band: [1, 1] },
    outageWithRaft: { title: { en: "Time without a quorum, Raft probe" }, unit: "s", band: [0, 0] },
    durationWithRaft: { title: { en: "Rollout with the Raft probe" }, unit: "s", band: [17, 21] },
  },
  seeds: [1, 2],
  explanation: [
    {
      en: "Kubernetes kept its promise: at least {ready} pods were Ready at all times. But Ready only meant an open port. It replaced pods faster than their members could start, so {down} members were down at once and Raft had no quorum for {outage}.",
    },
    {
      en: "The PodDisruptionBudget played no part. It limits evictions, such as those of a node drain, and a StatefulSet's rolling update deletes pods directly. In a drain it counts Ready pods, so it too is only as good as the probe.",
    },
    {
      en: "With a probe that needs a linearizable read by the pod's own member, at most {downWithRaft} member was down, and the time without a quorum was {outageWithRaft}. The rollout took {durationWithRaft} instead of {duration}: the waiting is what makes it safe.",
    },
    {
      en: "Use such a check for readiness only. As a liveness probe, it would restart every member whenever the quorum is lost. Members must also be able to find each other before they are Ready, so their headless Service needs publishNotReadyAddresses.",
    },
  ],
  misconceptions: [
    {
      id: "one-pod-at-a-time",
      isBehind: ({ down }) => Number(down) <= 2,
      text: {
        en: "“One pod at a time means one member down at a time.” Only if Ready means that the member is back.",
      },
      counterExample: {
        ...withPortProbe,
        look: { en: "Four pods are Ready, and most of the Raft lights are off." },
      },
    },
    {
      id: "the-budget-guards-rollouts",
      isBehind: ({ budget }) => budget === "kept",
      text: {
        en: "“The disruption budget would stop it.” A budget restricts the Eviction API, which a rolling update does not use.",
      },
      counterExample: {
        ...withPortProbe,
        parameters: { ...PARAMETERS, maxUnavailable: 0 },
        look: {
          en: "This budget allows no unavailable pod at all, and the rollout goes ahead just the same.",
        },
      },
    },
    {
      id: "probes-only-route-traffic",
      isBehind: ({ durationWithRaft }) => Number(durationWithRaft) < 14,
      text: {
        en: "“A readiness probe only decides who gets traffic.” It also paces the rollout: the five start-up times now come one after the other.",
      },
      counterExample: {
        ...run,
        inputs: [rollOut("caught_up", PORT_US)],
        untilUs: 8_000_000,
        look: { en: "The second pod is not touched until the first one's member has caught up." },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "The port probe, but members start in half a second, as with the small log of a test cluster. Would you notice the problem?",
      },
      run: { ...withPortProbe, parameters: { ...PARAMETERS, startupSeconds: 5 }, untilUs: 8_000_000 },
    },
    {
      text: { en: "Three workers are drained at once, with the Raft probe. What does the budget do here?" },
      run: {
        ...run,
        parameters: { ...PARAMETERS, readinessProbe: "caught_up" },
        inputs: [{ atUs: PORT_US, action: { kind: "drain_workers", target: "network", worker: 1, last: 3 } }],
        untilUs: 12_000_000,
      },
    },
  ],
  elixir: {
    code: `# In a Plug.Router. Liveness: the VM answers
get "/livez", do: send_resp(conn, 200, "ok")

# Readiness: this member has applied all that the leader has committed
get "/readyz" do
  server = {:store, node()}

  with {:ok, wanted, _} <- :ra.consistent_query(server, & &1.version, 2_000),
       {:ok, {_, own}, _} when own >= wanted <- :ra.local_query(server, & &1.version) do
    send_resp(conn, 200, "ok")
  else
    _ -> send_resp(conn, 503, "catching up")
  end
end`,
    text: {
      en: "The state machine counts its writes in version. The first query alone would not do, because the leader answers it on behalf of a member that is still behind.",
    },
  },
};
