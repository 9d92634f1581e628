/** Finds and shrinks a counterexample for every "What if?" switch, on one thread, and prints a table. */
import { algorithmRegistry } from '../src/algorithms/registry';
import { findCounterexample } from '../src/fuzz/search/findCounterexample';
import { loadSearchTarget } from '../src/fuzz/search/searchTarget';
import { switchBugOff, switchBugOn } from '../src/scenario/bugSettings';
import { loadBugs } from '../src/scenario/loadBugs';
import type { Bug } from '../src/engine/protocol';
import { runToEnd } from '../src/session/runToEnd';
import { getCpuSeconds, getPercentile } from './measure';
import { formatTable } from './report';
import type { Bench, BenchResult } from './types';

const NODES = 5;

async function measureSwitch(algorithm: string, bug: Bug) {
  const variant = bug.variants?.[0];
  const params = variant !== undefined && { params: { variant } };
  const target = await loadSearchTarget(
    switchBugOn({ v: 2, algorithm, nodes: NODES, ...params }, bug),
  );
  const startSeconds = getCpuSeconds();
  const result = await findCounterexample(target);
  const seconds = getCpuSeconds() - startSeconds;
  if (!result.found || target.bug === undefined) throw new Error(`${bug.id} was not found`);
  const findings = runToEnd(switchBugOff(result.scenario), target.bug.correct).findings();
  const failed = findings.find(({ id, verdict }) =>
    id === bug.property ? verdict !== 'holds' : verdict === 'bug' || verdict === 'stalled',
  );
  if (failed)
    throw new Error(`The correct algorithm violates ${failed.id} in the run for ${bug.id}`);
  return { id: bug.id, property: result.property, runs: result.runs, ...result.after, seconds };
}

export const bench: Bench = {
  name: 'switches',
  async run(): Promise<readonly BenchResult[]> {
    const rows = [];
    for (const { id } of algorithmRegistry) {
      for (const bug of await loadBugs(id)) rows.push(await measureSwitch(id, bug));
    }
    const cells = rows.map(({ id, property, runs, commands, nodes, events, seconds }) =>
      [id, property, runs, commands, nodes, events, seconds.toFixed(1)].map(String),
    );
    const head = ['switch', 'property', 'runs', 'commands', 'nodes', 'events', 'CPU seconds'];
    console.log(`${formatTable(head, cells)}\n`);
    const ms = rows.map(({ seconds }) => 1000 * seconds);
    const commands = getPercentile(
      rows.map((row) => row.commands),
      0.5,
    );
    return [
      { id: 'switches/median-time', value: getPercentile(ms, 0.5), unit: 'ms', atMost: 5e6 },
      { id: 'switches/longest-time', value: Math.max(...ms), unit: 'ms', atMost: 20e6 },
      { id: 'switches/median-commands', value: commands, unit: 'count', atMost: 3 },
    ];
  },
};
