/** Invites a visitor who has not started any lesson to the first one. */
import { ArrowRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useIsFirstScreen } from '../../state/persistence/useIsFirstScreen';
import { MaterialLink } from './MaterialLink';
import './courseInvitation.css';

export function CourseInvitation(): ReactNode {
  const { t } = useTranslation();
  if (!useIsFirstScreen()) return null;
  return (
    <MaterialLink className="course-invitation" to={{ kind: 'lesson', id: 'course/1-start-here' }}>
      <span>
        <strong>{t('invite.course')}</strong> {t('invite.courseStart')}
      </span>
      <ArrowRight size={18} aria-hidden />
    </MaterialLink>
  );
}
