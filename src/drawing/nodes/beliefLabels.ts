/** Builds the label that says what a node believes. */
import type { Countdown, NodeDecoration } from '../../engine/protocol';
import { getRunHistory } from '../../narration/runHistoryIndex';
import { getRemainingUs } from '../../narration/timerRemainingTime';
import type { RunView } from '../../session/types';
import type { CountdownMark, NodeDrawingData, NodeLabelMark, StageViewOptions } from '../types';
import { buildBarMark } from './countdownBars';
import { formatNodeTitle } from './formatNodeLabelTexts';

/** A paused node does not see time pass. The bar stays when it is empty, because a note may lead into it. */
export function buildBeliefBar(run: RunView, id: string, countdown: Countdown): CountdownMark {
  const { world, playhead } = run;
  const pause = world.node(id).paused
    ? getRunHistory(run).node(id).paused.changes(playhead.event).at(-1)
    : undefined;
  const us = getRemainingUs(world, (pause ?? playhead).us, countdown.until) ?? 0;
  return buildBarMark(
    run,
    pause ? { ...countdown, isUngranted: true } : countdown,
    Math.max(0, us),
  );
}

export function buildStatement(
  run: RunView,
  node: Omit<NodeDrawingData, 'label'>,
  decorations: readonly NodeDecoration[],
  words: StageViewOptions['words'],
): NodeLabelMark['statement'] {
  const belief = decorations.findLast((one) => one.kind === 'belief');
  if (belief === undefined) return null;
  const { title, isAlarm = false, note, countdown } = belief;
  const { id, glyph, paused, stale } = node;
  const formatTitle = (): string => {
    if (title && (isAlarm || !(stale || paused))) return words(title.key, title.values);
    if (paused) return glyph === 'crown' ? 'Paused leader' : 'Paused';
    return glyph === 'waiting' && note ? '' : formatNodeTitle(node, '');
  };
  return {
    title: formatTitle(),
    isAlarm: isAlarm || paused || stale,
    note: note ? words(note.key, note.values) : '',
    bar: countdown ? buildBeliefBar(run, id, countdown) : null,
  };
}
