/** The units of the syllabus. The unit that Continue leads to starts open, except on a phone. */
import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { createStore, useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { isSmallPage } from '../../../lib/pageWidth';
import type { Activity, Topic, Unit } from '../../../state/catalog/syllabus.precomputed';
import { story, units } from '../../../state/catalog/syllabus.precomputed';
import {
  findOpenScene,
  getListedKind,
  listMainActivities,
} from '../../../state/catalog/syllabusProgress';
import type { Results } from '../../../state/review/questionResults';
import { getScore, isActivityStarted, listActivities } from '../../../state/review/scores';
import { isCompleted } from '../../../state/catalog/achievements';
import { Thumbnail } from '../../../features/thumbnails/Thumbnail';
import { ActivityLink, ActivityList } from './ActivityList';
import { CopyLinkButton } from '../../../features/syllabus/CopyLinkButton';
import { MaterialLink } from '../../../features/syllabus/MaterialLink';
import { ActivityScore, hasScore, ScoreBar } from './Scores';

/** The units that the user has opened or closed, by title. They are the same on returning from a lesson. */
const toggledStore = createStore<Readonly<Record<string, boolean>>>(() => ({}));

const PARTS = [...new Set(units.map(({ part }) => part))];

interface Props {
  readonly next: Activity | undefined;
  readonly results: Results;
}

export function UnitList(props: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="units" role="group" aria-label={t('learn.units')}>
      {PARTS.map((part, index) => (
        <section key={part}>
          <div className="units__head">
            <h2 className="eyebrow">{part}</h2>
            {index === 0 && props.results.size > 0 && <p>{t('learn.scoreRule')}</p>}
          </div>
          <ol>
            {units.map(
              (unit, at) =>
                unit.part === part && (
                  <UnitRow key={unit.title} unit={unit} number={at + 1} {...props} />
                ),
            )}
          </ol>
        </section>
      ))}
      {props.next !== story && (
        <MaterialLink to={story} className="button button--link units__story">
          {story.title}
        </MaterialLink>
      )}
    </div>
  );
}

interface UnitRowProps extends Props {
  readonly unit: Unit;
  readonly number: number;
}

function UnitRow({ unit, number, next, results }: UnitRowProps): ReactNode {
  const { title, topics } = unit;
  // The first unit follows the story.
  const isCurrent =
    next === story
      ? number === 1
      : topics.some((one) => one.activities.some((own) => own === next));
  const isOpen = useStore(
    toggledStore,
    (toggled) => toggled[title] ?? (isCurrent && !isSmallPage()),
  );
  return (
    <li className={isOpen ? 'unit card' : 'unit'} data-current={isCurrent}>
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={({ currentTarget }) => {
            flushSync(() => toggledStore.setState({ [title]: !isOpen }));
            currentTarget.closest('li')?.scrollIntoView({ block: 'nearest' });
          }}
        >
          <span className="unit__number">{number}</span>{' '}
          <span className="unit__title">{title}</span>{' '}
          <UnitProgress unit={unit} results={results} />
          <ChevronDown size={16} aria-hidden />
        </button>
      </h3>
      {isOpen && (
        <ul>
          {topics.map((topic) => (
            <TopicRow key={topic.lesson.id} topic={topic} next={next} results={results} />
          ))}
        </ul>
      )}
    </li>
  );
}

/** The unit's score, or before any answer, its summary. */
function UnitProgress({ unit, results }: Pick<UnitRowProps, 'unit' | 'results'>): ReactNode {
  const { t } = useTranslation();
  const score = getScore(listActivities(unit), results);
  const { answered, missed, untried } = score;
  if (answered > 0)
    return (
      <>
        <span className="unit__score">
          <ScoreBar score={score} />
        </span>{' '}
        <span className="unit__progress">
          {missed.length > 0 && <b>{t('learn.missed', { count: missed.length })}</b>}
          {missed.length > 0 && untried > 0 && ', '}
          {untried > 0 && t('learn.untried', { count: untried })}
        </span>
      </>
    );
  const all = unit.topics.length;
  const done = unit.topics.filter(({ lesson }) => isCompleted(lesson)).length;
  const isStarted = listActivities(unit).some((one) => isActivityStarted(one, results));
  const state =
    done === all ? 'completed' : done > 0 ? 'done' : isStarted ? 'started' : 'notStarted';
  return (
    <>
      <span className="unit__summary">{unit.summary}</span>{' '}
      <span className="unit__progress" data-state={state}>
        {t(`learn.${state}`, { done, all })}
      </span>
    </>
  );
}

function TopicRow({ topic, next, results }: Props & { readonly topic: Topic }): ReactNode {
  const { t } = useTranslation();
  const { lesson, summary, activities } = topic;
  const [showsAll, setShowsAll] = useState(false);
  const at = findOpenScene(lesson) ?? 0;
  const count = activities.length - listMainActivities(topic).length;
  const scored = activities.filter((one) => hasScore(one, results));
  const hasSeveralPractices = activities.filter(({ kind }) => kind === 'practice').length > 1;
  const more = t(count === 0 ? 'learn.details' : 'learn.more', { count });
  return (
    <li className="topic">
      <Thumbnail kind="lesson" id={lesson.id} />
      <div className="topic__text">
        <h4>{lesson.title}</h4>
        <p>
          {summary}
          {at > 0
            ? ` · ${t('learn.scene', { at: at + 1, of: lesson.steps })}`
            : !isCompleted(lesson) && ` · ${t('learn.minutes', { minutes: lesson.minutes })}`}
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
            {t(`learn.kind.${getListedKind(activity)}`)}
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
      {scored.length > 0 && (
        <dl className="topic__scores">
          {scored.map((one) => (
            <div key={`${one.kind} ${one.id}`}>
              <dt>
                {one.kind === 'practice' && hasSeveralPractices
                  ? one.title
                  : t(`learn.kind.${getListedKind(one)}`)}
              </dt>
              <dd>
                <ActivityScore activity={one} results={results} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {showsAll && <ActivityList activities={activities} />}
    </li>
  );
}
