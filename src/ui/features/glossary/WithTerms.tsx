/** Text in which the field's terms are underlined and open their entry of the glossary. */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { termForms } from '../../../i18n/en/termForms';
import { formsOf, termFinder } from './findTerms';
import { Term } from './Term';
import './glossary.css';

const find = termFinder(formsOf(termForms));

/** The text, with the first use of each of the field's terms leading to its entry. */
export function WithTerms({ text }: { readonly text: string }): ReactNode {
  // A term keeps its element while it stands in one text after another: the focus stays on it.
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
