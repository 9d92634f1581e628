/**
 * Paints the label beside each node, with its role, term, votes and log entries. A label is rewritten
 * only when it changes. Screen readers skip the labels, because each node's button has the same
 * information.
 */
import { distanceToBox } from '../drawing/geometry';
import { layOutCountdown } from '../drawing/nodes/countdownBars';
import { LOG_CELL_SIZE, getNodeLabelBoxes } from '../drawing/nodes/nodeLabelLayout';
import type {
  Box,
  NodeLogEntriesMark,
  CountdownLayout,
  CountdownMark,
  NodeDrawingData,
  NodeLabelMark,
  StageScene,
} from '../drawing/types';
import type { SvgElementFactory, CachedSvgElement } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';
import { CountdownBarPainter } from './countdownBarPainter';
import { keepNodeOrder } from './keepNodeOrder';
import { LogCellPainter } from './logCellPainter';

interface LabelElements {
  readonly root: CachedSvgElement;
  readonly texts: SvgElementPool<{ readonly root: CachedSvgElement }>;
  readonly cells: LogCellPainter;
  readonly bars: CountdownBarPainter;
  key: string;
  bar: (CountdownLayout & { readonly mark: CountdownMark }) | null;
}

export class NodeLabelPainter {
  private readonly parts = new Map<string, LabelElements>();

  constructor(
    private readonly make: SvgElementFactory,
    private readonly layer: CachedSvgElement,
  ) {}

  paint(scene: StageScene): void {
    for (const node of scene.nodes) this.paintLabel(node, scene);
    if (this.parts.size > scene.nodes.length)
      this.removeExcept(new Set(scene.nodes.map((node) => node.id)));
    keepNodeOrder(this.layer, this.parts, scene.nodes);
  }

  private removeExcept(kept: ReadonlySet<string>): void {
    for (const [id, parts] of this.parts) {
      if (kept.has(id)) continue;
      parts.root.element.remove();
      this.parts.delete(id);
    }
  }

  private getElements(id: string): LabelElements {
    const existing = this.parts.get(id);
    if (existing !== undefined) return existing;
    const root = appendSvgChild(this.make, this.layer, 'g', 'label')
      .set('data-mark', 'label')
      .set('data-label', id);
    const created: LabelElements = {
      root,
      texts: new SvgElementPool(() => ({ root: appendSvgChild(this.make, root, 'text') })),
      cells: new LogCellPainter(this.make, root),
      bars: new CountdownBarPainter(this.make, root),
      key: '',
      bar: null,
    };
    this.parts.set(id, created);
    return created;
  }

  private paintLabel(node: NodeDrawingData, { panels }: StageScene): void {
    const { label } = node;
    const parts = this.getElements(node.id);
    parts.root.show(label !== null);
    if (label === null) return;
    const isOnPaper = panels.some(({ box }) => distanceToBox(node, box) === 0);
    parts.root.set('class', isOnPaper ? 'label is-on-paper' : 'label');
    const { statement } = label;
    const bar = statement?.bar;
    // A running bar does not move the texts.
    const still = bar ? { ...label, statement: { ...statement, bar: bar.longestValue } } : label;
    const key = JSON.stringify([still, node.plate, node.radius]);
    if (key !== parts.key) this.paintTexts(parts, node, label);
    parts.key = key;
    parts.bars.begin();
    if (parts.bar) parts.bars.add(bar ?? parts.bar.mark, parts.bar);
    parts.bars.end();
  }

  private paintTexts(parts: LabelElements, node: NodeDrawingData, label: NodeLabelMark): void {
    parts.bar = null;
    parts.texts.begin();
    parts.cells.begin();
    for (const box of getNodeLabelBoxes(node)) {
      const cells = box.what === 'cells' ? label.cells : null;
      if (cells !== null) paintCells(parts, cells, box);
      if (box.bar)
        parts.bar = { mark: box.bar, ...layOutCountdown(box.bar.longestValue, box, box.fontPx) };
      if (box.text === '') continue;
      const x = box.x + (cells ? cells.terms.length * LOG_CELL_SIZE + 2 : 0);
      parts.texts
        .next()
        .root.set('class', `label-text label-${box.what}${box.isAlarm ? ' is-alarm' : ''}`)
        .setLine(box.text, x, box.y + box.h / 2, box.fontPx);
    }
    parts.texts.end();
    parts.cells.end();
  }
}

function paintCells(
  { cells }: LabelElements,
  { terms, committed }: NodeLogEntriesMark,
  { x, y }: Box,
): void {
  terms.forEach((term, index) => {
    const box = {
      x: x + index * LOG_CELL_SIZE,
      y: y + 1.5,
      w: LOG_CELL_SIZE - 1,
      h: LOG_CELL_SIZE - 1,
    };
    cells.add(box, String(term ?? ''), term, index < committed);
  });
}
