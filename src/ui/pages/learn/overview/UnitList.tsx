/** The units of the syllabus. The unit that Continue leads to starts open, except on a phone. */
import { ChevronDown } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { createStore, useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { CrownIcon } from '../../../components/CrownIcon';
import { isSmallPage } from '../../../lib/pageWidth';
import type { Activity, Topic, Unit } from '../../../state/catalog/syllabus.precomputed';
import { units } from '../../../state/catalog/syllabus.precomputed';
import {
  findOpenScene,
  getShareDone,
  listMainActivities,
} from '../../../state/catalog/syllabusProgress';
import { isCompleted } from '../../../state/stores/completedActivities';
import { Thumbnail } from '../../../features/thumbnails/Thumbnail';
import { ActivityLink, ActivityList } from './ActivityList';
import { CopyLinkButton } from '../../../features/syllabus/CopyLinkButton';

/** The units that the user has opened or closed, by title. They are the same on returning from a lesson. */
const toggledStore = createStore<Readonly<Record<string, boolean>>>(() => ({}));

const PARTS = [...new Set(units.map(({ part }) => part))];

export function UnitList({ next }: { readonly next: Activity | undefined }): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="units" role="group" aria-label={t('learn.units')}>
      {PARTS.map((part) => (
        <section key={part}>
          <h2 className="eyebrow">{part}</h2>
          <ol>
            {units.map(
              (unit, at) =>
                unit.part === part && (
                  <UnitRow key={unit.title} unit={unit} number={at + 1} next={next} />
                ),
            )}
          </ol>
        </section>
      ))}
    </div>
  );
}

interface UnitRowProps {
  readonly unit: Unit;
  readonly number: number;
  readonly next: Activity | undefined;
}

function UnitRow({ unit: { title, summary, topics }, number, next }: UnitRowProps): ReactNode {
  const { t } = useTranslation();
  const isCurrent = next !== undefined && topics.some((one) => one.activities.includes(next));
  const isOpen = useStore(
    toggledStore,
    (toggled) => toggled[title] ?? (isCurrent && !isSmallPage()),
  );
  const activities = topics.flatMap(listMainActivities);
  const [done, all] = [activities.filter(isCompleted).length, activities.length];
  const state = done === all ? 'complete' : isCurrent ? 'current' : 'other';
  const share = getShareDone(activities);
  const begun = done === 0 ? t('learn.started') : t('learn.done', { done, all });
  const progress = share === 0 ? t('learn.lessons', { count: topics.length }) : begun;
  return (
    <li className={isOpen ? 'unit card' : 'unit'} data-state={state}>
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={({ currentTarget }) => {
            flushSync(() => toggledStore.setState({ [title]: !isOpen }));
            currentTarget.closest('li')?.scrollIntoView({ block: 'nearest' });
          }}
        >
          <span className="unit__number" style={{ '--share': share } as CSSProperties}>
            {state === 'complete' && <CrownIcon />}
            {number}
          </span>{' '}
          <span className="unit__title">{title}</span>{' '}
          <span className="unit__summary">{summary}</span>{' '}
          <span className="unit__progress" data-started={share > 0}>
            {state === 'complete' ? t('learn.complete') : progress}
          </span>
          <ChevronDown size={16} aria-hidden />
        </button>
      </h3>
      {isOpen && (
        <ul>
          {topics.map((topic) => (
            <TopicRow key={topic.lesson.id} topic={topic} next={next} />
          ))}
        </ul>
      )}
    </li>
  );
}

function TopicRow({
  topic,
  next,
}: {
  readonly topic: Topic;
  readonly next: Activity | undefined;
}): ReactNode {
  const { t } = useTranslation();
  const { lesson, summary, activities } = topic;
  const [showsAll, setShowsAll] = useState(false);
  const at = findOpenScene(lesson) ?? 0;
  const count = activities.length - listMainActivities(topic).length;
  const more = t(count === 0 ? 'learn.details' : 'learn.more', { count });
  return (
    <li className="topic">
      <Thumbnail kind="lesson" id={lesson.id} />
      <div className="topic__text">
        <h4>{lesson.title}</h4>
        <p>
          {summary} ·{' '}
          {at > 0
            ? t('learn.scene', { at: at + 1, of: lesson.steps })
            : t('learn.minutes', { minutes: lesson.minutes })}
        </p>
      </div>
      <div className="topic__activities">
        {listMainActivities(topic).map((activity) => (
          <ActivityLink
            key={activity.kind}
            activity={activity}
            className={`button button--outlined${activity === next ? ' topic__next' : ''}`}
            tip={t('learn.activityTip', { title: activity.title, minutes: activity.minutes })}
          >
            {t(`learn.kind.${activity.kind}`)}
          </ActivityLink>
        ))}
      </div>
      <div className="topic__more">
        <CopyLinkButton {...lesson} />
        {activities.length > 1 && (
          <Button
            aria-label={t('learn.activity', { kind: more, title: lesson.title })}
            icon={ChevronDown}
            iconSize={16}
            expanded={showsAll}
            onPress={() => setShowsAll(!showsAll)}
          >
            {more}
          </Button>
        )}
      </div>
      {showsAll && <ActivityList activities={activities} />}
    </li>
  );
}
