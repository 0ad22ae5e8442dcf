/** The steps of the 3-minute demo as the audience counts them, and what a speaker can say. */

export const STEPS = [
  {
    title: "Agents learn together",
    notes:
      "Time and network are simulated; the training, the votes and the replicated log are real. A full cell is a digit that this agent reads well. Each agent trains on only three digits. Once sharing starts, each averages its model with a random peer's. No example leaves its agent, and yet all learn every digit. This run is the scenario “Learning together”.",
  },
  {
    title: "Draw a digit",
    notes:
      "Ask someone to draw one large digit. This is a new run, in which the agents also answer requests. Their first models are barely trained, so an early answer may be wrong and correct itself. If it stays wrong, press “Wrong?” and the right digit: the agents then train on the drawing. Without a drawing, the demo uses a sample.",
  },
  {
    title: "Kill an agent",
    notes:
      "OTP is the library of process patterns that Elixir inherits from Erlang. A process shares no memory, so its crash damages nothing else. An agent is started again by the distributed supervisor, which can also move it to another node, and it resumes from its checkpoint. The new process has a new id, so callers look it up by name. Point at the gap in its lane: a lookup in that time finds nothing. The last picture is from the Roadmap page: two recorded runs with the same fault, before and after the fix.",
  },
  {
    title: "The agents disagree",
    notes:
      "All agents see the same measurements, but each speaks for one interest. A larger batch takes longer, and gets more done. While both interests stay within their limits, the majority decides; a change past a limit is vetoed. Remember the result: under ten times the traffic, the same agents will want a larger batch.",
  },
  {
    title: "Traffic surges, and the agents retune",
    notes:
      "Small batches answer soonest while it is quiet, but waste time under load. The agents are not told that. Because an objective is missed, they run several other values at once while one node keeps the old one, and pool their measurements. That takes two seconds, so the demo slows it down. Point at the queues, and at the batches beside them.",
  },
  {
    title: "The leader dies during a vote",
    notes:
      "A vote takes a tenth of a second, so the demo stops time in the middle of it. The proposal is already in the Raft log, which a majority of the nodes holds. The rings are election timers: the first to run out asks the others to make it leader. Agents send their votes again, and the new leader finishes the count. The lost agents restart elsewhere from their checkpoints.",
  },
  {
    title: "The agents fix it, and are ready next time",
    notes:
      "Point at the capacity, which jumps above the traffic although one machine is still down. In quiet traffic a larger batch was only slower. Under load a request waits mostly in the queue, which a larger batch empties. After the cure, the agents vote on a range of sizes that a controller may use without a trial. It lowers the size when the surge ends, and raises it within a fraction of a second in the next. Compare the two surges in the chart.",
  },
  {
    title: "Rewind the cluster",
    notes:
      "Point at the rows to read a moment. A click restores every process, queue and model as it was then, and not only the charts.",
  },
  {
    title: "The agents against a fixed size",
    notes:
      "One surge could be survived with a large fixed size. This is a new run of 80 seconds, played fast: a peak, slow machines, and another peak. Green marks the sizes that work. It was measured beforehand, by repeating this run with every fixed size, and the agents cannot see it. Peaks need large batches and slow machines need small ones, so no level line stays in the green. The purple line is the size in force. Here the agents approve a range at the start, so the controller follows each change. Ask the audience for a size, and drag the blue handle there. Then choose “Try it yourself”, and let them break something.",
  },
] as const;
