/**
 * Tests the format version 1 links of all library scenarios. Each must open, and either reproduce
 * its original run or be listed under the fix that changed it.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Kernel } from '../../engine/kernel';
import { buildRunSpec } from '../buildRunSpec';
import { loadScenarioLink } from '../loadScenario';

const LINKS = JSON.parse(
  readFileSync(new URL('../testing/version-1-links.json', import.meta.url), 'utf8'),
) as { readonly [scenario: string]: string };

const getScenarioIds = (algorithm: string, names: string): readonly string[] =>
  names.split(' ').map((name) => `${algorithm}/${name}`);

/** Scenarios that now run differently, grouped by the fix that changed them. */
const CHANGED_BY_FIX: { readonly [mistake: string]: readonly string[] } = {
  'a Raft leader announces a leadership transfer only once': getScenarioIds('raft', 'hand-over'),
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
  'the Kubernetes Lease stores whole seconds': [
    ...getScenarioIds(
      'kubernetes',
      'best cut-off drift lost-answer no-server pause race typical worst',
    ),
    'payments/granted-token',
  ],
  'etcd clients measure the lease from the reply, retry after 500 ms, and do not recheck before leading':
    [
      ...getScenarioIds(
        'etcd',
        'all-restart best drift fenced just-too-late mid-queue pause pre-vote proclaim',
      ),
      ...getScenarioIds('etcd', 'split-vote stale-store store-cut typical worst'),
    ],
  'Consul clients retry as the client library does, and renew in a separate loop': [
    ...getScenarioIds(
      'consul',
      'all-restart best delete drift lock-delay pause pre-vote stale-store',
    ),
    ...getScenarioIds('consul', 'store-leader typical worst'),
  ],
  'each phase of ZooKeeper leader activation has its own timeout, and a new connection starts with the last vote':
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
  'ZooKeeper clients expire their own session after 4/3 of its timeout': [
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
});
