/** The hashes of the built-in labs of earlier releases that have changed since. A link to a run contains its lab's file. */
export const FORMER_LABS: readonly string[] = [
  // Until 0.8.0
  "344049e73bdf4f811790434fa68e29ed", // primary-backup
  "c1d2e6789cfe2b46cb9719090f87a168", // reliable-broadcast
  "ea81f5b49fe35af7e4eb428f4c0e69d7", // fencing-lock
  "be89f12544e61d3ca88ee97ef2da10d7", // raft-election
  "ba397702710e2273e7d51bec03cf03e2", // raft-store
  "8ad276e6af02d418a01456c32d5a7c79", // supervised-counter
  // 0.3.0 and 0.4.0
  "4395aea6af84da2ab792618236b89ebd", // at-most-once-rpc
  // 0.3.0
  "da311e2d362e27533fb1ba5da1781f40", // fencing-lock
  "007f08ac08fd332cb05d06747f6f40c2", // primary-backup
];
