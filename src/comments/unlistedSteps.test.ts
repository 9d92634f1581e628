/**
 * Puts a comment on every step of the library that has no row, as a link of an earlier release may have.
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { iterateListedSteps } from '../narration/outcomes/listedSteps';
import { enableScenarioHighlights } from '../narration/key-events/scenarioHighlight';
import { listSteps } from '../narration/steps/stepList';
import { loadProperties } from '../properties/registry';
import { loadScenarioLibrary } from '../scenario/library/scenarioLibrary';
import { MAX_COMMENTS } from '../scenario/limits';
import { listCommands } from '../session/commands/editCommands';
import { findHighlightEvent } from '../session/goals/findHighlightEvent';
import { runToEnd } from '../session/runToEnd';
import { anchorComment } from './anchorComment';
import { copyRun, getPlacedComments, listShownComments } from './placeComments';

enableScenarioHighlights(findHighlightEvent);

/** Only Paxos's duel has more: it repeats the same twelve steps for ten seconds. */
const MAX_STEPS = 150;

it('a comment keeps its step, and gives it a row', async () => {
  let count = 0;
  for (const entry of await loadScenarioLibrary()) {
    const loaded = entry.load();
    if (!loaded.ok) throw new Error(entry.id);
    await loadProperties(loaded.value.algorithm);
    const run = runToEnd(loaded.value.scenario, loaded.value.algorithm);
    const listed = new Set([...iterateListedSteps(run, 0, 1)].map(({ until }) => until));
    const unlisted = listSteps(run)
      .filter(({ until }) => !listed.has(until))
      .slice(0, MAX_STEPS);
    for (let from = 0; from < unlisted.length; from += MAX_COMMENTS) {
      const steps = unlisted.slice(from, from + MAX_COMMENTS);
      // Annotating recomputes a run as far as it had been played, so the comments are collected in a run at its start.
      const draft = copyRun(run);
      draft.annotate({ comments: [] });
      for (const { first } of steps) draft.annotate(anchorComment(draft, first, 'Look')!);
      run.annotate({ comments: draft.scenario.comments!, commands: listCommands(draft) });
      expect(getPlacedComments(run), entry.id).toMatchObject(
        steps.map(({ first, until }) => ({ state: 'found', first, until })),
      );
      const rows = [...iterateListedSteps(run, 0, 1, { kept: listShownComments(run) })];
      const commented = rows.filter(({ until }) => !listed.has(until));
      expect(commented, entry.id).toEqual(steps);
    }
    count += unlisted.length;
  }
  expect(count).toBeGreaterThan(100);
});
