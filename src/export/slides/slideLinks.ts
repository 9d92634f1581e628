/** Builds the share link of a slide, which opens its runs at their playheads. */
import i18next from 'i18next';
import { RECOMMENDED_MAX_LINK_LENGTH } from '../../scenario/limits';
import { encodeLinkForStudents } from '../../scenario/links/shareLink';
import type { Scenario } from '../../scenario/types';
import type { Session } from '../../session/types';
import type { DeckSlide } from './slideTypes';

/** `link` is empty if the run is too large. */
export type SlideLink = Pick<DeckSlide, 'link' | 'shorterLink' | 'linkWarning'>;

export function createSlideLink(runs: readonly Session[]): SlideLink {
  const [first, ...beside] = runs.map((run) => run.toLink());
  const encode = (scenario: Scenario): string => {
    const link = encodeLinkForStudents({ ...first!, scenario, ...(beside[0] && { beside }) });
    return link.ok ? link.value : '';
  };
  const { comments, ...plain } = first!.scenario;
  const shorterLink = encode(plain);
  if (shorterLink === '') return { link: '', linkWarning: formatNoLinksWarning() };
  return comments ? { link: encode(first!.scenario), shorterLink } : { link: shorterLink };
}

const formatNoLinksWarning = (): string =>
  i18next.t('slides.noLinks', { most: RECOMMENDED_MAX_LINK_LENGTH.toLocaleString('en') });

/** Returns the whole URL on `site`, or none: a longer one is reported to make PowerPoint repair the file. */
export function toSiteLink({ link, shorterLink = '' }: SlideLink, site: string): SlideLink {
  const fits = (fragment: string): boolean =>
    fragment !== '' && (site + fragment).length <= RECOMMENDED_MAX_LINK_LENGTH;
  if (fits(link)) return { link: site + link };
  if (fits(shorterLink))
    return { link: site + shorterLink, linkWarning: i18next.t('slides.linksWithoutComments') };
  return { link: '', ...(link + shorterLink !== '' && { linkWarning: formatNoLinksWarning() }) };
}
