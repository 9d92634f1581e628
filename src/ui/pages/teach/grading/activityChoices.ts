/** The activities that a lecturer can choose without a file. */
import i18next from 'i18next';
import type { Activity } from '../../../../assignments/activity';
import { getReleasedId, toLessonActivity } from '../../../../assignments/activity';
import { ASSIGNMENT_IDS, findAssignment } from '../../../../assignments/assignmentCatalog';
import { loadBuiltInLesson, loadPracticeTemplate } from '../../../../lessons';
import { requireValue } from '../../../lib/labels/formatProblems';
import { builtInLessons, practiceTopics } from '../../../state/catalog/lessons.precomputed';
import { browserDraftStorage } from '../../../features/lesson-editor/drafts/browserDraftStorage';
import { loadDraft } from '../../../features/lesson-editor/drafts/draftStorage';
import { listStoredDrafts } from '../../../features/lesson-editor/drafts/draftSummaries';
import { loadLessonEditor } from '../../../features/lesson-editor/panel/lazyLessonEditorLauncher';
import type { MaterialName } from './gradedVersions';

export interface ActivityChoice {
  readonly group: 'own' | 'assignment' | 'lesson' | 'practice';
  readonly title: string;
  /** False if students have nothing to hand in. */
  readonly hasSubmissions: boolean;
  readonly load: () => Promise<Activity>;
}

async function loadOwnLesson(id: string, isForGrading: boolean): Promise<Activity> {
  const draft = loadDraft(browserDraftStorage, id)?.draft;
  if (draft === undefined) throw new Error(i18next.t('activity.deleted'));
  const editor = await loadLessonEditor();
  // Whatever was handed out has its variants recorded already.
  const built = await (isForGrading ? editor.buildPreviewLesson : editor.buildPlayableLesson)(
    draft,
  );
  return toLessonActivity(requireValue(built));
}

export const listDraftNames = (): readonly MaterialName[] =>
  listStoredDrafts(browserDraftStorage).covers.flatMap(({ id }) => {
    const draft = loadDraft(browserDraftStorage, id)?.draft;
    return draft ? { releasedId: getReleasedId(draft), title: draft.title } : [];
  });

export const listActivityChoices = (isForGrading = false): ActivityChoice[] => [
  ...listStoredDrafts(browserDraftStorage).covers.map(({ id, title }): ActivityChoice => ({
    group: 'own',
    title: title || i18next.t('teach.untitled'),
    hasSubmissions: true,
    load: () => loadOwnLesson(id, isForGrading),
  })),
  ...ASSIGNMENT_IDS.flatMap((id) => findAssignment(id) ?? []).map((assignment): ActivityChoice => ({
    group: 'assignment',
    title: assignment.title,
    hasSubmissions: true,
    load: async () => ({ kind: 'assignment', assignment }),
  })),
  ...builtInLessons.map(({ id, title, scenes }): ActivityChoice => ({
    group: 'lesson',
    title,
    hasSubmissions: scenes.some(({ task }) => task !== null),
    load: async () => toLessonActivity(await loadBuiltInLesson(id)),
  })),
  ...practiceTopics.map(({ id, title }): ActivityChoice => ({
    group: 'practice',
    title,
    hasSubmissions: false,
    load: async () => ({ kind: 'practice', loaded: await loadPracticeTemplate(id) }),
  })),
];
