/**
 * A ring buffer of the slots of recently changed processes, so that checkers and other observers can work incrementally. A
 * process is marked dirty when it spawns, enters a loop, gains or loses a name, loses the link to its parent, or exits.
 *
 * Invariant: not part of the node's state, so neither hashed nor snapshotted. A reader can detect that it missed entries.
 */

const KEPT = 16;

export class DirtyProcesses {
  /** Notes so far. */
  count = 0;
  private readonly slots = new Int32Array(KEPT);

  note(slot: number): void {
    this.slots[this.count++ & (KEPT - 1)] = slot;
  }

  /** Anybody may have changed. */
  noteAll(): void {
    this.count += KEPT + 1;
  }

  /** The slot of a note, counted from 0; -1 when that is no longer known. */
  slotAt(note: number): number {
    return this.count - note > KEPT ? -1 : (this.slots[note & (KEPT - 1)] as number);
  }
}
