/** Saves test results with their draft, so that they outlast a reload. */
import i18next from 'i18next';
import { version } from '../../../../../package.json';
import type { TestResult } from '../../../../assignments/types';
import { hashText } from '../../../../lib/rollingHash';
import type { AssignmentChoice } from '../drafts/assignmentStore';
import type { Draft } from '../../../state/programs/storedPrograms';
import { draftStore, updateDraft } from '../drafts/draftStore';
import type { TestRun } from './testRunStore';

const hashInputs = ({ assignment }: AssignmentChoice, { source }: Draft): number =>
  hashText(JSON.stringify([assignment, source]));

/** A failed run and its explanation would take far more storage than the code. */
function omitRun(result: TestResult): TestResult {
  if (result.passed || result.scenario === null) return result;
  const { cause: _cause, shrinking: _shrinking, ...verdict } = result;
  return { ...verdict, scenario: null, link: null, notes: [i18next.t('assignment.testAgain')] };
}

export function saveTestRun({ choice, draft, results }: TestRun): void {
  if (
    draftStore.getState().draft.id === draft.id &&
    results.every((one) => typeof one !== 'string')
  )
    updateDraft({
      tested: { version, hash: hashInputs(choice, draft), results: results.map(omitRun) },
    });
}

/** Returns null if the code, the assignment or Conclave's version has changed since the tests. */
export function readSavedTestRun(choice: AssignmentChoice, draft: Draft): TestRun | null {
  const { tested } = draft;
  if (tested?.version !== version || tested.hash !== hashInputs(choice, draft)) return null;
  return { choice, draft, results: tested.results, progress: {}, isRunning: false, error: null };
}
