/**
 * Tests the format version 1 links of all library scenarios. Each must open, and either reproduce
 * its original run or be listed under the fix that changed it.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Kernel } from '../engine/kernel';
import { buildRunSpec } from './buildRunSpec';
import { loadScenarioLink } from './loadScenario';

const LINKS = JSON.parse(
  readFileSync(new URL('./testing/version-1-links.json', import.meta.url), 'utf8'),
) as { readonly [scenario: string]: string };

const getScenarioIds = (algorithm: string, names: string): readonly string[] =>
  names.split(' ').map((name) => `${algorithm}/${name}`);

/** Scenarios that now run differently, grouped by the fix that changed them. */
const CHANGED_BY_FIX: { readonly [mistake: string]: readonly string[] } = {
  'a leader of Raft that hands over says so once': getScenarioIds('raft', 'hand-over'),
  'Bully handles the messages that arrive at a deadline before it times out': [
    ...getScenarioIds(
      'bully',
      'answerer-dies highest-returns leader-crashes lowest-notices overtaken',
    ),
    ...getScenarioIds(
      'bully',
      'short-wait slow-answer two-leaders original-candidate-dies original-crash',
    ),
    ...getScenarioIds(
      'bully',
      'original-forgets original-joins original-returns original-slow original-split',
    ),
    'payments/rank-token',
    'register/bully-split',
  ],
  'the record of Kubernetes holds whole seconds': [
    ...getScenarioIds(
      'kubernetes',
      'best cut-off drift lost-answer no-server pause race typical worst',
    ),
    'payments/granted-token',
  ],
  'clients of etcd count their lease from the answer, ask again after 500 ms, and lead unchecked': [
    ...getScenarioIds(
      'etcd',
      'all-restart best drift fenced just-too-late mid-queue pause pre-vote proclaim',
    ),
    ...getScenarioIds('etcd', 'split-vote stale-store store-cut typical worst'),
  ],
  'clients of Consul ask again as its library does, and their renewals are a loop of their own': [
    ...getScenarioIds(
      'consul',
      'all-restart best delete drift lock-delay pause pre-vote stale-store',
    ),
    ...getScenarioIds('consul', 'store-leader typical worst'),
  ],
  'each stage of an activation in ZooKeeper has its own limit, and a connection begins with the last vote':
    getScenarioIds(
      'zookeeper-fle',
      'best cut-off elected-dies forgetful hasty late-joiner longest-log majority-lost typical',
    ),
  'Chubby clients number their searches for the master and ignore stale replies': [
    ...getScenarioIds(
      'chubby',
      'best cut-off drift jeopardy-expired jeopardy-safe late-write split-vote',
    ),
    ...getScenarioIds('chubby', 'stale-answer typical worn-out worst'),
  ],
  'clients of ZooKeeper end their session themselves after 4/3 of its timeout': [
    ...getScenarioIds(
      'zookeeper',
      'cut-off-server drift expiry-saved hard-times lost-create moved pause',
    ),
    ...getScenarioIds('zookeeper', 'store-leader stubborn worst'),
  ],
};

/** True if the link's scenario still produces the trace hash stored in the link. */
async function reproducesTraceHash(link: string): Promise<boolean> {
  const loaded = await loadScenarioLink(link);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm, at } = loaded.value;
  const kernel = new Kernel(buildRunSpec(scenario, algorithm));
  while (kernel.events < (at?.event ?? 0) && kernel.step());
  return kernel.hash() === at?.hash;
}

it('version 1 links open and reproduce their runs, except where a fix changed them', async () => {
  const changed: string[] = [];
  for (const [name, link] of Object.entries(LINKS)) {
    if (!(await reproducesTraceHash(link))) changed.push(name);
  }
  expect(changed.sort()).toEqual([...new Set(Object.values(CHANGED_BY_FIX).flat())].sort());
}, 60_000);
