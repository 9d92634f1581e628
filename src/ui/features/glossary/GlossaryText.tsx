/** Renders text with its technical terms linked to the glossary. */
import type { ReactNode } from 'react';
import { glossaryExceptions, glossaryPhrases } from '../../../i18n/en/glossaryPhrases';
import { parseGlossaryTermForms, createGlossaryTermFinder } from './findGlossaryTerms';
import { GlossaryTerm } from './GlossaryTerm';
import { TextWithNames } from './TextWithNames';
import './glossary.css';

const findTerms = createGlossaryTermFinder(
  parseGlossaryTermForms(glossaryPhrases),
  glossaryExceptions,
);

interface Props {
  readonly text: string;
  readonly hasBoldNodes?: boolean;
}

/** Renders text with the first occurrence of each glossary term linked to its definition. */
export function GlossaryText({ text, hasBoldNodes }: Props): ReactNode {
  // Keying by term ID keeps the element, and its focus, when consecutive texts contain the same
  // term.
  return findTerms(text).map(({ text: segment, id }, index) =>
    id === null ? (
      <TextWithNames key={`text ${index}`} text={segment} hasBoldNodes={hasBoldNodes} />
    ) : (
      <GlossaryTerm key={id} id={id}>
        {segment}
      </GlossaryTerm>
    ),
  );
}
