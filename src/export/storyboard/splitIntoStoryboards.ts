/** Cuts a chapter's panels at its comments, and spreads each part evenly over as few storyboards as possible. */
import type { Stop } from '../../comments/stopTypes';
import { joinLine } from '../../narration/steps/textLine';
import type { RunView } from '../../session/types';
import { hasCards } from './drawPanelFigure';
import { isLargeCluster } from './panelLayout';
import { getPanelPosition, isLettered } from './stepPanels';
import type { Story, Storyboard } from './storyboardTypes';

export const getMaxPanels = (run: RunView): number =>
  isLargeCluster(run) ? 2 : hasCards(run) ? 4 : 6;

/** Returns the parts around the stops, and between them each stop's own panel, if it has one. Only the part with the last panel tells the outcome. */
export function cutStory(run: RunView, story: Story, stops: readonly Stop[]): readonly Story[] {
  const { panels, opening } = story;
  const ends: number[] = [];
  for (const stop of stops) {
    const before = panels.findLastIndex(({ position }) => position.event < stop.event);
    const at = Math.max(before + 1, ends.at(-1) ?? 0);
    const panel = panels[at];
    const isOwn =
      panel?.position.event === getPanelPosition(run, stop).event &&
      ['step', 'logs'].includes(panel.subject.of) &&
      !isLettered(panel);
    // A comment on a fault may ask for the outcome, which then needs a later slide.
    const isAnswer = stop.kinds.includes('fault') && at === panels.length - 1;
    ends.push(at, isOwn && !isAnswer ? at + 1 : at);
  }
  return [...ends, panels.length].map((end, at) => {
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
