/**
 * The page: title row, stage, caption with the one next thing, strip and transport; the panel behind
 * its tab, dialogs and notices above. Only arranges; each part finds what it needs by itself and fails
 * by itself.
 */
import type { ReactNode } from 'react';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Trouble } from '../../stores/pageStore';
import { pageStore } from '../../stores/pageStore';
import { AppContext, useApp } from '../app';
import { besideStore } from '../beside';
import { Stage } from '../stage/Stage';
import { useHasMoved } from './useHasMoved';
import { Strip } from '../strip/Strip';
import { Caption } from './Caption';
import { useCaption } from './captionWords';
import { CrashPage } from './CrashPage';
import { useDocked } from './docked';
import { ErrorBoundary, Part } from './ErrorBoundary';
import { TimelineDock, TimelineTab } from './TimelineDock';
import { arrivals } from './lazyPart';
import {
  Dialogs,
  NextThing,
  PresentBar,
  SideBySide,
  TextTwin,
  Tips,
  TroublePage,
  Watching,
} from './lazyParts';
import { Notices } from './Notices';
import { LessonPlace, PanelDock, PanelTab } from './PanelTabs';
import { Press } from './Press';
import { TitleRow } from './TitleRow';
import { Transport } from './Transport';

export function Page(): ReactNode {
  const own = useApp();
  const beside = useStore(besideStore, ({ now }) => now);
  const trouble = useStore(pageStore, (state) => state.trouble);
  const hasMoved = useHasMoved();
  const isCompared = beside !== null && trouble === null;
  return (
    <ErrorBoundary instead={(again, error) => <CrashPage again={again} error={error} />}>
      <AppContext value={isCompared ? beside.front : own}>
        {isCompared ? (
          <Suspense fallback={null}>
            <SideBySide />
          </Suspense>
        ) : (
          <Alone trouble={trouble} />
        )}
        <OpenDialog />
      </AppContext>
      <ErrorBoundary instead={() => null}>
        <Suspense fallback={null}>{hasMoved && <Tips />}</Suspense>
      </ErrorBoundary>
    </ErrorBoundary>
  );
}

/** One cluster, or what is wrong with what was to be opened. */
function Alone({ trouble }: { readonly trouble: Trouble | null }): ReactNode {
  const { t } = useTranslation();
  return (
    <Frame>
      <Part name="title">
        <TitleRow />
      </Part>
      <main className="page__main">
        {trouble === null ? (
          <Cluster />
        ) : (
          <Part name="trouble">
            <Suspense fallback={null}>
              <TroublePage trouble={trouble} />
            </Suspense>
          </Part>
        )}
      </main>
      {trouble === null && (
        <section className="page__time" aria-label={t('app.time')}>
          <Part name="strip">
            <Strip />
          </Part>
          <Part name="transport">
            <Transport />
          </Part>
        </section>
      )}
    </Frame>
  );
}

/** What of the view decides how the page is arranged. */
function Frame({ children }: { readonly children: ReactNode }): ReactNode {
  const { stores } = useApp();
  const isDocked = useDocked();
  const timeline = useStore(stores.view, (state) => state.timeline);
  const present = useStore(pageStore, (state) => state.present);
  return (
    <div
      className="page"
      data-panel={isDocked ? 'open' : 'closed'}
      data-timeline={timeline}
      data-present={present}
    >
      {children}
      {present && (
        <Part name="present">
          <Suspense fallback={null}>
            <PresentBar />
          </Suspense>
        </Part>
      )}
    </div>
  );
}

/** The cluster, what is said of it, and what is behind its tabs. */
function Cluster(): ReactNode {
  const { session, stores } = useApp();
  useStore(stores.player, (state) => state.opened);
  return (
    <>
      <div className="page__stage">
        <Part name="stage" plain={<InWords seen />}>
          <Stage />
          <InWords />
        </Part>
        <LessonPlace />
        <PanelDock />
      </div>
      <div className="caption-row">
        <Part name="caption">
          <CaptionAndNext />
        </Part>
        <div className="edge-tabs">
          <PanelTab />
          <TimelineTab />
        </div>
      </div>
      <TimelineDock />
      {session.scenario.watch !== undefined && (
        <ErrorBoundary instead={() => null}>
          <Suspense fallback={null}>
            <Watching />
          </Suspense>
        </ErrorBoundary>
      )}
      <ErrorBoundary instead={() => null}>
        <Notices />
      </ErrorBoundary>
    </>
  );
}

/** The cluster in words; `seen`: in place of the picture. */
function InWords({ seen = false }: { readonly seen?: boolean }): ReactNode {
  const isWanted = useHasMoved() || seen;
  return (
    <ErrorBoundary instead={() => null}>
      <Suspense fallback={null}>{isWanted && <TextTwin seen={seen} />}</Suspense>
    </ErrorBoundary>
  );
}

function CaptionAndNext(): ReactNode {
  const words = useCaption();
  const hasNext = useHasMoved();
  const room = <div className="next" />;
  return (
    <>
      <Caption words={words} />
      <Part name="next">
        <Suspense fallback={room}>{hasNext ? <NextThing end={words.end} /> : room}</Suspense>
      </Part>
    </>
  );
}

function OpenDialog(): ReactNode {
  const { t } = useTranslation();
  const dialog = useStore(pageStore, (state) => state.dialog);
  useStore(arrivals);
  if (dialog === null) return null;
  return (
    <ErrorBoundary
      key={dialog}
      instead={(again) => (
        <div className="notices">
          <div className="notice notice--alert" role="alert">
            <p>{t('part.failed', { part: t('part.dialog') })}</p>
            <Press className="button--outlined" label={t('part.again')} onPress={again}>
              {t('part.again')}
            </Press>
            <Press label={t('notice.close')} onPress={() => pageStore.setState({ dialog: null })}>
              {t('notice.close')}
            </Press>
          </div>
        </div>
      )}
    >
      <Suspense fallback={null}>
        <Dialogs open={dialog} />
      </Suspense>
    </ErrorBoundary>
  );
}
