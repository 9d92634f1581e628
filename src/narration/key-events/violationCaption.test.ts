/** Tests when a caption tells a violation, and that a What if? switch names its property in words. */
import { expect, it } from 'vitest';
import { playMove } from '../../session/moves/playMove';
import { openHeldRun, playMoves } from '../../session/testing/playMoves';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import { getCurrentCaption } from '../captions/currentCaption';
import { isOutdated } from '../captions/playbackCaption';
import { formatPhrase } from '../phraseFormat';
import { createTestTranslator } from '../testing/testTranslator';
import { getKeyEvents } from './keyEventList';

it('gives the name of the property instead of its ID', async () => {
  const run = await openHeldRun({ bug: 'votes-twice' });
  playMoves(run, 'timeout n2, timeout n3, deliver n2>n1, deliver n3>n1');
  playMoves(run, 'deliver n1>n2, deliver n1>n3');
  const { phrase } = getCurrentCaption(run, false, 'auto')!;
  expect(formatPhrase(phrase, createTestTranslator({}))).toBe(
    'The bug breaks Election Safety: n2 and n3 were both elected leader in term 1.',
  );
});

it('tells a second named property that the bug breaks, without numbering it', async () => {
  const run = await openHeldRun({ bug: 'votes-twice' });
  playMoves(
    run,
    'timeout n1, timeout n2, deliver n1>n3, deliver n2>n3, deliver n3>n1, deliver n3>n2',
  );
  for (const node of ['n1', 'n2']) playMove(run, { do: 'request', node, op: { put: ['y', node] } });
  for (const id of ['n1', 'n2'])
    playMoves(run, `drop ${id}>n3, deliver ${id}>n3, deliver n3>${id}`);
  const read = (playing: boolean): string =>
    formatPhrase(getCurrentCaption(run, playing, 100)!.phrase, createTestTranslator({}));
  const text =
    'The bug breaks State Machine Safety: n2 and n1 applied different commands at index 1.';
  expect([read(false), read(true)]).toEqual([text, text]);
  expect(getKeyEvents(run).all.filter(({ kind }) => kind === 'broken')).toHaveLength(1);
});

const HEALED_SPLIT = [
  { atMs: 200, do: 'partition', groups: [['n4'], ['rest']] },
  { atMs: 2500, do: 'heal' },
];

/** Plays so fast that every earlier key event is recent. */
async function readPlaybackAt(ms: number, commands: readonly object[]) {
  const start = { algorithm: 'bully', nodes: 4, initial: { leader: 'n4' } };
  const run = await openScenarioDocument({ ...start, commands });
  run.seekUs(ms * 1000);
  return getCurrentCaption(run, true, 10_000)!.keyEvent;
}

it('playback tells no violation from before a command', async () => {
  expect(await readPlaybackAt(6999, HEALED_SPLIT)).toMatchObject({ kind: 'broken' });
  const commands = [...HEALED_SPLIT, { atMs: 7000, do: 'timeout', node: 'n4' }];
  expect(await readPlaybackAt(7000, commands)).toMatchObject({ kind: 'timeout' });
});

it('an expected violation is outdated once its nodes believe something else', async () => {
  const start = { algorithm: 'bully', nodes: 4, initial: { leader: 'n4' } };
  const commands = [...HEALED_SPLIT, { atMs: 7000, do: 'timeout', node: 'n4' }];
  const run = await openScenarioDocument({ ...start, commands });
  run.seekUs(7_500_000);
  const violations = getKeyEvents(run).all.filter(({ kind }) => kind === 'broken');
  const listTrue = (ms: number) => violations.filter((one) => !isOutdated(run, one, ms * 1000));
  expect(listTrue(6999)).toEqual(violations);
  expect(listTrue(7500)).toEqual([]);
  expect(violations).not.toEqual([]);
});
