/** The steps of the 3-minute demo: what each is called, what it points at, and what to say. */

export type StepId = "draw" | "learn" | "label" | "crash" | "rewind" | "compare";

export interface Step {
  readonly id: StepId;
  readonly title: string;
  /** How long it lasts while the demo runs by itself. */
  readonly seconds: number;
  /** A CSS selector. */
  readonly spotlight?: string;
  /** A CSS selector for what a small screen scrolls to, in a step that dims nothing. */
  readonly subject?: string;
  readonly notes: string;
}

const PREDICTION = '.part-card[aria-label="Predict a digit"]';
const CLUSTER = ".cluster-container";

export const STEPS: readonly [Step, ...Step[]] = [
  {
    id: "draw",
    title: "Draw a digit",
    seconds: 25,
    spotlight: PREDICTION,
    notes:
      "Ask someone to draw one large digit. Ten agents on five machines are about to learn handwriting from nothing. Time and network are simulated; the training, the votes and the Raft log are real. Without a drawing, the demo uses a sample.",
  },
  {
    id: "learn",
    title: "The cluster learns",
    seconds: 40,
    spotlight: ".learning-column",
    notes:
      "The same drawing is asked again and again. Whenever an agent has a better model, it is tried on part of the traffic and then released. The agents also vote on their own hyperparameters. Point at the line for one well-tuned learner: the team is built to survive failures, not to beat it.",
  },
  {
    id: "label",
    title: "Correct it",
    seconds: 20,
    spotlight: PREDICTION,
    notes:
      "If the answer is wrong or unsure, press the right digit in the bar chart. The drawing then becomes a training example on every agent, and the next released model has seen it.",
  },
  {
    id: "crash",
    title: "The leader's machine dies",
    seconds: 35,
    subject: CLUSTER,
    notes:
      "Time slows down. The rings are election timers: the first to run out asks the others for votes, and a majority makes it leader. It waits until the machine is declared lost, then restarts its agents elsewhere from their checkpoints. Watch the prediction: the other machines keep answering.",
  },
  {
    id: "rewind",
    title: "Rewind",
    seconds: 15,
    subject: CLUSTER,
    notes:
      "A run depends only on its seed and its inputs, so any moment can be restored exactly. That makes a fair experiment possible: the same crash again, with one thing changed.",
  },
  {
    id: "compare",
    title: "The same crash, before and after the roadmap",
    seconds: 45,
    notes:
      "Stage 0 is the platform with its technical debts, and stage 4 is the run that you have just seen. Raft keeps a leader in both. Only stage 4 supervises agents across machines. Drag the clock to compare any moment, then press Escape and let the audience break something.",
  },
];
