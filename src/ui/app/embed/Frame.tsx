/** The embedded view: cluster, caption, leader bar, Play button and a link to the full app. */
import { ExternalLink, Pause, Play, SkipBack, SkipForward } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Problem } from '../../../scenario/types';
import { AppContext, useApp, useTick } from '../../state/context/app';
import { Announcer } from '../../components/Announcer';
import { useCaption, useNamed } from '../../features/caption/captionWords';
import { ErrorBoundary, Part } from '../../components/ErrorBoundary';
import { Press } from '../../components/Press';
import { Tooltips } from '../../components/Tooltips';
import { instant } from '../../../i18n/format';
import { TermHost } from '../../features/glossary/TermHost';
import { WithTerms } from '../../features/glossary/WithTerms';
import { TextTwin } from '../../features/stage/TextTwin';
import { useSpot } from '../../features/stage/useSpot';
import { useStage } from '../../features/stage/useStage';
import { Words } from '../../features/stage/StageLegend';
import { Scrubber } from '../../features/leader-bar/Strip';
import type { Framed } from './framed';

interface Props {
  readonly framed: Framed;
  /** Whether to show the leader bar and the step buttons. */
  readonly controls: boolean;
  /** Whether the link was created by a different version of Conclave. */
  readonly mayDiffer: boolean;
}

export function Frame({ framed, controls, mayDiffer }: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <AppContext value={framed.app}>
      <main className="frame">
        <Name />
        <div className="frame__stage">
          <Part name="stage" plain={<TextTwin seen />}>
            <Picture />
            <TextTwin />
          </Part>
        </div>
        <Part name="caption">
          <Sentence />
        </Part>
        {controls && (
          <Part name="strip">
            <Scrubber />
          </Part>
        )}
        <section className="frame__bar" aria-label={t('app.time')}>
          <Part name="transport">
            <Buttons steps={controls} />
            <ToPage link={framed.link} />
          </Part>
        </section>
        {mayDiffer && <p className="frame__warning">{t('frame.otherVersion')}</p>}
      </main>
      <ErrorBoundary instead={() => null}>
        <Tooltips />
      </ErrorBoundary>
    </AppContext>
  );
}

/** Gives the embedded page a title for screen readers. */
function Name(): ReactNode {
  const { session, algorithms } = useApp();
  const { name, algorithm } = session.scenario;
  const title = name ?? algorithms.find(({ id }) => id === algorithm)?.name;
  return (
    <>
      <title>{title}</title>
      <h1 className="visually-hidden">{title}</h1>
    </>
  );
}

/** A non-interactive cluster view. Screen readers get the text alternative instead. */
function Picture(): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const stage = useStage(svg);
  useSpot(svg, stage);
  return (
    <div className="stage">
      <div className="stage-frame">
        <svg ref={svg} aria-hidden="true" />
      </div>
      <Words told={stage.told} words={stage.words} />
    </div>
  );
}

function Sentence(): ReactNode {
  const { stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const words = useCaption();
  useNamed(words);
  const { text, when, aloud } = words;
  return (
    <div className="caption frame__caption" tabIndex={-1} data-terms>
      <p dir="auto" className="caption__text" data-caption>
        {when !== '' && (
          <span className="caption__when mono">
            <bdi>{when}</bdi>
          </span>
        )}
        <WithTerms key={text} text={text} />
      </p>
      <Announcer text={aloud ? text : null} playing={playing} />
      <TermHost />
    </div>
  );
}

function Buttons({ steps }: { readonly steps: boolean }): ReactNode {
  const { t, i18n } = useTranslation();
  const { session, stores, controls } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  useTick();
  return (
    <>
      <Press
        className="button--strong button--play"
        label={t(playing ? 'time.pause' : 'time.play')}
        icon={playing ? Pause : Play}
        onPress={controls.toggle}
      />
      {steps && (
        <>
          <Press label={t('frame.back')} icon={SkipBack} onPress={controls.beatBack} />
          <Press label={t('frame.on')} icon={SkipForward} onPress={controls.beatForward} />
          <span className="frame__clock mono">{instant(session.playhead.us, i18n.language)}</span>
        </>
      )}
    </>
  );
}

/** The full app is in the same folder. Naming `index.html` explicitly works on every host. */
const addressOf = (link: string): string => new URL(`./index.html${link}`, location.href).href;

/**
 * Keeps `href` up to date at all times, so that the link can be copied when a sandboxed iframe
 * cannot open it.
 */
function ToPage({ link }: Pick<Framed, 'link'>): ReactNode {
  const { t } = useTranslation();
  const { controls } = useApp();
  useTick();
  return (
    <a
      className="frame__whole"
      href={addressOf(link())}
      target="_blank"
      rel="noopener"
      data-tip={t('frame.wholeTip')}
      onClick={(event) => {
        controls.pause();
        event.currentTarget.href = addressOf(link());
      }}
    >
      {t('frame.whole')}
      <ExternalLink size={16} aria-hidden />
    </a>
  );
}

/** Lists the problems with the embed URL and how to fix them. */
export function FrameTrouble({ problems }: { readonly problems: readonly Problem[] }): ReactNode {
  const { t } = useTranslation();
  const title = t('frame.trouble');
  return (
    <main className="trouble" role="alert">
      <title>{title}</title>
      <h1 dir="auto">{title}</h1>
      <ul className="trouble__list">
        {problems.map(({ path, problem, hint }) => (
          <li key={`${path} ${problem}`}>
            <p className="trouble__what">{problem}</p>
            {hint !== '' && <p>{hint}</p>}
          </li>
        ))}
      </ul>
    </main>
  );
}
