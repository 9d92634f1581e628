/** Prints, exports and grades the draft. */
import type { ReactNode } from 'react';
import type { LoadedLesson } from '../../../../lessons';
import { HomeworkActions } from '../../lesson/player/HomeworkActions';
import { buildExamLesson } from '../drafts/buildLesson';
import { draftStore } from '../drafts/draftStoreInstance';

interface Props {
  readonly reason: string | null;
  readonly isCompact?: boolean;
  /** Shows the draft's problems, unless they are already on the screen. */
  readonly onProblems?: () => void;
}

export function DraftHomeworkActions({ reason, isCompact = false, onProblems }: Props): ReactNode {
  const load = async (): Promise<LoadedLesson | null> => {
    const lesson = await buildExamLesson(draftStore.store.getState().draft);
    if (!lesson.ok) onProblems?.();
    return lesson.ok ? lesson.value : null;
  };
  return <HomeworkActions load={load} reason={reason} isCompact={isCompact} />;
}
