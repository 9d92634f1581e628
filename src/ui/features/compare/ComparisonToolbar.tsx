/** The toolbar of a comparison. Its first menu also has what a narrow page hides. */
import {
  ChartGantt,
  ChevronDown,
  Columns3,
  Download,
  LogOut,
  Plus,
  Repeat2,
  ShieldCheck,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import {
  DETECTION_CHOICES_MS,
  findSharedDetectionMs,
  getDetectionParams,
  listDetectionParamNames,
} from '../../../scenario/editing/matchedDetection';
import { isExercise } from '../../../session/exercises/exerciseAnswer';
import { Button } from '../../components/Button';
import { DropdownButton, MenuChoices, MenuItem, MenuSection } from '../../components/Menu';
import type { ActiveComparison } from '../../state/context/appContext';
import { useApp, useGuide } from '../../state/context/appContext';
import { ActionButton } from '../actions/ActionButton';
import { experimentStore } from '../experiments/experimentStore';
import { getComparedClusters } from '../experiments/useClusters';
import { isShownInBar } from '../menus/isShownInBar';
import { MenuButton } from '../menus/MenuButton';
import { PageActionMenuItem } from '../menus/pageMenuItems';
import { openDialog } from '../settings/RunSetupPickers';
import { changeDetection, compareAllFive } from './changeComparison';
import {
  RUN_COUNT,
  findManyRuns,
  manyRunsStore,
  restoreManyRuns,
  runManyTimes,
  showBars,
} from './manyRuns';
import { describeDetection, formatSilence } from './summarizeComparison';

const CHEVRON = <ChevronDown size={16} aria-hidden />;

/** Shows menu items unless the toolbar has a button with this label. It asks once, since a label may change. */
function UnlessShown(props: { readonly label: string; readonly children: ReactNode }): ReactNode {
  const [isShown] = useState(() => isShownInBar(props.label));
  return !isShown && props.children;
}

export function ComparisonToolbar({ now }: { readonly now: ActiveComparison }): ReactNode {
  const { t } = useTranslation();
  const { session, stores, controls } = useApp();
  const seenBy = useGuide((guide) => guide.seenBy);
  const isLesson = useGuide(({ ownsRun }) => ownsRun);
  const runs = now.sides.map(({ app }) => app.session);
  const progress = useStore(experimentStore, (state) => Math.floor(100 * (state.progress ?? 0)));
  useStore(manyRunsStore);
  const many = useStore(stores.player, () => findManyRuns(runs));
  useEffect(() => restoreManyRuns(now), [now]);
  const runMany = (): void => {
    controls.pause();
    void runManyTimes(runs, getComparedClusters(now.sides));
  };
  const repeat = isExercise(session.scenario)
    ? { label: t('compare.exercise.show'), icon: ChartGantt, run: () => controls.toEnd() }
    : many === null
      ? { label: t('compare.runs', { count: RUN_COUNT }), icon: Repeat2, run: runMany }
      : {
          label: t(many.reports ? 'compare.oneRun' : 'compare.running', { progress }),
          icon: ChartGantt,
          run: showBars,
        };
  const hasDetection =
    !isExercise(session.scenario) && runs.some((run) => listDetectionParamNames(run).length > 0);
  const detection = t('compare.detection', { value: describeDetection(t, runs) });
  const detectionChoices = hasDetection && (
    <MenuChoices
      label={t('compare.detection.title')}
      choices={[
        ...DETECTION_CHOICES_MS.filter((ms) =>
          runs.every((run) => getDetectionParams(run, ms) !== null),
        ).map((ms) => ({
          id: String(ms),
          label: t('compare.detection.all', { time: formatSilence(ms) }),
        })),
        { id: 'null', label: t('compare.detection.default') },
      ]}
      selected={String(findSharedDetectionMs(runs))}
      onSelect={(id) => void changeDetection(now, id === 'null' ? null : Number(id))}
    />
  );
  // Beside one node's view, the clusters differ only in their faults, which their headings name.
  if (seenBy !== undefined) return null;
  // A lesson sets up its comparison, and ends it.
  if (isLesson)
    return (
      <section className="title-row compare__title" aria-label={t('title.toolbar')}>
        <h2>{t('compare.names', { names: now.sides.map(({ short }) => short) })}</h2>
      </section>
    );
  return (
    <section className="title-row compare__title" aria-label={t('title.toolbar')}>
      <DropdownButton
        className="title-row__algorithm"
        label={t('compare.title')}
        items={
          <>
            <MenuSection label={t('compare.title')}>
              <UnlessShown label={t('compare.add')}>
                <MenuItem
                  label={t('compare.add')}
                  icon={Plus}
                  onAction={() => openDialog('compare')}
                />
              </UnlessShown>
              <UnlessShown label={repeat.label}>
                <MenuItem label={repeat.label} icon={repeat.icon} onAction={repeat.run} />
              </UnlessShown>
              <PageActionMenuItem action="newSeed" />
              <MenuItem
                label={t('compare.five')}
                icon={Columns3}
                onAction={() => void compareAllFive(now.own)}
              />
              <MenuItem
                label={t('compare.promises')}
                icon={ShieldCheck}
                onAction={() => openDialog('promises')}
              />
              <UnlessShown label={t('compare.export')}>
                <PageActionMenuItem action="export" label={t('compare.export')} />
              </UnlessShown>
            </MenuSection>
            <UnlessShown label={detection}>{detectionChoices}</UnlessShown>
          </>
        }
      >
        {t('compare.title')}
        {CHEVRON}
      </DropdownButton>
      <div className="title-row__setup">
        <MenuButton menu="nodes" label={t('title.nodes')}>
          {t('compare.nodes', { count: session.world.candidates.length })}
          {CHEVRON}
        </MenuButton>
        {hasDetection && (
          <DropdownButton
            label={detection}
            tip={t('compare.detection.tip')}
            items={detectionChoices}
          >
            {detection}
            {CHEVRON}
          </DropdownButton>
        )}
      </div>
      <div className="title-row__wide">
        <ActionButton
          action="compare"
          icon={Plus}
          label={t('compare.add')}
          aria-label={t('compare.add')}
          showLabel
          className="button--told"
        />
      </div>
      <span className="title-row__gap" />
      <div className="title-row__wide">
        <Button icon={repeat.icon} onPress={repeat.run}>
          {repeat.label}
        </Button>
        <hr aria-hidden />
        <ActionButton action="present" showLabel className="button--text" />
        <ActionButton action="share" showLabel className="button--text" />
        <ActionButton
          action="export"
          variant="outlined"
          icon={Download}
          label={t('compare.export')}
          aria-label={t('compare.export')}
          showLabel
          className="button--told"
        />
      </div>
      <Button label={t('compare.leave')} icon={LogOut} onPress={now.leave} />
    </section>
  );
}
