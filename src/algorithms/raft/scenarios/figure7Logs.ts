/** The logs in Figure 7 of the Raft paper, as the term of each entry. */

const ROWS: readonly (readonly number[])[] = [
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6],
  [1, 1, 1, 4],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/** `names` lists the leader and then the servers (a) to (f). They default to n1 to n7. */
export function createFigure7Logs(names: readonly string[] = []): {
  readonly [node: string]: readonly number[];
} {
  return Object.fromEntries(ROWS.map((log, index) => [names[index] ?? `n${index + 1}`, log]));
}
