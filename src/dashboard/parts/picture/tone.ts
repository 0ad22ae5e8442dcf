/**
 * What a colour means. Healthy and idle things are `neutral` or `accent`; `warning` and `bad` mean trouble; `good` is a
 * good outcome; `vote` marks elections; `quiet` is absent or irrelevant. `second` is the other of two equal alternatives.
 */
export type Tone = "neutral" | "accent" | "second" | "good" | "warning" | "bad" | "vote" | "quiet";
