/** Names the cut links for which a declared layout has no line, so that no fault is invisible. */
import type { NodeId } from '../../engine/protocol';
import { getRunHistory } from '../../narration/runHistoryIndex';
import type { RunView } from '../../session/types';
import { MIN_FONT_PX } from '../fontMetrics';
import type { StageScene } from '../types';
import { areApart, buildTag } from './figures';

const MAX_NAMED = 2;
const MARGIN = 2;

interface Cut {
  readonly ends: readonly NodeId[];
  readonly name: string;
  readonly isPartition: boolean;
}

const lists = new WeakMap<object, readonly Cut[]>();

function listCuts(run: RunView): readonly Cut[] {
  const cuts = getRunHistory(run).cuts.after(run.playhead.event);
  const list =
    lists.get(cuts) ??
    [...cuts].flatMap((link) => {
      const [a, b] = link.split('>') as [NodeId, NodeId];
      const isBoth = cuts.has(`${b}>${a}`);
      const name = isBoth ? `${a}–${b}` : `${a} to ${b}`;
      return isBoth && a > b ? [] : { ends: [a, b], name, isPartition: areApart(run.world, a, b) };
    });
  lists.set(cuts, list);
  return list;
}

export function addUndrawnCuts(run: RunView, scene: StageScene): StageScene {
  const { figures, links, partitionGap, partitionBorder, grounds } = scene;
  const showsPartition = partitionGap !== null || partitionBorder.length + grounds.length > 0;
  const undrawn = listCuts(run).filter(({ ends, isPartition }) =>
    isPartition ? !showsPartition : !links.some(({ a, b }) => ends.includes(a) && ends.includes(b)),
  );
  if (!figures || undrawn.length === 0) return scene;
  const names = undrawn.slice(0, MAX_NAMED).map(({ name }) => name);
  const rest = undrawn.length - names.length;
  const text = `Cut: ${names.join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
  const { w, h } = buildTag(text, scene.table, MIN_FONT_PX).box;
  const tag = buildTag(text, { x: MARGIN + w / 2, y: scene.height - MARGIN - h / 2 }, MIN_FONT_PX);
  return {
    ...scene,
    figures: {
      ...figures,
      tags: [...figures.tags, { ...tag, text: { ...tag.text, tone: 'alarm' } }],
    },
  };
}
