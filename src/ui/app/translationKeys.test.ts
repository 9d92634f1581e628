/**
 * Scans the UI sources to check that every literal i18n key has a text, and that every dynamic key
 * prefix matches at least one text.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { QUICK_ACTIONS } from '../state/player/quickNodeActions';
import { EVENT_SYMBOLS_BY_SEVERITY } from '../../narration/keyEvent';
import { CLUSTER_ACTIONS } from '../state/actions/clusterActions';
import { pageActionTexts } from '../state/actions/pageActions';
import { faultActionTexts } from '../../i18n/en/faultActions';
import { taskSubmissionTexts } from '../../i18n/en/taskSubmission';
import { counterexampleTexts } from '../../i18n/en/counterexample';
import { whatIfTexts } from '../../i18n/en/whatIf';
import { compareTexts } from '../../i18n/en/compare';
import { conditionEditorTexts } from '../../i18n/en/conditionEditor';
import { dialogTexts } from '../../i18n/en/dialogs';
import { actionHistoryTexts } from '../../i18n/en/actionHistory';
import { exerciseFormTexts } from '../../i18n/en/exerciseForm';
import { exportTexts } from '../../i18n/en/export';
import { exerciseAnswerTexts } from '../../i18n/en/exerciseAnswer';
import { embedTexts } from '../../i18n/en/embed';
import { glossaryTexts } from '../../i18n/en/glossary';
import { instructorTexts } from '../../i18n/en/instructor';
import { homeworkPlayerTexts } from '../../i18n/en/homeworkPlayer';
import { lessonPlayerTexts } from '../../i18n/en/lessonPlayer';
import { scenarioLibraryTexts } from '../../i18n/en/scenarioLibrary';
import { timelineTexts } from '../../i18n/en/timeline';
import { legendTexts } from '../../i18n/en/legend';
import { logGridTexts } from '../../i18n/en/logGrid';
import { learnTexts } from '../../i18n/en/learn';
import { gradingTexts } from '../../i18n/en/grading';
import { scormTexts } from '../../i18n/en/scorm';
import { teachTexts } from '../../i18n/en/teach';
import { menuTexts } from '../../i18n/en/menus';
import { noticeTexts } from '../../i18n/en/notices';
import { offlineTexts } from '../../i18n/en/offline';
import { linkNoticeTexts } from '../../i18n/en/shareLinkNotices';
import { initialPageTexts } from '../../i18n/en/initialPage';
import { detailsPanelTexts } from '../../i18n/en/detailsPanel';
import { batchRunTexts } from '../../i18n/en/batchRuns';
import { presentationModeTexts } from '../../i18n/en/presentationMode';
import { topologyTexts } from '../../i18n/en/topology';
import { worksheetTexts } from '../../i18n/en/worksheet';
import { printTexts } from '../../i18n/en/print';
import { screenReaderTexts } from '../../i18n/en/screenReader';
import { pendingEventTexts } from '../../i18n/en/pendingEvents';
import { settingsTexts } from '../../i18n/en/settings';
import { stageTexts } from '../../i18n/en/clusterView';
import { timeNavigationTexts } from '../../i18n/en/timeNavigation';
import { loadErrorTexts } from '../../i18n/en/loadError';
import { ambiguousNumberTexts } from '../../i18n/en/ambiguousNumberMessage';
import { lessonEditorTexts } from '../../i18n/en/lessonEditor';
import { assignmentTexts } from '../../i18n/en/assignment';
import { programConsentTexts } from '../../i18n/en/programConsent';
import { programStepsTexts } from '../../i18n/en/programSteps';
import { programEditorTexts } from '../../i18n/en/programEditor';
import { courseSiteTexts } from '../../i18n/en/courseSite';

const catalog: { readonly [key: string]: string } = {
  ...initialPageTexts,
  ...stageTexts,
  ...pageActionTexts,
  ...detailsPanelTexts,
  ...timelineTexts,
  ...topologyTexts,
  ...legendTexts,
  ...logGridTexts,
  ...learnTexts,
  ...teachTexts,
  ...courseSiteTexts,
  ...scormTexts,
  ...gradingTexts,
  ...menuTexts,
  ...noticeTexts,
  ...offlineTexts,
  ...linkNoticeTexts,
  ...dialogTexts,
  ...embedTexts,
  ...scenarioLibraryTexts,
  ...lessonPlayerTexts,
  ...homeworkPlayerTexts,
  ...instructorTexts,
  ...taskSubmissionTexts,
  ...glossaryTexts,
  ...faultActionTexts,
  ...pendingEventTexts,
  ...compareTexts,
  ...whatIfTexts,
  ...worksheetTexts,
  ...counterexampleTexts,
  ...assignmentTexts,
  ...programConsentTexts,
  ...programEditorTexts,
  ...programStepsTexts,
  ...conditionEditorTexts,
  ...actionHistoryTexts,
  ...exerciseFormTexts,
  ...exportTexts,
  ...batchRunTexts,
  ...settingsTexts,
  ...exerciseAnswerTexts,
  ...timeNavigationTexts,
  ...loadErrorTexts,
  ...presentationModeTexts,
  ...printTexts,
  ...screenReaderTexts,
  ...ambiguousNumberTexts,
  ...lessonEditorTexts,
};
const hasKey = (key: string): boolean =>
  [key, `${key}_one`, `${key}_other`, `${key}_ordinal_other`].some((one) =>
    Object.hasOwn(catalog, one),
  );

/** Reads all source files in a folder, excluding tests. */
function readSources(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return readSources(path);
    return /\.tsx?$/.test(entry.name) && !/\.test\./.test(entry.name)
      ? [readFileSync(path, 'utf8')]
      : [];
  });
}

const all = readSources(join(import.meta.dirname, '..')).join('\n');
/** UI keys start with a lowercase word and a dot. */
const LITERAL_KEY_PATTERN = /(?:\bt\(|\bkey: |Key: |, )'([a-z]+\.[\w.]+)'/g;
const DYNAMIC_KEY_PATTERN = /\bt\(\s*`([a-z]+\.[\w.]*)\$\{/g;

describe('the text catalog', () => {
  it('contains every literal key in the sources', () => {
    const usedKeys = [...all.matchAll(LITERAL_KEY_PATTERN)].map(([, key]) => key!);
    expect(usedKeys.length).toBeGreaterThan(100);
    expect([...new Set(usedKeys)].filter((key) => !hasKey(key))).toEqual([]);
  });

  it('contains a key for every dynamic key prefix', () => {
    const families = [...all.matchAll(DYNAMIC_KEY_PATTERN)].map(([, prefix]) => prefix!);
    expect(families.length).toBeGreaterThan(8);
    const keys = Object.keys(catalog);
    expect(families.filter((prefix) => !keys.some((key) => key.startsWith(prefix)))).toEqual([]);
  });

  it('has a label for every action and every marker', () => {
    const marks = EVENT_SYMBOLS_BY_SEVERITY.map((kind) => `strip.${kind}`);
    const actionLabels = [...QUICK_ACTIONS, ...CLUSTER_ACTIONS].map(({ labelKey }) => labelKey);
    expect([...marks, ...actionLabels].filter((key) => !hasKey(key))).toEqual([]);
  });

  it('has no exclamation marks or duplicate keys', () => {
    expect(Object.values(catalog).filter((text) => text.includes('!'))).toEqual([]);
    const all = [
      initialPageTexts,
      stageTexts,
      pageActionTexts,
      detailsPanelTexts,
      timelineTexts,
      dialogTexts,
      lessonPlayerTexts,
      linkNoticeTexts,
      glossaryTexts,
      faultActionTexts,
      pendingEventTexts,
      conditionEditorTexts,
      actionHistoryTexts,
      exportTexts,
      settingsTexts,
      timeNavigationTexts,
      loadErrorTexts,
      presentationModeTexts,
      screenReaderTexts,
      ambiguousNumberTexts,
      lessonEditorTexts,
    ];
    const parts = all.flatMap((part) => Object.keys(part));
    expect(parts.length).toBe(new Set(parts).size);
  });
});
