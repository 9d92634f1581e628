/**
 * The caption: one timestamped sentence about what the stage shows. Screen readers get the same
 * text through a separate live region, once per key event.
 */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/app';
import { TermHost } from '../glossary/TermHost';
import { WithTerms } from '../glossary/WithTerms';
import { Announcer } from '../../components/Announcer';
import type { CaptionWords } from './captionWords';
import { useNamed } from './captionWords';
import './caption.css';

/** Longer sentences use a slightly smaller font on narrow screens. */
const LONG = 80;

export interface CaptionProps {
  readonly words: CaptionWords;
  /** The cluster's name in a comparison. Only screen readers announce it. */
  readonly who?: string;
}

export function Caption({ words, who }: CaptionProps): ReactNode {
  const { stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const { text, when, aloud } = words;
  useNamed(words);
  return (
    <div className="caption" tabIndex={-1} data-terms>
      <p dir="auto" className="caption__text" data-caption data-long={text.length > LONG}>
        {when !== '' && (
          <span className="caption__when mono">
            <bdi>{when}</bdi>
          </span>
        )}
        {/* The key remounts the text, so that a new sentence does not count as the old one shifting. */}
        <WithTerms key={text} text={text} />
      </p>
      <Announcer text={aloud ? [who, text].filter(Boolean).join(': ') : null} playing={playing} />
      <TermHost />
    </div>
  );
}
