/** The Learn page: where to continue, and beside it the syllabus or the practice topics. */
import { ArrowLeft, ArrowRight, BookA, ChevronRight, Dices, PencilLine } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { CrownIcon } from '../../../components/CrownIcon';
import { PageLink } from '../../../components/PageLink';
import { listStepStates, StepProgress } from '../../../components/StepProgress';
import { useDocumentTitle } from '../../../lib/useDocumentTitle';
import type { Activity } from '../../../state/catalog/syllabus.precomputed';
import { units } from '../../../state/catalog/syllabus.precomputed';
import {
  findActivityToContinue,
  findOpenScene,
  topics,
} from '../../../state/catalog/syllabusProgress';
import { useApp } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';
import { lessonProgressStore } from '../../../state/stores/lessonProgress';
import { Thumbnail } from '../../../features/thumbnails/Thumbnail';
import { ActivityList } from './ActivityList';
import { IndexHeading } from '../../../features/syllabus/IndexHeading';
import { MaterialLink } from '../../../features/syllabus/MaterialLink';
import { UnitList } from './UnitList';
import './learn.css';

const isPractice = ({ kind }: { readonly kind: string }): boolean => kind === 'practice';

export function LearnPage({ showsPractice }: { readonly showsPractice: boolean }): ReactNode {
  const { t } = useTranslation();
  useStore(lessonProgressStore);
  useDocumentTitle(t(showsPractice ? 'button.practice' : 'page.learn'));
  if (showsPractice) return <PracticeTopics />;
  const next = findActivityToContinue();
  return (
    <div className="learn">
      <div className="learn__side">
        <IndexHeading title={t('learn.title')} intro={t('learn.intro')} />
        {next === undefined ? <FinishedCard /> : <ContinueCard activity={next} />}
        <Tools />
      </div>
      <UnitList next={next} />
    </div>
  );
}

function ContinueCard({ activity }: { readonly activity: Activity }): ReactNode {
  const { t } = useTranslation();
  const { kind, title, minutes, steps } = activity;
  const topic = topics.find(({ activities }) => activities.includes(activity))!;
  const at = findOpenScene(activity);
  const unit = units.findIndex((one) => one.topics.includes(topic)) + 1;
  const isNew = at === undefined && activity === topics[0]!.activities[0];
  return (
    <section className="card learn__next" aria-labelledby="learn-next">
      <Thumbnail kind="lesson" id={topic.lesson.id} />
      <div>
        <p className="eyebrow">
          {at === undefined
            ? t('learn.length', { unit, minutes })
            : t('learn.position', { unit, at: at + 1, of: steps })}
        </p>
        <h2 id="learn-next">{kind === 'lesson' ? title : t(`next.${kind}`, { title })}</h2>
        {kind === 'lesson' && <StepProgress steps={listStepStates(at ?? 0, steps)} />}
      </div>
      <MaterialLink to={activity} className="button button--primary">
        {t(isNew ? 'learn.start' : 'learn.continue')}
        <ArrowRight size={18} aria-hidden />
      </MaterialLink>
    </section>
  );
}

function FinishedCard(): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  return (
    <section className="card learn__next" aria-labelledby="learn-next">
      <span className="thumbnail">
        <CrownIcon />
      </span>
      <div>
        <h2 id="learn-next">{t('learn.finished')}</h2>
      </div>
      <PageLink
        to={{ kind: 'index', view: 'practice' }}
        className="button button--primary"
        onFollow={modes.navigate}
      >
        {t('learn.finishedNext')}
        <ArrowRight size={18} aria-hidden />
      </PageLink>
    </section>
  );
}

function Tools(): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  const count = topics.flatMap(({ activities }) => activities.filter(isPractice)).length;
  const renderRow = (Icon: typeof Dices, label: string, hint = ''): ReactNode => (
    <>
      <Icon size={20} aria-hidden />
      {label}
      <span aria-hidden>{hint}</span>
      <ChevronRight size={16} aria-hidden />
    </>
  );
  return (
    <div className="learn__tools" role="group" aria-label={t('learn.tools')}>
      <PageLink
        to={{ kind: 'index', view: 'practice' }}
        className="button"
        onFollow={modes.navigate}
      >
        {renderRow(Dices, t('button.practice'), t('learn.topics', { count }))}
      </PageLink>
      <Button label={t('learn.solve')} onPress={() => pageStore.setState({ dialog: 'exercise' })}>
        {renderRow(PencilLine, t('learn.solve'), t('learn.solveHint'))}
      </Button>
      <Button
        label={t('button.glossary')}
        onPress={() => pageStore.setState({ dialog: 'glossary' })}
      >
        {renderRow(BookA, t('button.glossary'))}
      </Button>
    </div>
  );
}

function PracticeTopics(): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  return (
    <div className="learn learn--practice">
      <PageLink to={{ kind: 'index', view: 'learn' }} className="button" onFollow={modes.navigate}>
        <ArrowLeft size={18} aria-hidden />
        {t('learn.back')}
      </PageLink>
      <IndexHeading title={t('button.practice')} intro={t('learn.practiceIntro')} />
      <div className="learn__practice">
        {units.map(({ title, topics: own }) => {
          const activities = own.flatMap((topic) => topic.activities.filter(isPractice));
          return (
            activities.length > 0 && (
              <section key={title} className="card">
                <h2>{title}</h2>
                <ActivityList activities={activities} />
              </section>
            )
          );
        })}
      </div>
    </div>
  );
}
