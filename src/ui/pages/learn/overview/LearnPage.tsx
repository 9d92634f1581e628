/** The Learn page: where to continue, and beside it the syllabus or the practice topics. */
import {
  ArrowLeft,
  ArrowRight,
  BookA,
  ChevronRight,
  Dices,
  PencilLine,
  Printer,
  Puzzle,
  QrCode,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../../components/Button';
import { CrownIcon } from '../../../components/CrownIcon';
import { PageLink } from '../../../components/PageLink';
import { listStepStates, StepProgress } from '../../../components/StepProgress';
import { hasTemporaryStorage } from '../../../lib/detectHosting';
import { useDocumentTitle } from '../../../lib/useDocumentTitle';
import type { Activity } from '../../../state/catalog/syllabus.precomputed';
import { story, units } from '../../../state/catalog/syllabus.precomputed';
import {
  findActivityToContinue,
  findOpenScene,
  topics,
} from '../../../state/catalog/syllabusProgress';
import { useApp } from '../../../state/context/appContext';
import { getUnfinishedTest, latestTestStore } from '../../../state/review/latestTest';
import type { Results } from '../../../state/review/questionResults';
import { resultsStore } from '../../../state/review/questionResults';
import { listMissedQuestions } from '../../../state/review/reviewPlan';
import type { DialogId } from '../../../state/stores/globalUiStore';
import { pageStore } from '../../../state/stores/globalUiStore';
import { hasAchievementsAtRisk, isCompleted } from '../../../state/catalog/achievements';
import { Thumbnail } from '../../../features/thumbnails/Thumbnail';
import { ActivityList } from './ActivityList';
import { IndexHeading } from '../../../features/syllabus/IndexHeading';
import { MaterialLink } from '../../../features/syllabus/MaterialLink';
import { useProgressLink } from '../study/useProgressLink';
import { ReviewCard } from './ReviewCard';
import { getLatestPracticeRoute } from '../../../features/lesson/control/practiceProgress';
import { describeSolvedLevels, useResults } from './Scores';
import { UnitList } from './UnitList';
import './learn.css';

const isPractice = ({ kind }: { readonly kind: string }): boolean => kind === 'practice';

export function LearnPage({ showsPractice }: { readonly showsPractice: boolean }): ReactNode {
  const { t } = useTranslation();
  const results = useResults();
  const unfinishedTest = useStore(latestTestStore, getUnfinishedTest);
  useProgressLink();
  useDocumentTitle(t(showsPractice ? 'button.practice' : 'page.learn'));
  if (showsPractice) return <PracticeTopics results={results} />;
  const next = findActivityToContinue();
  const offersReview =
    unfinishedTest !== null ||
    listMissedQuestions(results).length > 0 ||
    topics.some(({ activities }) =>
      activities.some((one) => one.questions.length > 0 && isCompleted(one)),
    );
  const isInLesson = next !== undefined && (findOpenScene(next) ?? 0) > 0;
  const isAtRisk = hasTemporaryStorage() || resultsStore.isAtRisk() || hasAchievementsAtRisk();
  return (
    <div className="learn">
      <div className="learn__side">
        <IndexHeading title={t('learn.title')} intro={t('learn.intro')} />
        {offersReview && (
          <ReviewCard results={results} unfinishedTest={unfinishedTest} isPrimary={!isInLesson} />
        )}
        {next === undefined ? (
          <FinishedCard />
        ) : (
          <ContinueCard
            activity={next}
            isCompact={offersReview}
            isPrimary={isInLesson || !offersReview}
          />
        )}
        <Tools />
        <p className="learn__saved" data-at-risk={isAtRisk}>
          {t(isAtRisk ? 'learn.unsaved' : 'learn.saved')}
        </p>
      </div>
      <UnitList next={next} results={results} />
    </div>
  );
}

interface ContinueCardProps {
  readonly activity: Activity;
  /** True below the Review card, which takes the place of the picture. */
  readonly isCompact: boolean;
  readonly isPrimary: boolean;
}

function ContinueCard({ activity, isCompact, isPrimary }: ContinueCardProps): ReactNode {
  const { t } = useTranslation();
  const { kind, title, minutes, steps } = activity;
  const topic = topics.find(({ activities }) => activities.includes(activity));
  const at = findOpenScene(activity);
  const unit = units.findIndex((one) => one.topics.some((own) => own === topic)) + 1;
  const context = topic ? 'unit' : 'story';
  const isNew = at === undefined && [story, topics[0]!.activities[0]].includes(activity);
  return (
    <section className="card learn__next" data-compact={isCompact} aria-labelledby="learn-next">
      {!isCompact && <Thumbnail kind="lesson" id={(topic?.lesson ?? activity).id} />}
      <div>
        <p className="eyebrow">
          {at === undefined
            ? t(`learn.length.${context}`, { unit, minutes })
            : t(`learn.position.${context}`, { unit, at: at + 1, of: steps })}
        </p>
        <h2 id="learn-next">{kind === 'lesson' ? title : t(`next.${kind}`, { title })}</h2>
        {kind === 'lesson' && !isCompact && <StepProgress steps={listStepStates(at ?? 0, steps)} />}
      </div>
      <MaterialLink
        to={kind === 'practice' ? getLatestPracticeRoute(activity.id) : activity}
        className={`button button--${isPrimary ? 'primary' : 'outlined'}`}
      >
        {t(isNew ? 'learn.start' : 'learn.continue')}
        {!isCompact && <ArrowRight size={18} aria-hidden />}
      </MaterialLink>
    </section>
  );
}

function FinishedCard(): ReactNode {
  const { t } = useTranslation();
  return (
    <section className="card learn__next" data-compact aria-labelledby="learn-next">
      <h2 id="learn-next">{t('learn.finished')}</h2>
      <CrownIcon />
    </section>
  );
}

function Tools(): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  const count = topics.flatMap(({ activities }) => activities.filter(isPractice)).length;
  const puzzles = topics.find(({ lesson }) => lesson.hasOnlyPuzzles)!.lesson;
  const solved = describeSolvedLevels(t, puzzles);
  const renderRow = (Icon: typeof Dices, label: string, hint = ''): ReactNode => (
    <>
      <Icon size={20} aria-hidden />
      {label}
      <span aria-hidden>{hint}</span>
      <ChevronRight size={16} aria-hidden />
    </>
  );
  const renderDialogRow = (dialog: DialogId, ...row: Parameters<typeof renderRow>): ReactNode => (
    <Button
      className={`learn__${dialog}`}
      label={row[1]}
      onPress={() => pageStore.setState({ dialog })}
    >
      {renderRow(...row)}
    </Button>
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
      <MaterialLink
        to={puzzles}
        className={solved ? 'button learn__solved' : 'button'}
        aria-description={solved ?? undefined}
      >
        {renderRow(Puzzle, t('learn.kind.puzzles'), solved ?? puzzles.title)}
      </MaterialLink>
      {renderDialogRow('exercise', PencilLine, t('learn.solve'), t('learn.solveHint'))}
      {renderDialogRow('summary', Printer, t('learn.summary'), t('learn.summaryHint'))}
      {renderDialogRow('glossary', BookA, t('button.glossary'))}
      {renderDialogRow('transfer', QrCode, t('learn.transfer'), t('learn.transferHint'))}
    </div>
  );
}

function PracticeTopics({ results }: { readonly results: Results }): ReactNode {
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
                <ActivityList activities={activities} results={results} />
              </section>
            )
          );
        })}
      </div>
    </div>
  );
}
