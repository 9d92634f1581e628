/**
 * The caption: one sentence about what is seen, with its instant, and the one way on at a dead end.
 * What a screen reader hears is kept apart: the same words, one announcement for a beat.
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

/** Longer sentences are set a little smaller where a line is short. */
const LONG = 80;

export interface CaptionProps {
  readonly words: CaptionWords;
  /** Whose words they are, where several speak: read aloud only. */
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
        {/* Another sentence is another text, not the old one moved. */}
        <WithTerms key={text} text={text} />
      </p>
      <Announcer text={aloud ? [who, text].filter(Boolean).join(': ') : null} playing={playing} />
      <TermHost />
    </div>
  );
}
