/** Tests which drafts record their variants when they are handed out. */
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Lesson } from '../../../../lessons';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import { noticeStore } from '../../../state/stores/noticeStore';
import { buildLessonDocument, buildPreviewDocument } from './buildLesson';
import type { LessonDraft } from './lessonDraft';
import {
  EMPTY_LESSON_DRAFT,
  createHomeworkDraft,
  lessonToDraft,
  parseLessonDraft,
  serializeLessonDraft,
} from './lessonDraft';
import { waitForVariants } from './storedVariants';

installFakeBrowser();

const OLD: Lesson = {
  v: 1,
  title: 'Week 1',
  mode: 'homework',
  scenes: [
    {
      title: 'Q',
      scenario: 'bully/cs425',
      vary: { starters: 1 },
      ask: { text: 'How many?', answer: { type: 'number', of: 'messages' } },
    },
  ],
};

const reload = (draft: LessonDraft): LessonDraft => parseLessonDraft(serializeLessonDraft(draft))!;

it('exports homework without recorded variants as it was', async () => {
  expect(await buildLessonDocument(reload(lessonToDraft(OLD)))).toEqual(OLD);
});

it.each([
  ['homework', createHomeworkDraft()],
  ['lesson', EMPTY_LESSON_DRAFT],
])('records the variants of a new %s, and keeps them for its stored draft', async (_, empty) => {
  const draft = reload({ ...reload(empty), title: 'New', scenes: lessonToDraft(OLD).scenes });
  expect((await buildPreviewDocument(draft)).variants).toEqual({});
  const handedOut = await buildLessonDocument(draft);
  const ids = Object.keys(handedOut.variants!);
  expect(ids).toHaveLength(1);
  expect(await buildPreviewDocument(reload(draft))).toEqual(handedOut);

  const fromOtherVersion = { ...handedOut, variants: { [ids[0]!]: '1'.repeat(256) } };
  expect(await buildLessonDocument(reload(lessonToDraft(fromOtherVersion)))).toEqual(
    fromOtherVersion,
  );
});

it('shows a notice while the user waits for the variants', async () => {
  const listNotices = () =>
    noticeStore.getState().notices.filter(({ key }) => key === 'writing.recording');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const waiting = waitForVariants(OLD);
  vi.advanceTimersByTime(500);
  expect(listNotices(), 'the editor hides the tone "watch"').toMatchObject([{ tone: 'info' }]);
  await waiting;
  vi.advanceTimersByTime(60_000);
  expect(listNotices()).toEqual([]);
});
