/** Asks the author about the scenes that reveal an answer, before a draft is homework or once homework has such scenes. */
import i18next from 'i18next';
import { createStore } from 'zustand/vanilla';
import { hasVariants } from '../../../../lessons';
import { MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import { showNotice } from '../../../state/stores/noticeStore';
import { keepIdentity } from './draftEdits';
import { draftStore, getLessonDisplayTitle } from './draftStoreInstance';
import type { LessonDraft } from './lessonDraft';
import { giveNewIdentity, sanitizeSingleLineText } from './lessonDraft';
import { renumberQuestions } from './questionNumbers';
import type { RevealingScene } from './revealingScenes';
import {
  convertToHomework,
  findRevealingScenes,
  keptScenesStore,
  LESSON_TEXTS,
} from './revealingScenes';

export interface AnswerReview {
  /** The review lapses when the editor has another draft. */
  readonly draft: LessonDraft;
  readonly scenes: readonly RevealingScene[];
  readonly texts: readonly (typeof LESSON_TEXTS)[number][];
}

export const answerReviewStore = createStore<AnswerReview | null>(() => null);

export const closeReview = (): void => answerReviewStore.setState(null, true);

/** The draft is the same homework if it is handed out as homework again. */
export const handOutAsLesson = (): void =>
  draftStore.change((draft) => {
    const { mode: _, ...lesson } = keepIdentity(draft, getLessonDisplayTitle(draft));
    return lesson;
  });

/** Makes the draft homework, or opens the review if that would reveal an answer. */
export async function handOutAsHomework(): Promise<void> {
  const { draft } = draftStore.store.getState();
  const scenes = await findRevealingScenes(draft);
  // The texts of homework were written as its instructions and its closing text.
  const texts = LESSON_TEXTS.filter((name) => draft.mode !== 'homework' && draft[name]?.trim());
  const review = { draft, scenes, texts };
  if (scenes.length + texts.length > 0) answerReviewStore.setState(review, true);
  else if (draft.mode !== 'homework') await finishReview(review, new Set());
}

/** A lesson that would lose something stays as it is, and the homework is a new draft. */
export async function finishReview(
  { draft, scenes }: AnswerReview,
  leftOut: ReadonlySet<string>,
): Promise<void> {
  const homework = await convertToHomework(draft, leftOut);
  closeReview();
  if (draftStore.store.getState().draft !== draft) return;
  keptScenesStore.save(scenes.map(({ scene }) => scene.key).filter((key) => !leftOut.has(key)));
  if (draft.mode === 'homework') return draftStore.change(() => homework);
  if (leftOut.size === 0) {
    // A draft with a seed may have been homework before, and variants may have been printed.
    const isNew = draft.seed === undefined && !hasVariants({ v: 1, ...draft });
    return draftStore.change(() => (isNew ? giveNewIdentity(homework) : homework));
  }
  const values = { title: getLessonDisplayTitle(draft) };
  const title = sanitizeSingleLineText(
    i18next.t('writing.homeworkTitle', values),
    MAX_LABEL_CODE_POINTS,
  );
  // Nobody has the copy yet, so all its questions can be renumbered.
  draftStore.begin(
    renumberQuestions(
      giveNewIdentity({ ...homework, title }),
      homework.scenes.map(({ key }) => key),
    ),
  );
  showNotice({ key: 'writing.reveal.copied', values, tone: 'info', way: null });
}
