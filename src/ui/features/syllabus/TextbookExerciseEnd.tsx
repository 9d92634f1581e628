/** Completes a textbook exercise whose answer is shown, and offers what comes next. */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { findTextbookExercise } from '../../state/catalog/openExampleScenario';
import { markCompleted } from '../../state/catalog/achievements';
import { NextActivities } from './NextActivities';

export function TextbookExerciseEnd({ about }: { readonly about: string }): ReactNode {
  const id = findTextbookExercise(about)?.id;
  useEffect(() => {
    if (id !== undefined) markCompleted({ kind: 'scenario', id });
  }, [id]);
  return id !== undefined && <NextActivities after={{ kind: 'scenario', id }} isPrimary />;
}
