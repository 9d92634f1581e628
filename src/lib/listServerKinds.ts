/** Says which nodes other than the candidates an algorithm with generic properties needs to elect a leader. */

interface AlgorithmKinds {
  readonly kinds: { readonly [kind: string]: { readonly order: readonly string[] } };
  readonly candidates: string;
  readonly checks?: object;
}

/** A workload's nodes do not count. Their only layer is named `app`. */
export function listServerKinds({ kinds, candidates, checks }: AlgorithmKinds): readonly string[] {
  if (checks === undefined) return [];
  return Object.keys(kinds).filter(
    (kind) => kind !== candidates && kinds[kind]?.order[0] !== 'app',
  );
}
