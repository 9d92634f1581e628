/**
 * Runs fault experiments (`TEACH` rows in reports). The expected effect must appear in at least a
 * fifth of the runs with the fault, and in none without it.
 */
import { findInFolder } from '../lib/findInFolder';
import type { Algorithm } from '../engine/protocol';
import type { Property } from '../properties/types';
import { assemble } from '../scenario/assemble';
import type { Scenario } from '../scenario/types';
import type { Cell, Row, RowVerdict } from './coverage/types';
import { ObservedRun } from './observed';

/** The effect must appear in at least one faulty run in this many. */
const ONE_IN = 5;

const files = import.meta.glob<{ readonly cells: readonly Cell[] }>(
  '../{algorithms,workloads}/*/fuzz/faultExperiments.ts',
  {
    eager: true,
  },
);

/** `id` is the ID of an algorithm or a workload. */
export function cellsOf(id: string): readonly Cell[] {
  return findInFolder(files, id)?.cells ?? [];
}

/** Runs a scenario to its end while checking the given properties. */
export function played(
  scenario: Scenario,
  algorithm: Algorithm,
  properties: readonly Property[],
): ObservedRun {
  const run = new ObservedRun(assemble(scenario, algorithm), properties);
  while (run.kernel.step());
  return run;
}

/** The results of the faulty runs or of the control runs, over all seeds. */
interface Side {
  readonly seen: readonly string[];
  /**
   * Unexpected violations, such as `R4 with seed 7`: bugs, stalls, and violations of the properties
   * in `unbroken`.
   */
  readonly broken: readonly string[];
}

function sideOf(
  cell: Cell,
  isFaulty: boolean,
  seeds: number,
  algorithm: Algorithm,
  properties: readonly Property[],
): Side {
  const asked = properties.filter(({ id }) => cell.properties.includes(id));
  const seen: string[] = [];
  const broken: string[] = [];
  for (let number = 1; number <= seeds; number++) {
    const seed = String(number);
    const run = played(cell.scenario(seed, isFaulty), algorithm, asked);
    if (cell.isSeen(run)) seen.push(seed);
    for (const { id, verdict } of run.findings(run.kernel.us)) {
      const isBug = verdict === 'bug' || verdict === 'stalled';
      const isKept = verdict === 'holds' || !cell.unbroken.includes(id);
      if (isBug || !isKept) broken.push(`${id} with seed ${seed}`);
    }
  }
  return { seen, broken };
}

function verdictOf(faulty: Side, sound: Side, seeds: number): readonly [RowVerdict, string] {
  const broken = [...faulty.broken, ...sound.broken];
  if (broken.length > 0)
    return ['leaks', `Unexpected violations: ${broken.slice(0, 5).join(', ')}.`];
  if (sound.seen.length > 0) {
    return [
      'leaks',
      `The effect also occurred without the fault (seeds: ${sound.seen.slice(0, 5).join(', ')}).`,
    ];
  }
  if (faulty.seen.length * ONE_IN >= seeds) return ['ok', ''];
  return [
    'weak',
    `The fault had the expected effect in only ${faulty.seen.length} of ${seeds} runs.`,
  ];
}

/** Runs `seeds` seeds with the fault and the same seeds without it. */
export function teach(
  cell: Cell,
  seeds: number,
  algorithm: Algorithm,
  properties: readonly Property[],
): Row {
  const faulty = sideOf(cell, true, seeds, algorithm, properties);
  const sound = sideOf(cell, false, seeds, algorithm, properties);
  const [verdict, why] = verdictOf(faulty, sound, seeds);
  const { id, what, fault } = cell;
  const counts = { with: faulty.seen.length, without: sound.seen.length, seeds };
  return { id, kind: 'TEACH', what, fault, ...counts, verdict, why };
}
