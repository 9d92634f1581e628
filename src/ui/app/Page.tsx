/**
 * The page layout: header, cluster view, caption and suggestion, leader bar, playback toolbar,
 * details panel, dialogs and notifications. Each section gets its own data and has its own error
 * boundary.
 */
import type { ReactNode } from 'react';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Trouble } from '../state/stores/pageStore';
import { pageStore } from '../state/stores/pageStore';
import { AppContext, useApp } from '../state/context/app';
import { besideStore } from '../state/context/beside';
import { Stage } from '../features/stage/Stage';
import { TextTwin } from '../features/stage/TextTwin';
import { Strip } from '../features/leader-bar/Strip';
import { Caption } from '../features/caption/Caption';
import { useCaption } from '../features/caption/captionWords';
import { CrashPage } from './CrashPage';
import { useDocked } from '../state/context/docked';
import { ErrorBoundary, Part } from '../components/ErrorBoundary';
import { TimelineDock, TimelineTab } from './TimelineDock';
import { arrivals } from '../components/lazyPart';
import { Dialogs, PresentBar, SideBySide } from './lazyParts';
import { NextThing } from '../features/onboarding/NextThing';
import { Tooltips } from '../components/Tooltips';
import { TroublePage } from './TroublePage';
import { Watching } from '../features/notices/Watching';
import { Notices } from '../features/notices/Notices';
import { LessonPlace, PanelDock, PanelTab } from './PanelTabs';
import { Press } from '../components/Press';
import { TitleRow } from './TitleRow';
import { Transport } from '../features/playback/Transport';

export function Page(): ReactNode {
  const own = useApp();
  const beside = useStore(besideStore, ({ now }) => now);
  const trouble = useStore(pageStore, (state) => state.trouble);
  const isCompared = beside !== null && trouble === null;
  return (
    <ErrorBoundary instead={(again, error) => <CrashPage again={again} error={error} />}>
      <AppContext value={isCompared ? beside.front : own}>
        {isCompared ? (
          <Suspense fallback={null}>
            <SideBySide
              lessonPanel={<LessonPlace />}
              presentationControls={<PresentationControls />}
            />
          </Suspense>
        ) : (
          <Alone trouble={trouble} />
        )}
        <OpenDialog />
      </AppContext>
      <ErrorBoundary instead={() => null}>
        <Tooltips />
      </ErrorBoundary>
    </ErrorBoundary>
  );
}

/** Shows a single cluster, or the error page if a link or file could not be opened. */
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
            <TroublePage trouble={trouble} />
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

/** Exposes the view state that affects layout as data attributes for CSS. */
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
      <PresentationControls />
    </div>
  );
}

function PresentationControls(): ReactNode {
  const present = useStore(pageStore, (state) => state.present);
  if (!present) return null;
  return (
    <Part name="present">
      <Suspense fallback={null}>
        <PresentBar />
      </Suspense>
    </Part>
  );
}

/** The cluster view with its caption, panels and timeline. */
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
          <Watching />
        </ErrorBoundary>
      )}
      <ErrorBoundary instead={() => null}>
        <Notices />
      </ErrorBoundary>
    </>
  );
}

/** Describes the cluster in text. With `seen`, the text is visible and replaces the drawing. */
function InWords({ seen = false }: { readonly seen?: boolean }): ReactNode {
  return (
    <ErrorBoundary instead={() => null}>
      <TextTwin seen={seen} />
    </ErrorBoundary>
  );
}

function CaptionAndNext(): ReactNode {
  const words = useCaption();
  return (
    <>
      <Caption words={words} />
      <Part name="next">
        <NextThing end={words.end} />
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
