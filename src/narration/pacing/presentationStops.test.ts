/** Tests what a presenter sees when clicking through a failover. */
import { expect, it } from 'vitest';
import type { TranslatablePhrase } from '../../engine/protocol';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { formatCaptionText, getCurrentCaption } from '../captions/currentCaption';
import { formatPhrase } from '../phraseFormat';
import { findNextStop, findPreviousStop } from './presentationStops';
import { createTestTranslator } from '../testing/testTranslator';

it.each([
  ['successor-watch', {}, 'leader', /no reply from n5.*takes over.*n5, which went silent/],
  ['successor-watch', {}, 'n3', /no reply from n3.*now watches n4/],
  ['successor-watch', { variant: 'majority' }, 'leader', /no reply from n5.*ACK.*COMMIT/],
  ['ring', { variant: 'highest-id' }, 'leader', /crashes.*skips.*announces/],
  ['chubby', { clients: 0 }, 'leader', /crashes.*has expired.*votes again.*lease is renewed/],
])('%s %j stops at the main steps after %s crashes', async (algorithm, params, node, story) => {
  const commands = [{ atMs: 1000, do: 'crash', node }];
  const run = await runScenarioDocument({
    v: 2,
    algorithm,
    params,
    nodes: 5,
    commands,
    untilMs: 7000,
  });
  const translate = createTestTranslator(run.algorithm.presentation.texts.en);
  const say = (phrase: TranslatablePhrase): string => formatPhrase(phrase, translate);
  const captions: string[] = [];
  run.seekEvent(0);
  for (let stop = findNextStop(run, 0); stop !== null; stop = findNextStop(run, stop)) {
    expect(findPreviousStop(run, stop)).toBe(run.playhead.event);
    run.seekEvent(stop);
    captions.push(formatCaptionText(run, getCurrentCaption(run, false, 'auto')!, say, 176));
  }
  expect(captions.join(' ')).toMatch(story);
});
