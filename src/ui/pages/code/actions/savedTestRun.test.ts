/** Tests that results are stored with their draft, and apply only to what was tested. */
import { expect, it } from 'vitest';
import { failWithoutRun } from '../../../../assignments/testResults';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import { DEFAULT_SCENARIO } from '../../../state/persistence/defaultScenario';
import { openAssignment, resolveAssignment } from '../drafts/assignmentStore';
import { draftStore, listDrafts } from '../drafts/draftStore';
import { readSavedTestRun, saveTestRun } from './savedTestRun';

installFakeBrowser();

it('restores complete results without their runs, for the same code, assignment and version', () => {
  const choice = resolveAssignment('ring')!;
  openAssignment(choice);
  const { draft } = draftStore.getState();
  const run = { choice, draft, progress: {}, isRunning: false, error: null };
  const failure = { ...failWithoutRun('First', 'No leader.'), scenario: DEFAULT_SCENARIO };
  saveTestRun({ ...run, results: [failure] });
  saveTestRun({ ...run, results: ['waiting'] });
  const stored = listDrafts()[0]!;
  expect(readSavedTestRun(choice, stored)?.results).toMatchObject([
    { passed: false, actual: 'No leader.', scenario: null },
  ]);
  expect(readSavedTestRun(choice, { ...stored, source: '# Edited' })).toBeNull();
  expect(readSavedTestRun(resolveAssignment('bully')!, stored)).toBeNull();
  const tested = { ...stored.tested!, version: '0.1.0' };
  expect(readSavedTestRun(choice, { ...stored, tested })).toBeNull();
});
