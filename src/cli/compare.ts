/**
 * `compare`: two or three clusters under the faults of the first, seed by seed. Prints for each cluster what
 * `lab` prints for one, and with every row a link to its run.
 */
import type { Algorithm } from '../engine/protocol';
import type { CompareRow, ClusterReport } from '../lab/compare';
import { runComparison, scenarioOfRow, underOneScript } from '../lab/compare';
import type { Loaded } from '../scenario/load';
import type { Scenario } from '../scenario/types';
import { encodeLink } from '../scenario/link';
import { validate } from '../scenario/schema';
import { versionsNow } from '../scenario/versions';
import { findReachableLeader, makeStartReachable } from '../session/comparedStart';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { EXIT, refused } from './exit';
import { manyRuns, poolOf, reportOutcomes, sayStopped } from './manyRuns';
import { printWithRows } from './rows';
import { openSource } from './source';

/** The scenario with the faults of the first; refused where they name what its cluster does not have. */
function checked(scenario: Scenario, { algorithm }: Loaded, name: string): Scenario {
  const result = validate(scenario, algorithm, 'link');
  if (result.ok) return result.value;
  throw refused(`${name} with the faults of the first scenario`, result.problems);
}

/** Gives each further cluster an initial leader that it can elect. The first one keeps the start that its faults assume. */
function chooseStart(cluster: Loaded, first: Loaded, name: string, io: Io): Scenario {
  const scenario = cluster === first ? first.scenario : makeStartReachable(cluster, first);
  const [given, used] = [cluster.scenario.initial?.leader, scenario.initial?.leader];
  if (used !== given) {
    const start =
      used === undefined ? 'elects its own leader' : `starts with ${used} as its leader`;
    io.say(`${name} ${start}, because ${scenario.algorithm} would not elect ${given}.`);
  } else if (findReachableLeader(cluster) !== given) {
    io.say(
      `${name} starts with ${given} as its leader, which ${scenario.algorithm} would not elect.`,
    );
  }
  return scenario;
}

/** A row with the link to its run; a scenario that is too long for a link has none. */
function withLink(scenario: Scenario, algorithm: Algorithm) {
  return (row: CompareRow): object => {
    const made = versionsNow(algorithm);
    const link = encodeLink({ scenario: scenarioOfRow(scenario, row), made });
    return { ...row, ...(link.ok && { link: link.value }) };
  };
}

function sayHow({ scenario, neverRecovered, runs }: ClusterReport, io: Io): void {
  if (neverRecovered === 0) return;
  io.say(
    `${scenario.algorithm} did not recover from the faults in ${neverRecovered} of ${runs} runs.`,
  );
}

/** `compare A B [C] --runs N ...`: prints one report for each cluster. */
export async function compare({ given, options, flags }: Args, io: Io): Promise<ExitCode> {
  const { workers, ...seeds } = manyRuns('compare', options);
  const loaded: Loaded[] = [];
  for (const source of given) loaded.push(await openSource(source, io));
  const algorithms = loaded.map(({ algorithm }) => algorithm);
  const scenarios = underOneScript(
    loaded.map((one, index) => chooseStart(one, loaded[0] ?? one, given[index] ?? '', io)),
    algorithms,
    flags.has('vary'),
  ).map((scenario, index) => checked(scenario, loaded[index] as Loaded, given[index] ?? ''));
  if (loaded.slice(1).some(({ scenario: { commands = [] } }) => commands.length > 0)) {
    io.say(`All clusters get the commands of ${given[0]}; those of the others are left out.`);
  }
  const { election, clusters, stopped } = await runComparison(
    { scenarios, ...seeds },
    poolOf(workers, io),
  );
  io.out(
    `${JSON.stringify({ runs: seeds.runs, election }, null, 2).slice(0, -2)},\n  "clusters": [\n`,
  );
  for (const [index, { perRun, ...cluster }] of clusters.entries()) {
    const { scenario } = cluster;
    const rows = perRun.map(withLink(scenario, algorithms[index] as Algorithm));
    printWithRows(cluster, 'perRun', rows, io, '    ');
    io.out(index < clusters.length - 1 ? ',\n' : '\n');
    sayHow({ ...cluster, perRun }, io);
    reportOutcomes({ ...cluster, perRun }, io, `${given[index]}: `);
  }
  io.out('  ]\n}\n');
  sayStopped(stopped, io);
  return stopped.length > 0 ? EXIT.budget : EXIT.fine;
}
