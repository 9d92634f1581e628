/**
 * The side-by-side comparison page: one stage per cluster, a table of all runs on a shared time
 * scale with their costs, and a single playback bar.
 */
import { Bandage, CirclePause, Ellipsis, PowerOff, Scissors, X } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { Suspense, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { pageStore } from '../../state/stores/pageStore';
import { AppContext, useApp, useTick } from '../../state/context/app';
import type { Beside, Side } from '../../state/context/beside';
import { besideStore } from '../../state/context/beside';
import { ActButton } from '../actions/ActButton';
import { Caption } from '../caption/Caption';
import { useCaption } from '../caption/captionWords';
import { ErrorBoundary, Part } from '../../components/ErrorBoundary';
import { Notices } from '../notices/Notices';
import { Press } from '../../components/Press';
import { NodesPicker, SeedField, ThemeToggle, openDialog } from '../settings/RunPickers';
import { wantsStillness } from '../../state/persistence/theme';
import { Clock, PaceButtons, TimeButtons, TimeSheet } from '../playback/Transport';
import { compareTexts } from '../../../i18n/en/compare';
import { addPageTexts } from '../../../i18n/words';
import type { Intervention } from '../../state/player/interventions';
import { canHeal, intervention } from '../../state/player/interventions';
import { hasPlace } from '../../state/stores/lessonStore';
import type { Controls } from '../../state/player/controls';
import { Stage } from '../stage/Stage';
import { TextTwin } from '../stage/TextTwin';
import { Table } from './Table';
import { Told, Verdict } from './Verdict';
import './compare.css';

export { compareWith, standBeside } from './comparison';
export { PromisesSheet } from './PromisesSheet';

addPageTexts(compareTexts);

/**
 * The details panel and timeline apply to a single run and do not fit here. Opening one shows a
 * notice instead.
 */
function useNoDetails(): void {
  const { stores, controls } = useApp();
  const isAsked = useStore(stores.view, ({ panel, timeline }) => panel !== null || timeline);
  useEffect(() => {
    if (!isAsked) return;
    stores.view.setState({ panel: null, timeline: false });
    controls.hold();
  }, [isAsked, stores, controls]);
}

/** Caption length limits when a lesson takes part of the width. */
const ROOM = { taught: 112, presented: 84 } as const;

/** The longest cluster name that fits on one line with its verdict. */
const SHORT = 14;

interface SideBySideProps {
  readonly lessonPanel: ReactNode;
  readonly presentationControls: ReactNode;
}

export function SideBySide({ lessonPanel, presentationControls }: SideBySideProps): ReactNode {
  const now = useStore(besideStore, (state) => state.now);
  const present = useStore(pageStore, (state) => state.present);
  const { stores } = useApp();
  const beside = useStore(stores.lesson, hasPlace);
  if (now === null) return null;
  const { sides } = now;
  return (
    <div
      className="page compare"
      data-panel="closed"
      data-present={present}
      data-clusters={sides.length}
      data-lesson={beside}
      data-names={sides.some(({ name }) => name.length > SHORT) ? 'long' : 'short'}
    >
      <Part name="title">
        <Title now={now} />
      </Part>
      <main className="compare__main">
        <div className="compare__place">
          <div className="compare__stages">
            {sides.map((side, index) => (
              <AppContext key={side.name} value={side.app}>
                <Cluster
                  index={index}
                  side={side}
                  next={sides[(index + 1) % sides.length] ?? side}
                />
              </AppContext>
            ))}
          </div>
          <ErrorBoundary instead={() => null}>
            <Told />
            <Notices />
          </ErrorBoundary>
        </div>
        <Part name="strip">
          <Table now={now} />
        </Part>
        {lessonPanel}
      </main>
      <Part name="transport">
        <SharedTransport />
      </Part>
      {presentationControls}
    </div>
  );
}

function Title({ now }: { readonly now: Beside }): ReactNode {
  const { t } = useTranslation();
  const dialog = useStore(pageStore, (state) => state.dialog);
  const isLesson = useStore(now.own.stores.lesson, ({ standing }) => standing !== null);
  const names = now.sides.map(({ short }) => short);
  const title = t('compare.names', { names });
  useEffect(() => {
    document.title = `${title} – ${t('app.name')}`;
  }, [title, t]);
  return (
    <header className="title-row compare__title">
      <h1 className="title-row__name">{title}</h1>
      <div className="title-row__wide">
        <NodesPicker />
        <SeedField />
      </div>
      <span className="title-row__gap" />
      <div className="title-row__wide">
        <ActButton
          act="compare"
          named
          label={t('compare.change')}
          iconSize={18}
          expanded={dialog === 'compare'}
        />
        <ActButton act="share" named className="button--told" iconSize={18} />
        <ActButton act="present" named className="button--told" iconSize={18} />
        <ThemeToggle />
        <ActButton act="keys" />
      </div>
      <div className="title-row__narrow">
        <Press
          label={t('title.more')}
          word={t('word.more')}
          icon={Ellipsis}
          expanded={dialog === 'more'}
          onPress={() => openDialog('more')}
        />
      </div>
      {/* A comparison opened by a lesson is closed by leaving the lesson. */}
      {!isLesson && (
        <Press
          className="button--outlined"
          label={t('compare.leave')}
          icon={X}
          iconSize={18}
          onPress={now.leave}
        >
          {t('compare.leaveShort')}
          <span className="visually-hidden"> {t('compare.leaveWhat')}</span>
        </Press>
      )}
    </header>
  );
}

function bringIntoSight({ name }: Side): void {
  const behavior = wantsStillness() ? 'instant' : 'smooth';
  document.querySelector(`[data-cluster="${CSS.escape(name)}"]`)?.scrollIntoView({ behavior });
}

interface ClusterProps {
  readonly index: number;
  readonly side: Side;
  /** The cluster that the "next" button scrolls to on phones, which show one at a time. */
  readonly next: Side;
}

/** One compared cluster: its name, stage and caption. */
function Cluster({ index, side, next }: ClusterProps): ReactNode {
  const { t } = useTranslation();
  const label = t('compare.next', { name: next.short });
  useNoDetails();
  return (
    <section className="compare__cluster" aria-label={side.name} data-cluster={side.name}>
      <header className="compare__head">
        <h2>{side.name}</h2>
        <Verdict index={index} />
      </header>
      <Press className="compare__next" label={label} onPress={() => bringIntoSight(next)}>
        {label}
      </Press>
      <div className="compare__stage">
        <Part name="stage" plain={<TextTwin seen of={side.name} />}>
          <Stage />
          <TextTwin of={side.name} />
        </Part>
      </div>
      <Part name="caption">
        <Sentence who={side.short} />
      </Part>
    </section>
  );
}

/**
 * Announces captions only while paused, because several simultaneous announcements are
 * unintelligible.
 */
function Sentence({ who }: { readonly who: string }): ReactNode {
  const { stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const present = useStore(pageStore, (state) => state.present);
  const lesson = useStore(stores.lesson, hasPlace);
  const words = useCaption(lesson ? (present ? ROOM.presented : ROOM.taught) : Infinity);
  return <Caption words={{ ...words, aloud: words.aloud && !playing }} who={who} />;
}

function SharedTransport(): ReactNode {
  const { t } = useTranslation();
  return (
    <section className="page__time" aria-label={t('app.time')}>
      <div className="transport compare__transport">
        <Clock />
        <TimeButtons />
        <PaceButtons />
        <Faults />
        <div className="transport__group transport__tools">
          <ActButton act="undo" />
          <ActButton act="redo" />
        </div>
        <Sheets />
      </div>
    </section>
  );
}

const DEEDS: readonly (readonly [Intervention['id'], LucideIcon])[] = [
  ['crash', PowerOff],
  ['pause', CirclePause],
  ['cutOff', Scissors],
];

function brokenOf({ world }: RunView): Readonly<Record<'down' | 'paused', readonly NodeId[]>> {
  const { candidates } = world;
  return {
    down: candidates.filter((id) => !world.node(id).up),
    paused: candidates.filter((id) => world.node(id).up && world.node(id).paused),
  };
}

function isWhole(run: RunView): boolean {
  const { down, paused } = brokenOf(run);
  return down.length === 0 && paused.length === 0 && !canHeal(run);
}

function repair(run: RunView, controls: Controls): void {
  const { down, paused } = brokenOf(run);
  if (down.length > 0) controls.act({ do: 'restart', node: down });
  if (paused.length > 0) controls.act({ do: 'resume', node: paused });
  if (canHeal(run)) controls.act({ do: 'heal' });
}

/** Buttons that apply a fault to every cluster's leader at once. */
function Faults(): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  useTick();
  return (
    <div className="transport__group compare__faults" role="group" aria-label={t('compare.faults')}>
      <span aria-hidden>{t('compare.faults')}</span>
      {DEEDS.map(([id, icon]) => (
        <Press
          key={id}
          className="button--outlined"
          label={`${t(`compare.do.${id}`)} ${t('compare.everyLeader')}`}
          icon={icon}
          iconSize={18}
          onPress={() => controls.intervene(intervention(id), null)}
        >
          {t(`compare.do.${id}`)}
          <span className="visually-hidden"> {t('compare.everyLeader')}</span>
        </Press>
      ))}
      <Press
        className="button--outlined"
        label={t('compare.do.repair')}
        icon={Bandage}
        iconSize={18}
        reason={isWhole(session) ? t('compare.whole') : null}
        onPress={() => repair(session, controls)}
      >
        {t('compare.do.repair')}
      </Press>
    </div>
  );
}

/**
 * Shows the playback dialogs that apply to all clusters. Breakpoints belong to a single run, so
 * they are unavailable.
 */
function Sheets(): ReactNode {
  const { stores, controls } = useApp();
  const sheet = useStore(stores.time, (state) => state.sheet);
  const isOfOne = sheet === 'stops';
  useEffect(() => {
    if (!isOfOne) return;
    stores.time.setState({ sheet: null });
    controls.hold();
  }, [isOfOne, stores, controls]);
  if (sheet === null || isOfOne) return null;
  return (
    <ErrorBoundary instead={() => null}>
      <Suspense fallback={null}>
        <TimeSheet open={sheet} />
      </Suspense>
    </ErrorBoundary>
  );
}
