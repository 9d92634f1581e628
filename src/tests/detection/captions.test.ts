/** Tests the captions of a fault that turns failure detection on. */
import { expect, test } from 'vitest';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { formatPhrase } from '../../narration/phraseFormat';
import { getRoundCaption } from '../../narration/rounds/roundSummary';
import { getRoundEndUs, getRoundNumber } from '../../narration/rounds/rounds';
import { createTestTranslator } from '../../narration/testing/testTranslator';
import { openBranch } from '../../session/testing/openBranch';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { verifyTrialCaptions } from '../../narration/testing/verifyTrialCaptions';

test('the fault keeps its caption, and the rounds go on to the new leader', async () => {
  const run = await openScenarioDocument({
    algorithm: 'bully',
    nodes: 4,
    timing: 'textbook',
    initial: { leader: 'n4' },
  });
  run.seekEvent(100);
  const branch = openBranch(run);
  branch.act({ do: 'crash', node: 'leader' });
  expect(getKeyEvents(branch).findMostImportant(-1, 0)?.kind).toBe('crash');
  const translate = createTestTranslator(run.algorithm.presentation.texts.en);
  const captions: (string | null)[] = [];
  for (
    let round = getRoundNumber(branch.playhead.us);
    branch.ended === null && round < 50;
    round++
  ) {
    branch.seekUs(getRoundEndUs(round));
    captions.push(getRoundCaption(branch, (phrase) => formatPhrase(phrase, translate), false, 160));
  }
  expect(captions[0]).toMatch(/The nodes start to detect failures\. .*n4.* crash/);
  expect(captions.at(-1)).toMatch(/n3 is the /);
});

test.for([4, 400])(
  'a timeout forced at %i ms quotes no wait of a timer that never ran',
  async (atMs) => {
    const { algorithm, scenario } = await openScenarioDocument({
      algorithm: 'raft',
      nodes: 3,
      timing: 'textbook',
      commands: [{ atMs, do: 'timeout', node: 'n1' }],
    });
    const { wrong, keys } = verifyTrialCaptions(algorithm, '1', scenario);
    expect(wrong).toEqual([]);
    expect([...keys].join()).toContain('say.E1');
  },
);
