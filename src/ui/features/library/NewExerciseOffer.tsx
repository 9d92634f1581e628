/** The library's buttons for the New exercise form and for practice. */
import { Dumbbell, PencilLine } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../actions/ActionButton';

export function NewExerciseOffer(): ReactNode {
  const { t } = useTranslation();
  return (
    <p className="library__exercise">
      <ActionButton action="exercise" showLabel icon={PencilLine} variant="outlined" />
      {t('library.exercise')}
    </p>
  );
}

export function PracticeOffer(): ReactNode {
  const { t } = useTranslation();
  return (
    <p className="library__exercise">
      <ActionButton action="practice" showLabel icon={Dumbbell} variant="outlined" />
      {t('library.practice')}
    </p>
  );
}
