/** Describes which entries of an exercise's initial logs have not survived. */
import { groupBy } from '../../lib/collections/groupBy';
import { formatNodesInSentence } from '../exercises/describeExercise';
import type { LogRow } from './logGrid';
import { readLogGrid } from './logGrid';
import type { RunView } from '../types';

/** Describes each run of lost entries from one term: "Entries 4 to 6 from term 2 were overwritten". */
function describeLosses(row: LogRow, initialTerms: readonly number[]): readonly string[] {
  const lost = initialTerms
    .map((term, at) => ({ term, index: at + 1 }))
    .filter(({ term, index }) => index > row.snapshotIndex && getTerm(row, index) !== term);
  return [...groupBy(lost, ({ term }) => term)].map(([term, entries]) => {
    const indexes = entries.map(({ index }) => index);
    const [first, last] = [Math.min(...indexes), Math.max(...indexes)];
    const fate = first <= row.lastIndex ? 'overwritten' : 'deleted';
    return first === last
      ? `Entry ${first} from term ${term} was ${fate}`
      : `Entries ${first} to ${last} from term ${term} were ${fate}`;
  });
}

function getTerm({ lastIndex, getEntry }: LogRow, index: number): number | undefined {
  return index > lastIndex ? undefined : getEntry(index)?.term;
}

const NOT_COMMITTED =
  'An old entry is not committed until a majority also stores one from the leader’s term.';

/** True if an entry that a majority stored gave way to an initial entry from a later term. */
function hasLostMajorityEntry(
  rows: readonly LogRow[],
  logs: ReadonlyMap<string, readonly number[]>,
): boolean {
  const countCopies = (at: number, term: number): number =>
    [...logs.values()].filter((log) => log[at] === term).length;
  return rows.some((row) =>
    logs.get(row.node)?.some((term, at) => {
      const now = getTerm(row, at + 1) ?? term;
      return now > term && countCopies(at, now) > 0 && countCopies(at, term) > rows.length / 2;
    }),
  );
}

/**
 * Compares the logs at the playhead with the scenario's. Returns no sentence unless the scenario
 * gives logs that differ, and whose entries are identified by index and term.
 */
export function describeOverwrittenEntries(run: RunView): readonly string[] {
  const logs = new Map(Object.entries(run.scenario.initial?.logs ?? {}));
  const grid = readLogGrid(run);
  if (grid?.unit !== 'term') return [];
  if (new Set(grid.rows.map(({ node }) => String(logs.get(node) ?? []))).size < 2) return [];
  const losses = grid.rows.flatMap((row) =>
    describeLosses(row, logs.get(row.node) ?? []).map((text) => ({ text, node: row.node })),
  );
  if (losses.length === 0) return ['Every log entry survives: none was overwritten.'];
  const sentences = [...groupBy(losses, ({ text }) => text)].map(
    ([text, group]) =>
      `${text} on ${formatNodesInSentence(
        run,
        group.map(({ node }) => node),
      )}.`,
  );
  return hasLostMajorityEntry(grid.rows, logs) ? [...sentences, NOT_COMMITTED] : sentences;
}
