/** The linked phrases in a slide's text and table. */
import type { TextSegment } from '../../lessons/splitBoldText';
import { splitLinkedText } from '../../lessons/splitBoldText';
import type { LessonScene } from '../../lessons/types';
import type { DeckSlide, Paragraph } from './slideTypes';

function mapSegments(
  slide: DeckSlide,
  change: (segment: TextSegment) => TextSegment | readonly TextSegment[],
): DeckSlide {
  const map = (paragraphs: readonly Paragraph[]): readonly Paragraph[] =>
    paragraphs.map((one) => ({ ...one, segments: one.segments.flatMap(change) }));
  return { ...slide, body: map(slide.body), ...(slide.table && { table: slide.table.map(map) }) };
}

export const linkPhrases = (slide: DeckSlide, { links = [] }: LessonScene): DeckSlide =>
  mapSegments(slide, (segment) => splitLinkedText(segment, links));

/** Changes the slide's own link and those of its phrases. An empty result removes a link. */
export const mapSlideLinks = (slide: DeckSlide, change: (link: string) => string): DeckSlide => ({
  ...mapSegments(slide, (one) => (one.link ? { ...one, link: change(one.link) } : one)),
  link: slide.link && change(slide.link),
});
