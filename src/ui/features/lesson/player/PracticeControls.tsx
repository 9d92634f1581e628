/** The parts of the lesson player that only practice and varying scenes have. */
import { Dices } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { isScormPackage } from '../../../lib/detectHosting';
import { useApp } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { listPracticeResults, openAnotherInstance } from '../control/openLessonInstance';

export function AnotherOneButton({ isMain }: { readonly isMain: boolean }): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  return (
    <Button
      variant={isMain ? 'primary' : 'outlined'}
      className="lesson__another"
      icon={Dices}
      onPress={() => void openAnotherInstance(app)}
    >
      {t('lesson.another')}
    </Button>
  );
}

/** Shows the tally and the way to other topics. */
export function PracticeStatus({
  activeLesson,
}: {
  readonly activeLesson: ActiveLesson;
}): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  const results = listPracticeResults(activeLesson);
  return (
    <p className="lesson__status">
      <span>
        {results.length === 0
          ? t('lesson.practice')
          : t('lesson.practiceTally', {
              right: results.filter(Boolean).length,
              answered: results.length,
            })}
      </span>
      {!isScormPackage && (
        <Button
          variant="link"
          onPress={() => void modes.navigate({ kind: 'index', view: 'practice' })}
        >
          {t('lesson.topics')}
        </Button>
      )}
    </p>
  );
}
