/** Builds the share link of a slide, which opens its runs at their playheads. */
import i18next from 'i18next';
import { RECOMMENDED_MAX_LINK_LENGTH } from '../../../scenario/limits';
import type { Session } from '../../../session/types';
import { encodeLinkForStudents } from '../../state/persistence/runLinkAndFileCodec';

export interface SlideLink {
  /** Empty if the run is too large. */
  readonly fragment: string;
  readonly warning?: string;
}

export function createSlideLink([first, ...others]: readonly Session[]): SlideLink {
  const { t } = i18next;
  const beside = others.map((run) => run.toLink());
  const content = { ...first!.toLink(), ...(beside.length > 0 && { beside }) };
  const whole = encodeLinkForStudents(content);
  if (!whole.ok) return { fragment: '', warning: t('slides.noLinks') };
  const fragment = whole.value;
  if (fragment.length <= RECOMMENDED_MAX_LINK_LENGTH) return { fragment };
  const most = RECOMMENDED_MAX_LINK_LENGTH.toLocaleString('en');
  return { fragment, warning: t('slides.longLinks', { most }) };
}
