/** Tests that the steps follow a write from its append to its answer, and a repair to its overwrite. */
import { expect, it } from 'vitest';
import { createTestSession } from '../../../drawing/testing/fixtures';
import type { CommandAction } from '../../../engine/protocol';
import { describeEvent } from '../../../narration/captions/stepCaptions';
import { formatPhrase } from '../../../narration/phraseFormat';
import { iterateNews } from '../../../narration/steps/news';
import { describeRow, formatRow } from '../../../narration/steps/rowText';
import { listSteps } from '../../../narration/steps/stepList';
import { createTestTranslator } from '../../../narration/testing/testTranslator';
import type { Session } from '../../../session/types';

const put = (node: string, value: string): CommandAction => ({
  do: 'request',
  node,
  op: { put: ['x', value] },
});

/** Acts as the user, and lists the captions about the log at which playback then waits. */
function act(run: Session, action: CommandAction, ms = 100): readonly string[] {
  const { event, us } = run.playhead;
  run.act(action);
  run.seekUs(us + ms * 1000);
  return [...iterateNews(run, event, 1, run.playhead.event)]
    .filter(({ importance, phrase }) => importance === 'main' && /^say\.(AE|C)/.test(phrase.key))
    .map(({ phrase }) => [phrase.key.slice(4), phrase.values?.['write'] ?? []].flat().join(' '));
}

async function startRun(): Promise<Session> {
  const run = await createTestSession({ initial: { leader: 'n1' } });
  run.seekUs(100_000);
  return run;
}

it('tells each of the user’s writes', async () => {
  const run = await startRun();
  for (const value of ['1', '2', '3', '4']) {
    const steps = ['CR1', 'AE6.write', 'C1.write'].map((key) => `${key} x=${value}`);
    expect(act(run, put('n1', value))).toEqual(steps);
  }
});

it('tells how a stale leader’s write is overwritten', async () => {
  const run = await startRun();
  act(run, { do: 'partition', groups: [['n1', 'n2'], ['rest']] }, 600);
  expect(act(run, put('n1', '1'))).toEqual(['CR1 x=1', 'AE6.write x=1']);
  act(run, put('leader', '2'));
  // A new leader assumes that every follower has its whole log.
  const follower = ['n3', 'n4'].find((id) => run.world.node(id).role === 'follower')!;
  act(run, { do: 'timeout', node: follower });
  expect(act(run, { do: 'heal' }, 300)).toEqual(['AE4.other', 'AER3.false', 'AE5.write x=1']);
});

/** The write is sent just before a heartbeat, whose replies can overtake the acknowledgments. */
async function writeBeforeHeartbeat(): Promise<Session> {
  const run = await startRun();
  run.seekUs(149_900);
  act(run, put('n1', '1'));
  return run;
}

it('has a step for each node’s commit', async () => {
  const run = await writeBeforeHeartbeat();
  const committers = listSteps(run)
    .flatMap(({ events }) => events)
    .filter((event) => /^say\.(C1|AE7)\./.test(describeEvent(run, event).key))
    .map((event) => run.step(event).node);
  expect(new Set(committers)).toEqual(new Set(run.world.candidates));
});

it('says that an unacknowledged entry is sent again', async () => {
  const run = await writeBeforeHeartbeat();
  const step = listSteps(run).find(({ first }) => describeEvent(run, first).key.includes('AER2'))!;
  const translate = createTestTranslator(run.algorithm.presentation.texts.en);
  expect(formatRow(describeRow(run, step))).toBe('n1 resends x=1');
  expect(formatPhrase(describeEvent(run, step.first), translate)).toBe(
    `${run.step(step.first).from} has not yet acknowledged x=1, so n1 sends another copy.`,
  );
});

it('says that the next batch of a long log is new', async () => {
  const logs = { n1: Array.from({ length: 70 }, () => 1) };
  const run = await createTestSession({ nodes: 3, initial: { leader: 'n1', logs } });
  run.seekUs(200_000);
  const keys = listSteps(run).map(({ first }) => describeEvent(run, first).key);
  expect(keys).toContain('say.AER2.rest');
});
