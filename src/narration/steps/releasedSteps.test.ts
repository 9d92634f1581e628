/**
 * Comments are attached to steps, so no rewording may change them. The hashes come from release 146164487.
 * Update one only if its scenario's run changes, with the algorithm's version.
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { mapValues } from '../../lib/collections/mapValues';
import { hashText } from '../../lib/rollingHash';
import { loadScenarioLibrary } from '../../scenario/library/scenarioLibrary';
import { findHighlightEvent } from '../../session/goals/findHighlightEvent';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import type { RunView } from '../../session/types';
import { enableScenarioHighlights } from '../key-events/scenarioHighlight';
import RELEASED from './releasedSteps.json';
import { describeRow } from './rowText';
import { listSteps } from './stepList';

enableScenarioHighlights(findHighlightEvent);

const library = await loadScenarioLibrary();

/** Replaces each word outside the placeholders. */
function reword(run: RunView, getWord: (key: string) => string): RunView {
  const { presentation } = run.algorithm;
  const en = mapValues(presentation.texts.en, (text, key) =>
    text.replaceAll(/(\{\{.*?\}\})|\p{L}+/gu, (_, placeholder) => placeholder ?? getWord(key)),
  );
  const algorithm = { ...run.algorithm, presentation: { ...presentation, texts: { en } } };
  return Object.create(run, { algorithm: { value: algorithm } });
}

it.each(Object.entries(RELEASED))('%s keeps its steps in other words', async (id, released) => {
  const loaded = library.find((entry) => entry.id === id)!.load();
  const run = await openScenarioDocument(loaded.ok ? loaded.value.scenario : {});
  run.seekEvent(600);
  // Texts that were equal become different, and half of all texts get the same words.
  const view = reword(run, (key) => (hashText(key) % 2 === 0 ? 'w' : `w${hashText(key)}`));
  const steps = listSteps(view, 0, Math.min(500, run.trace.length));
  expect(hashText(steps.map(({ events }) => events.join()).join(' ')).toString(36)).toBe(released);
  const listRows = (one: RunView) => steps.slice(0, 20).map((step) => describeRow(one, step));
  expect(listRows(view)).not.toEqual(listRows(run));
});
