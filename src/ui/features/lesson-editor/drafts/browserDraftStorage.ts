/** The browser's storage for draft lessons. */
import { createBrowserDraftStorage } from '../../../state/drafts/browserDrafts';
import { getDefaultLessonTitle } from './buildLesson';
import { renameDraft } from './draftEdits';
import { parseLessonDraft, serializeLessonDraft } from './lessonDraft';

export const browserDraftStorage = createBrowserDraftStorage(
  'lesson.',
  'lessons',
  (body, title) => {
    const draft = parseLessonDraft(body);
    if (draft === null) throw new Error('The lesson is damaged.');
    return serializeLessonDraft(renameDraft(title, getDefaultLessonTitle(draft))(draft));
  },
);
