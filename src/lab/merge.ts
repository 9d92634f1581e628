/**
 * Reports of ranges of seeds put together: the rows in the order of their seeds, and the figures made from
 * them as the lab makes them. What comes out is the report of the undivided run.
 */
import type { Scenario, Versions } from '../scenario/types';
import type { LabRow } from './batch';
import { ELECTION_METRICS } from './censoring';
import type { ClaimReport } from './claims';
import type { LabReport } from './measures';
import { report } from './measures';
import type { Selection } from './selection';

/** A report as it stands in a file: what it is of, and what came of it. */
export interface LabFile extends LabReport {
  /** Which election of each run counts. */
  readonly election: Selection;
  /** What was run; every row is the run of it with the row's seed. */
  readonly scenario: Scenario;
  /** The versions that computed it. Absent in older reports. */
  readonly made?: Versions;
}

/** A report with the name under which a person knows it. */
export interface Shard {
  readonly name: string;
  readonly file: LabFile;
}

const firstSeed = ({ file }: Shard): number => Number(file.perRun[0]?.seed);
const lastSeed = ({ file }: Shard): number => Number(file.perRun.at(-1)?.seed);

/** Why these two, one after the other, are no whole; null if they are. */
function misfit(before: Shard, after: Shard): string | null {
  const same = (of: (file: LabFile) => unknown): boolean =>
    JSON.stringify(of(before.file)) === JSON.stringify(of(after.file));
  const both = `${before.name} and ${after.name}`;
  if (!same(({ scenario }) => scenario)) return `${both} come from different scenarios.`;
  if (!same(({ made }) => made)) {
    return `${both} were created by different versions of Conclave. Run all shards with the same version.`;
  }
  if (!same(({ election }) => election))
    return `${both} measure different elections. Use the same --election for all shards.`;
  if (!same(({ claims = [] }) => claims.map(({ id }) => id))) {
    return `${both} did not check the same properties. Use --claims for all shards or for none.`;
  }
  const [end, start] = [lastSeed(before), firstSeed(after)];
  if (start <= end) return `${both} overlap. Both contain seed ${start}.`;
  if (start === end + 1) return null;
  const missing = start === end + 2 ? `seed ${end + 1}` : `seeds ${end + 1} to ${start - 1}`;
  return `A shard is missing between ${both}. No report contains ${missing}.`;
}

/** Each claim with the counts of all shards together. */
function allClaims(files: readonly LabFile[]): readonly ClaimReport[] | undefined {
  return files[0]?.claims?.map((first, index) => {
    const same = files.flatMap(({ claims = [] }) => claims[index] ?? []);
    const sum = (of: (claim: ClaimReport) => number): number =>
      same.reduce((total, claim) => total + of(claim), 0);
    return {
      ...first,
      broken: sum(({ broken }) => broken),
      bugs: sum(({ bugs }) => bugs),
      stalled: sum(({ stalled }) => stalled),
      lessons: sum(({ lessons }) => lessons),
      firstSeed: same.find((claim) => claim.firstSeed !== null)?.firstSeed ?? null,
    };
  });
}

/** Rows from older versions have no outcome. They show an open election, but not how the run ended. */
function upgradeRow(row: Omit<LabRow, 'outcome'> & Partial<LabRow>): LabRow {
  if (row.outcome !== undefined) return { ...row, outcome: row.outcome };
  const isOpen = row.startMs !== null && row.endMs === null;
  return { ...row, outcome: 'unknown', ...(isOpen && { neverRecovered: ELECTION_METRICS }) };
}

/** One report of all shards, in whatever order they come; or the sentence that says why there is none. */
export function merge(shards: readonly Shard[]): LabFile | string {
  const inOrder = [...shards].sort((a, b) => firstSeed(a) - firstSeed(b));
  const [first] = inOrder;
  if (first === undefined) return 'There are no reports to merge.';
  for (const [index, shard] of inOrder.entries()) {
    const before = inOrder[index - 1];
    const wrong = before === undefined ? null : misfit(before, shard);
    if (wrong !== null) return wrong;
  }
  const files = inOrder.map(({ file }) => file);
  const runs = files.reduce((sum, file) => sum + file.runs, 0);
  const claims = allClaims(files);
  const { election, scenario, made } = first.file;
  const rows = files.flatMap(({ perRun }) => perRun.map(upgradeRow));
  return {
    ...report(rows, runs),
    election,
    scenario,
    ...(made && { made }),
    ...(claims && { claims }),
  };
}
