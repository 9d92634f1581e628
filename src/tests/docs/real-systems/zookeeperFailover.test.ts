/**
 * Simulated failover times against those of a real ZooKeeper. The scenarios are read from docs/results/zookeeper-failover.md.
 * `npm run unit -- src/tests/docs/real-systems -u` regenerates that page's table and plot.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ascending } from 'd3';
import { expect, it } from 'vitest';
import { algorithm as fle } from '../../../algorithms/zookeeper-fle/index';
import { algorithm as zookeeper } from '../../../algorithms/zookeeper/index';
import { compare, fillTable, simulateFailovers } from './failoverStatistics';
import { drawFailoverTimePlot } from './failoverTimePlot';
import { election, recipe } from './zookeeper.json';

const PAGE = join(import.meta.dirname, '../../../../docs/results/zookeeper-failover.md');
const SEEDS = 300;

const page = readFileSync(PAGE, 'utf8');
const [recipeScenario, electionScenario] = [...page.matchAll(/```json\n([^`]*)```/g)].map(
  ([, json]) => JSON.parse(json ?? ''),
);

function simulateRecipe(
  tickMs: number,
  sessionTimeoutMs: number,
  atMs = [sessionTimeoutMs, 3 * sessionTimeoutMs],
) {
  const commands = [{ ...recipeScenario.commands[0], atMs }];
  const params = { tickMs, sessionTimeoutMs };
  return simulateFailovers(
    { ...recipeScenario, params, commands, untilMs: 5 * sessionTimeoutMs },
    zookeeper,
    SEEDS,
  );
}

const recipes = recipe.map(({ tickMs, sessionTimeoutMs, failoverMs }) => ({
  title: `Recipe, timeout ${sessionTimeoutMs} ms, tick ${tickMs} ms`,
  rangeMs: [0.5 * sessionTimeoutMs, 1.6 * sessionTimeoutMs],
  measured: [...failoverMs].sort(ascending),
  simulated: simulateRecipe(tickMs, sessionTimeoutMs),
}));

const elections = election.map(({ servers, tickMs, fault, failoverMs }) => {
  const params = { pingEveryMs: tickMs / 2, syncLimitMs: 5 * tickMs, initLimitMs: 10 * tickMs };
  const commands = [{ ...electionScenario.commands[0], do: fault }];
  return {
    title: `Election, ${servers} servers, ${fault}, tick ${tickMs} ms`,
    measured: [...failoverMs].sort(ascending),
    simulated: simulateFailovers(
      { ...electionScenario, nodes: servers, params, commands },
      fle,
      SEEDS,
    ),
  };
});

it('has the real times at a timeout of 700 ms if it crashes in the same two phases', () => {
  // The third ping is sent at about 705 ms. The real crashes came from 70 ms before it to 140 ms after it.
  const { distance, critical } = compare(
    recipes[1]!.measured,
    simulateRecipe(200, 700, [635, 845]),
  );
  expect(distance).toBeLessThan(critical);
});

it('matches the table and plot in the docs', async () => {
  await expect(fillTable(page, [...recipes, ...elections])).toMatchFileSnapshot(PAGE);
  await expect(drawFailoverTimePlot('ZooKeeper', recipes)).toMatchFileSnapshot(
    join(PAGE, '../../images/zookeeper-failover.svg'),
  );
});
