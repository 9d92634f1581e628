/** What the decks of runs and of lessons share. */
import { mapSlideLinks } from './phraseLinks';
import { toSiteLink } from './slideLinks';
import type { DeckSlide, Paragraph } from './slideTypes';

export const EVENTS_PER_SLICE = 500;

export interface DeckOptions {
  readonly hasDiagram: boolean;
  /** Calls `step` until it returns true, with pauses for the page. If it gives up, the deck is left incomplete. */
  readonly repeat: (step: () => boolean) => Promise<unknown>;
}

export function createTitleSlide(title: string, body: readonly Paragraph[], notes = ''): DeckSlide {
  return { layout: 'Title', title, body, pictures: [], footer: '', link: '', notes };
}

export async function mapInTimeSlices<Item, Result>(
  items: readonly Item[],
  convert: (item: Item, at: number) => Result,
  repeat: DeckOptions['repeat'],
): Promise<readonly Result[]> {
  const results: Result[] = [];
  await repeat(() => {
    const at = results.length;
    return at === items.length || results.push(convert(items[at]!, at)) === items.length;
  });
  return results;
}

export interface Inclusions {
  readonly hasLinks: boolean;
  readonly hasNotes: boolean;
}

/** Leaves out what the user has not asked for, and makes the links open on `site`. */
export function applyInclusions(
  slides: readonly DeckSlide[],
  { hasLinks, hasNotes }: Inclusions,
  site: string,
): readonly DeckSlide[] {
  return slides.map((slide) => ({
    ...mapSlideLinks(slide, (link) => (hasLinks ? toSiteLink({ link }, site).link : '')),
    ...(hasLinks && toSiteLink(slide, site)),
    notes: hasNotes ? slide.notes : '',
  }));
}
