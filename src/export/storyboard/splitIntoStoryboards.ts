/** Cuts a chapter's panels at its comments, and spreads each part evenly over as few storyboards as possible. */
import { joinLine } from '../../narration/steps/textLine';
import type { RunView } from '../../session/types';
import { hasCards } from './drawPanelFigure';
import { isLargeCluster } from './panelLayout';
import type { Story, Storyboard } from './storyboardTypes';

export const getMaxPanels = (run: RunView): number =>
  isLargeCluster(run) ? 2 : hasCards(run) ? 4 : 6;

/** A step's panel follows the cut at that step. Only the part with the last panel tells the outcome. */
export function cutStory(story: Story, cuts: readonly number[]): readonly Story[] {
  const { panels, opening } = story;
  const ends = [...cuts, Infinity].map((cut) => {
    const end = panels.findIndex(({ position }) => position.event >= cut);
    return end < 0 ? panels.length : end;
  });
  return ends.map((end, at) => {
    const own = panels.slice(ends[at - 1] ?? 0, end);
    if (end === panels.length) return { ...story, panels: own };
    const isTitle = own.length === 1 && joinLine(own[0]!.caption) === opening;
    return {
      ...story,
      title: opening,
      detail: '',
      panels: isTitle ? [{ ...own[0]!, caption: [] }] : own,
    };
  });
}

export function splitIntoStoryboards({
  title,
  detail,
  panels,
  maxPanels,
}: Story): readonly Storyboard[] {
  const count = Math.ceil(panels.length / maxPanels);
  const getStart = (at: number): number => Math.ceil((at * panels.length) / count);
  return Array.from({ length: count }, (_, at) => ({
    title: count === 1 ? title : `${title} (${at + 1}/${count})`,
    detail,
    panels: panels.slice(getStart(at), getStart(at + 1)),
    panelsBefore: getStart(at),
  }));
}
