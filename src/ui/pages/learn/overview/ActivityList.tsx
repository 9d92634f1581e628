/** Lists activities with their titles, lengths and links. */
import { BookOpen, Check, Code, Dices, Eye, Play, Presentation, Puzzle } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Activity } from '../../../state/catalog/syllabus.precomputed';
import { getListedKind } from '../../../state/catalog/syllabusProgress';
import type { Results } from '../../../state/review/questionResults';
import { isCompleted } from '../../../state/catalog/achievements';
import { CopyLinkButton } from '../../../features/syllabus/CopyLinkButton';
import { MaterialLink } from '../../../features/syllabus/MaterialLink';
import { ActivityScore, hasScore } from './Scores';

const ICONS: Readonly<Record<ReturnType<typeof getListedKind>, LucideIcon>> = {
  lesson: Play,
  puzzles: Puzzle,
  practice: Dices,
  scenario: BookOpen,
  assignment: Code,
  lecture: Presentation,
};

interface ActivityLinkProps {
  readonly activity: Activity;
  readonly className: string;
  readonly tip?: string;
  readonly children: ReactNode;
}

/** Its name has the kind and the title, so it must show one of them. */
export function ActivityLink({ activity, className, tip, children }: ActivityLinkProps): ReactNode {
  const { t } = useTranslation();
  // A score takes the place of the check mark.
  const isDone = activity.questions.length === 0 && isCompleted(activity);
  // A textbook exercise is complete once its answer is shown, even if it was not solved.
  const isViewed = isDone && activity.kind === 'scenario';
  const Icon = isViewed ? Eye : isDone ? Check : ICONS[getListedKind(activity)];
  const values = { kind: t(`learn.kind.${getListedKind(activity)}`), title: activity.title };
  const label = t(
    isViewed ? 'learn.activityViewed' : isDone ? 'learn.activityDone' : 'learn.activity',
    values,
  );
  return (
    <MaterialLink
      to={activity}
      className={className}
      aria-label={label}
      data-done={isDone}
      data-tip={isViewed ? label : tip}
    >
      <Icon size={16} aria-hidden />
      {children}
    </MaterialLink>
  );
}

export function ActivityList({
  activities,
  results,
}: {
  readonly activities: readonly Activity[];
  /** If set, each activity shows its score. */
  readonly results?: Results;
}): ReactNode {
  const { t } = useTranslation();
  return (
    <ul className="activities">
      {activities.map((activity) => {
        const { kind, id, title, about, minutes } = activity;
        const summary = kind === 'practice' || kind === 'scenario' ? about : '';
        return (
          <li key={`${kind} ${id}`}>
            <b>{title}</b>
            <ActivityLink activity={activity} className="button button--outlined activities__link">
              {t(`learn.kind.${kind}`)}
            </ActivityLink>
            <CopyLinkButton {...activity} />
            <p>
              {t('learn.minutes', { minutes })}
              {summary !== '' && `. ${summary}`}
            </p>
            {results && hasScore(activity, results) && (
              <p>
                <ActivityScore activity={activity} results={results} />
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}
