/** Renders lesson text with `**bold**` and glossary terms. No other markup is supported. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { WithTerms } from '../glossary/WithTerms';
import { strongParts } from './strongParts';

interface Props {
  readonly text: string;
  /**
   * Disables glossary terms, for example inside a button, where they cannot be clicked separately.
   */
  readonly still?: boolean;
}

export function Prose({ text, still = false }: Props): ReactNode {
  return strongParts(text).map(({ text: part, strong }, index) => {
    const words = still ? part : <WithTerms text={part} />;
    return strong ? <strong key={index}>{words}</strong> : <Fragment key={index}>{words}</Fragment>;
  });
}
