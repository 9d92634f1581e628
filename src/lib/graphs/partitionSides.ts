/**
 * Splits overlapping groups, such as those of a network partition, into exclusive and shared
 * members.
 */

export interface PartitionSides<T> {
  /**
   * The members that belong to only one side of the partition, by side. Empty sides are omitted.
   */
  readonly sides: readonly (readonly T[])[];
  /** The members that belong to more than one side of the partition. */
  readonly between: readonly T[];
}

export function getPartitionSides<T>(groups: readonly (readonly T[])[]): PartitionSides<T> {
  const seen = new Set<T>();
  const shared = new Set<T>();
  for (const member of groups.flat()) (seen.has(member) ? shared : seen).add(member);
  const sides = groups.map((group) => group.filter((member) => !shared.has(member)));
  return { sides: sides.filter((side) => side.length > 0), between: [...shared] };
}
