/**
 * A ring buffer of the slots of recently changed processes, so that checkers and other observers can work incrementally. A
 * process is marked dirty when it spawns, enters a loop, gains or loses a name, loses the link to its parent, or exits.
 *
 * Invariant: not part of the node's state, so neither hashed nor snapshotted. A reader can detect that it missed entries.
 */

const KEPT = 16;

export class DirtyProcesses {
  /** Total number of entries written. */
  count = 0;
  private readonly slots = new Int32Array(KEPT);

  note(slot: number): void {
    this.slots[this.count++ & (KEPT - 1)] = slot;
  }

  /** Marks every process as dirty, by making readers miss entries. */
  noteAll(): void {
    this.count += KEPT + 1;
  }

  /** The slot in the given entry, counted from 0; -1 if the entry has been overwritten. */
  slotAt(note: number): number {
    return this.count - note > KEPT ? -1 : (this.slots[note & (KEPT - 1)] as number);
  }
}
