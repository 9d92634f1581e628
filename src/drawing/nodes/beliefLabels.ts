/** Builds the label that says what a node believes. */
import type { Countdown, NodeDecoration } from '../../engine/protocol';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';
import type { CountdownMark, NodeDrawingData, NodeLabelMark, StageViewOptions } from '../types';
import { buildCountdownMark } from './countdownBars';
import { formatNodeTitle } from './formatNodeLabelTexts';

/** A paused node does not see time pass. */
export function buildBeliefBar(
  run: RunView,
  id: string,
  countdown: Countdown,
): CountdownMark | null {
  if (!run.world.node(id).paused) return buildCountdownMark(run, countdown);
  const pause = getRunHistory(run).node(id).paused.changes(run.playhead.event).at(-1);
  return buildCountdownMark(run, { ...countdown, isUngranted: true }, pause?.us);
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
    if (paused) return glyph === 'crown' ? 'Paused leader' : 'Paused';
    if (title && (isAlarm || !stale)) return words(title.key, title.values);
    return glyph === 'waiting' && note ? '' : formatNodeTitle(node, '');
  };
  return {
    title: formatTitle(),
    isAlarm: isAlarm || paused || stale,
    note: note ? words(note.key, note.values) : '',
    bar: countdown ? buildBeliefBar(run, id, countdown) : null,
  };
}
