/** A text of a lesson: plain, with `**strong**` and words of the glossary. Nothing else in it means anything. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { WithTerms } from '../glossary/WithTerms';
import { strongParts } from './strongParts';

interface Props {
  readonly text: string;
  /** Inside a button: a word there cannot be pressed by itself. */
  readonly still?: boolean;
}

export function Prose({ text, still = false }: Props): ReactNode {
  return strongParts(text).map(({ text: part, strong }, index) => {
    const words = still ? part : <WithTerms text={part} />;
    return strong ? <strong key={index}>{words}</strong> : <Fragment key={index}>{words}</Fragment>;
  });
}
