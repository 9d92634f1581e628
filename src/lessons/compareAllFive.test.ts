/** Checks the lesson Compare all five against its runs. Its own conditions could see only the first cluster. */
import { expect, it } from 'vitest';
import { withDetection } from '../scenario/editing/matchedDetection';
import { FIVE_WAYS, FIVE_WAYS_DETECTION_MS } from '../scenario/library/fiveWaysComparison';
import { createSession } from '../session/createSession';
import { loadBuiltInLesson } from './lessonCatalog';
import { finishSceneDryRun } from './sceneDryRun';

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
