/** What the caption needs of the glossary, as one chunk. */
export { GlossaryCardHost } from './GlossaryCardHost';
export { GlossaryText } from './GlossaryText';
