/** Checks the lesson Compare all five against its runs. Its own conditions could see only the first cluster. */
import { expect, it } from 'vitest';
import type { WorldView } from '../engine/protocol';
import { withDetection } from '../scenario/editing/matchedDetection';
import { menuGroups } from '../scenario/library/algorithmCatalog';
import { FIVE_WAYS, FIVE_WAYS_DETECTION_MS } from '../scenario/library/fiveWaysComparison';
import type { Scenario } from '../scenario/types';
import { createSession } from '../session/createSession';
import { AT_A_GLANCE } from './fiveWaysSlides';
import { loadBuiltInLesson } from './lessonCatalog';
import { computeCorrectResponse } from './questions/computeCorrectResponse';
import { finishSceneDryRun } from './sceneDryRun';
import { ask, loadScene } from './testing/loadTestLesson';
import { splitTable } from './textSlides';

const { scenes } = await loadBuiltInLesson('course/compare-all-five');

it.each([
  ['Five clusters, one fault', ['n5', 'n5', 'n5', 'n5', 'n5']],
  ['The leader crashes', ['n4', 'n4', 'n4', 'n3', 'n1']],
  ['The old leader returns', ['n5', 'n5', 'n5', 'n3', 'n1']],
  ['The leader is cut off', ['n5,n4', 'n5,n4', 'n5,n4', 'n3', 'n1']],
  ['The partition heals', ['n5,n4', 'n5,n4', 'n5', 'n3', 'n1']],
  ['The price of a majority', ['n2', 'n2', 'n2', '', '']],
])(
  '"%s" has the setup of the page, and ends with the leaders that it describes',
  (title, leaders) => {
    const loaded = scenes.find(({ scene }) => scene.title === title)!;
    const { us } = finishSceneDryRun(loaded).until!;
    const found = [loaded, ...loaded.beside!].map(({ scenario, algorithm }, at) => {
      expect(scenario).toMatchObject(
        withDetection({ scenario: FIVE_WAYS[at]!, algorithm }, FIVE_WAYS_DETECTION_MS),
      );
      const run = createSession(scenario, algorithm);
      run.seekUs(us);
      return run.world.leaderships.map(({ node }) => node).join();
    });
    expect(found).toEqual(leaders);
  },
);

it('explains Ring’s 40 messages by four elections of two trips each', () => {
  const loaded = scenes.find(({ scene }) => scene.title === 'Why Ring sends 40 messages')!;
  const { scenario, algorithm } = loaded.beside![0]!;
  const run = createSession(scenario, algorithm);
  run.seekUs(finishSceneDryRun(loaded).until!.us);
  const sent = Array.from({ length: run.playhead.event }, (_, event) => run.step(event).effects)
    .flat()
    .flatMap((effect) => (effect.do === 'send' ? [effect.message.type] : []));
  const count = (type: string): number => sent.filter((one) => one === type).length;
  expect([count('ELECTION'), count('ELECTED')]).toEqual([4 * 5, 4 * 5]);
});

/** Each cluster at the end of a scene. */
function listWorlds(title: string): readonly WorldView[] {
  const loaded = scenes.find(({ scene }) => scene.title === title)!;
  const { us } = finishSceneDryRun(loaded).until!;
  return [loaded, ...loaded.beside!].map(({ scenario, algorithm }) => {
    const run = createSession(scenario, algorithm);
    run.seekUs(us);
    return run.world;
  });
}

const listLeaders = (title: string): readonly (readonly string[])[] =>
  listWorlds(title).map(({ leaderships }) => leaderships.map(({ node }) => node));

/** Counts the messages of an election that the lowest node starts, or the leader's watcher if nodes have one. */
async function countMessages({ algorithm, params }: Scenario, nodes: number): Promise<number> {
  const starter = algorithm === 'successor-watch' ? nodes - 1 : 1;
  const scenario = {
    v: 2,
    algorithm,
    ...(params && { params }),
    nodes,
    timing: 'textbook',
    initial: { down: [`n${nodes}`] },
    commands: [{ atMs: 0, do: 'timeout', node: `n${starter}` }],
  };
  const loaded = await loadScene({ scenario, ...ask('number', 'messages') });
  return Number(computeCorrectResponse(finishSceneDryRun(loaded))!.value);
}

it('gives the lecture’s table the facts of these runs', async () => {
  const { table } = AT_A_GLANCE;
  const [crash, restart, partition, minority] = [
    'The leader crashes',
    'The old leader returns',
    'The leader is cut off',
    'The price of a majority',
  ].map(listLeaders);
  const hasTwoClaimants = listWorlds('The leader is cut off').map(
    (world) => world.candidates.filter((id) => world.node(id).belief.leader === id).length > 1,
  );
  const rows = FIVE_WAYS.map(async (scenario, at) => {
    const growth = (await countMessages(scenario, 20)) / (await countMessages(scenario, 10));
    return [
      menuGroups[0]!.algorithms[at]!.name,
      crash![at]![0] === 'n4' ? 'Highest live ID' : 'A majority’s choice',
      ['O(1)', 'O(n)', 'Up to O(n²)'][Math.round(Math.log2(growth))],
      restart![at]![0] === 'n5' ? 'It takes over' : 'It follows',
      [
        'No leader',
        hasTwoClaimants[at] ? 'Only one can commit' : 'One active leader',
        '**Two leaders**',
      ][partition![at]!.length],
      ['**No leader**', 'Elects a leader'][minority![at]!.length],
    ];
  });
  expect(splitTable(table).slice(1)).toEqual(await Promise.all(rows));
});
