/** Renders text with its technical terms underlined and linked to the glossary. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { termForms } from '../../../i18n/en/termForms';
import { formsOf, termFinder } from './findTerms';
import { Term } from './Term';
import './glossary.css';

const find = termFinder(formsOf(termForms));

/** Only the first occurrence of each term is linked. */
export function WithTerms({ text }: { readonly text: string }): ReactNode {
  // Keying by term ID keeps the element, and its focus, when consecutive texts contain the same
  // term.
  return find(text).map(({ text: piece, id }, index) =>
    id === null ? (
      <Fragment key={`text ${index}`}>{piece}</Fragment>
    ) : (
      <Term key={id} id={id}>
        {piece}
      </Term>
    ),
  );
}
