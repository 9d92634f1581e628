/**
 * The caption: one timestamped sentence about what is happening in the cluster. Screen readers get
 * the same text through a separate live region, once per step.
 */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp, useGuide } from '../../state/context/appContext';
import { TextWithNames } from '../glossary/TextWithNames';
import { useCaptionGlossary } from '../glossary/useCaptionGlossary';
import { ScreenReaderAnnouncer } from '../../components/ScreenReaderAnnouncer';
import type { CaptionContent } from './readCaption';
import { useHighlightCaptionNodes } from './useCaption';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import { getClockUs } from '../../../session/clockTime';
import './caption.css';

/** Longer sentences use a slightly smaller font on narrow screens. */
const LONG_TEXT_LENGTH = 80;
/** Longer sentences may not fit two lines at full size, even on a laptop. */
const VERY_LONG_TEXT_LENGTH = 130;

const getLengthAttributes = ({ length }: string): Record<string, boolean> => ({
  'data-long': length > LONG_TEXT_LENGTH,
  'data-very-long': length > VERY_LONG_TEXT_LENGTH,
});

export interface CaptionProps {
  readonly content: CaptionContent;
  /** The cluster's name in a comparison. Only screen readers announce it. */
  readonly speaker?: string;
}

export function Caption({ content, speaker }: CaptionProps): ReactNode {
  const { session, stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const opened = useStore(stores.player, (state) => state.opened);
  const { truthNote, title, text, prompt, when, aloud } = content;
  const now = useTimeFormatter().instant(getClockUs(session));
  useHighlightCaptionNodes(content);
  const glossary = useCaptionGlossary(!playing);
  const Sentence = glossary?.GlossaryText ?? TextWithNames;
  const waitMs = useStore(stores.player, ({ readingPause }) => readingPause?.ms ?? 0);
  // A lesson shows no comments, and a compared cluster's caption has a fixed height.
  const reservesComments = !useGuide(({ hasPanel }) => hasPanel) && speaker === undefined;
  return (
    <div className="caption" tabIndex={-1} data-terms>
      {content.display ?? (
        <p
          dir="auto"
          className="caption__text"
          data-caption
          {...getLengthAttributes(text)}
          data-written={content.isWritten}
        >
          {when !== '' && (
            <span className="caption__when mono" data-now={!playing && when === now}>
              <bdi translate="no">{when}</bdi>
            </span>
          )}
          {truthNote && <span className="truth-note">{truthNote}</span>}
          {title && <b className="caption__title">{title} </b>}
          {/* The key remounts the text, so that browsers do not report a new sentence as a layout shift. */}
          <Sentence key={text} text={text} hasBoldNodes />
          {prompt !== undefined && <b className="caption__prompt"> {prompt}</b>}
          {waitMs > 0 && (
            <span
              key={`wait ${text}`}
              className="caption__wait"
              style={{ animationDuration: `${waitMs}ms` }}
            />
          )}
        </p>
      )}
      {reservesComments &&
        session.scenario.comments?.map(({ say, title: heading }, at) => (
          <div
            key={at}
            className="caption__text"
            data-written
            data-reserved={say}
            data-title={heading}
            {...getLengthAttributes(say)}
          />
        ))}
      <ScreenReaderAnnouncer
        text={
          aloud
            ? [speaker && `${speaker}:`, truthNote && `${truthNote}:`, title, text, prompt]
                .filter(Boolean)
                .join(' ')
            : null
        }
        playing={playing}
        run={opened}
      />
      {glossary && <glossary.GlossaryCardHost />}
    </div>
  );
}
