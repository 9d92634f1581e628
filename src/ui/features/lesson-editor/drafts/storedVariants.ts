/**
 * Records a draft's variants when it is handed out, and keeps them in this browser for grading. They
 * are stored beside the draft, because recording is no edit that Undo or another tab may take back.
 */
import i18next from 'i18next';
import type { Lesson } from '../../../../lessons';
import { readLesson } from '../../../../lessons';
import { isDrawRecord } from '../../../../lessons/templates/drawPool';
import { startRecordingVariants } from '../../../../lessons/templates/recordVariants';
import type { Result } from '../../../../scenario/types';
import { createStoredFamily, PLAIN_TEXT } from '../../../lib/storedStore';
import { runInTimeSlices } from '../../../lib/timeSlicing';
import { closeNotice, noticeStore, showNotice } from '../../../state/stores/noticeStore';
import { getHomeworkIdentity } from '../../../state/stores/ownHomework';

const NOTICE_KEY = 'writing.recording';
const NOTICE_DELAY_MS = 500;
/** An `info` notice closes by itself, but the editor would hide a `watch` notice. */
const NOTICE_RENEWAL_MS = 10_000;

/** The IDs are the homework's identity and the pool's ID, on two lines. */
export const recordedVariants = createStoredFamily({
  ...PLAIN_TEXT,
  key: 'variants.',
  lifetime: 'browser',
  parse: (record) => {
    if (!isDrawRecord(record)) throw new Error('The recorded variants are damaged.');
    return record;
  },
  backup: {
    kind: 'lessons',
    combine: (own, offered, choose) => {
      const side = choose({
        label: i18next.t('restore.variants'),
        own: i18next.t('restore.variantsHere'),
        offered: i18next.t('restore.variantsThere'),
      });
      return { value: { own, offered }[side] };
    },
  },
});

const getIdPrefix = (lesson: Lesson): string => `${getHomeworkIdentity(lesson)}\n`;

export function addStoredVariants(lesson: Lesson): Lesson {
  if (lesson.variants === undefined) return lesson;
  const prefix = getIdPrefix(lesson);
  const stored = recordedVariants.ids().flatMap((id) => {
    const record = id.startsWith(prefix) ? recordedVariants.at(id).read() : null;
    return record === null ? [] : [[id.slice(prefix.length), record] as const];
  });
  return { ...lesson, variants: { ...Object.fromEntries(stored), ...lesson.variants } };
}

async function recordMissingPools(lesson: Lesson): Promise<Result<Lesson>> {
  const read = await readLesson(addStoredVariants(lesson), 'link');
  if (!read.ok) return read;
  const recording = startRecordingVariants(read.value);
  let step = recording.next();
  await runInTimeSlices(() => step.done === true || (step = recording.next()).done === true);
  const recorded = step.value as Result<Lesson>;
  if (recorded.ok)
    for (const [id, record] of Object.entries(recorded.value.variants ?? {}))
      recordedVariants.at(getIdPrefix(lesson) + id).save(record);
  return recorded;
}

let queue: Promise<unknown> = Promise.resolve();

/** Calls wait for each other, so that each pool is computed once. */
export async function recordAndStoreVariants(lesson: Lesson): Promise<Result<Lesson>> {
  if (lesson.variants === undefined) return { ok: true, value: lesson };
  const next = (): Promise<Result<Lesson>> => recordMissingPools(lesson);
  const result = queue.then(next, next);
  queue = result;
  return result;
}

/** Like `recordAndStoreVariants`, but tells the user who is waiting for it. */
export async function waitForVariants(lesson: Lesson): Promise<Result<Lesson>> {
  const notify = (): void => {
    showNotice({ key: NOTICE_KEY, values: {}, tone: 'info', way: null });
    timer = setTimeout(notify, NOTICE_RENEWAL_MS);
  };
  let timer = setTimeout(notify, NOTICE_DELAY_MS);
  try {
    return await recordAndStoreVariants(lesson);
  } finally {
    clearTimeout(timer);
    for (const { id, key } of noticeStore.getState().notices)
      if (key === NOTICE_KEY) closeNotice(id);
  }
}
