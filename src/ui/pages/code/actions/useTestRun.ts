/** The test results of the selected assignment, and their summary. */
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { assignmentStore } from '../drafts/assignmentStore';
import { draftStore } from '../drafts/draftStore';
import { testRunStore } from './testRunStore';
import type { TestRun } from './testRunStore';

interface ShownTestRun {
  readonly run: TestRun | null;
  readonly isOutdated: boolean;
  readonly summary: string;
}

export function useTestRun(): ShownTestRun {
  const { t } = useTranslation();
  const { choice } = useStore(assignmentStore);
  const { run } = useStore(testRunStore);
  const isOutdated = useStore(draftStore, ({ draft }) => draft.source !== run?.draft.source);
  if (run === null || run.choice.reference !== choice?.reference)
    return { run: null, isOutdated: false, summary: t('assignment.summary.none') };
  const results = run.results.filter((result) => typeof result !== 'string');
  const [finished, total] = [results.length, run.results.length];
  const passed = results.filter((result) => result.passed).length;
  const ending = finished < total ? 'stopped' : passed < total ? 'failed' : 'passed';
  const counts = { finished, total, passed, failed: finished - passed, left: total - finished };
  const text = t(`assignment.summary.${run.isRunning ? 'running' : ending}`, counts);
  const summary = isOutdated ? t('assignment.summary.outdated', { text }) : text;
  return { run, isOutdated, summary };
}
