/**
 * The texts of the gallery's templates that a link names instead of carrying them. They are part of the app, so they need no approval.
 *
 * Invariant: no reference is ever removed, because links depend on it. To change an example, keep its former text as
 * `former/NAME@HASH.txt`, and add the new reference at the end.
 */

export const EXAMPLE_REFERENCES: readonly string[] = [
  "traders.ex@f58e67f7894ae6695853efb67f6a45e8",
  "traders.ts@8af0c559ae236eab06028bf018d264ce",
  "average.ex@8634eebd3d9fc66ba64b04b5301d5226",
  "contract-net.ex@a5e47eaa87a019e5cecfb515c6b98cb9",
  "ring-election.ex@09678fce2304007712b23b8ab7018bc3",
  "epidemic.ex@7c92fe1b65a046c32492e68c4dad6384",
  "request-service.ex@f64b0320481e8e0e2e44bd33e05d5370",
  "request-service.ts@4c872b757c365f8e4f9c0f8ba1b2f9b9",
  "autoscaler.ex@44e0545f7243fcb8d57fba1ddd919921",
  "request-service.ex@e4f914724e166a8615e56247c8b30690",
  "autoscaler.ex@efcb29c57b5c5e0c3b842a11ffa2510b",
  "traders.ts@7cfa1a3d9e0212a81842a91b0fab8651",
  "request-service.ts@d9dde346bf436e5069439eae420c49b1",
  "request-service.ex@ee42e006ac10e6a8b2e6a79885a22a16",
  "request-service.ts@6ee75acdca350274b2a8bf54d48cc98e",
  "request-service.ex@df36c572c64678e666e58ac2bc1fae92",
];
