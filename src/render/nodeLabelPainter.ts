/**
 * Paints the label beside each node, with its name, term, believed leader, votes and log entries. A
 * label is rewritten only when it changes. Screen readers skip the labels, because each node's
 * button has the same information.
 */
import {
  NODE_BADGE_FONT_PX,
  LOG_CELL_SIZE,
  LOG_CELL_FONT_PX,
  BELIEF_ARROW_WIDTH,
  NODE_NAME_FONT_PX,
  NODE_NAME_LINE_HEIGHT,
  getNodeLabelBoxes,
} from '../scene/boundingBoxes';
import type { SceneElementBox } from '../scene/boundingBoxes';
import {
  formatBelievedLeader,
  formatLastLogIndex,
  formatVoteTally,
} from '../scene/formatNodeLabelTexts';
import type {
  NodeLogEntriesMark,
  LabelChipMark,
  NodeDrawingData,
  StageScene,
  VoteTallyMark,
} from '../scene/types';
import { buildBelievedLeaderArrowPath } from './nodeIconPaths';
import type { SvgElementFactory, CachedSvgElement } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild, roundToTenth } from './cachedSvgElements';

const n = roundToTenth;

interface LogCellElements {
  readonly root: CachedSvgElement;
  readonly box: CachedSvgElement;
  readonly term: CachedSvgElement;
}

/** A small box with a counter, a node name, or a rejected number (struck through). */
interface ChipElements {
  readonly root: CachedSvgElement;
  readonly box: CachedSvgElement;
  readonly word: CachedSvgElement;
  readonly strike: CachedSvgElement;
}

interface LabelElements {
  readonly root: CachedSvgElement;
  readonly name: CachedSvgElement;
  readonly badge: CachedSvgElement;
  readonly arrow: CachedSvgElement;
  readonly belief: CachedSvgElement;
  readonly lastIndex: CachedSvgElement;
  readonly tallyBox: CachedSvgElement;
  readonly tally: CachedSvgElement;
  readonly cells: SvgElementPool<LogCellElements>;
  readonly chips: SvgElementPool<ChipElements>;
  key: string;
}

function getChipKey({ what, text, alarm }: LabelChipMark): string {
  return `${what}${text}${alarm}`;
}

function getNameClass({ up, label }: NodeDrawingData): string {
  const small = label?.form === 'small' ? ' is-small' : '';
  return up ? `label-name${small}` : `label-name is-down${small}`;
}

export class NodeLabelPainter {
  private readonly parts = new Map<string, LabelElements>();

  constructor(
    private readonly make: SvgElementFactory,
    private readonly layer: CachedSvgElement,
  ) {}

  paint(scene: StageScene): void {
    for (const node of scene.nodes) this.paintLabel(node);
    if (this.parts.size <= scene.nodes.length) return;
    const kept = new Set(scene.nodes.map((node) => node.id));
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
    const cells = appendSvgChild(this.make, root, 'g');
    const chips = appendSvgChild(this.make, root, 'g');
    const part = (tag: string, name: string): CachedSvgElement =>
      appendSvgChild(this.make, root, tag, name);
    const created: LabelElements = {
      root,
      name: part('text', 'label-name'),
      badge: part('text', 'label-badge'),
      arrow: part('path', 'belief-arrow'),
      belief: part('text', 'belief-word'),
      lastIndex: part('text', 'label-last-index'),
      tallyBox: part('rect', 'tally'),
      tally: part('text', 'tally-word'),
      cells: new SvgElementPool(() => {
        const cell = appendSvgChild(this.make, cells, 'g');
        return {
          root: cell,
          box: appendSvgChild(this.make, cell, 'rect')
            .set('width', LOG_CELL_SIZE - 1)
            .set('height', LOG_CELL_SIZE),
          term: appendSvgChild(this.make, cell, 'text', 'cell-term').set(
            'y',
            LOG_CELL_SIZE / 2 + LOG_CELL_FONT_PX * 0.36,
          ),
        };
      }),
      chips: new SvgElementPool(() => {
        const chip = appendSvgChild(this.make, chips, 'g');
        return {
          root: chip,
          box: appendSvgChild(this.make, chip, 'rect', 'chip-box'),
          // The line passes behind the number, which stays readable.
          strike: appendSvgChild(this.make, chip, 'path', 'chip-strike'),
          word: appendSvgChild(this.make, chip, 'text', 'chip-word'),
        };
      }),
      key: '',
    };
    this.parts.set(id, created);
    return created;
  }

  private paintLabel(node: NodeDrawingData): void {
    const label = node.label;
    const parts = this.getElements(node.id);
    parts.root.show(label !== null);
    if (label === null) return;
    const key = `${label.stageWidth} ${n(label.box.x)} ${n(label.box.y)} ${label.align} ${label.badge} ${label.tally?.have} ${label.tally?.need} ${label.belief?.leader} ${label.belief?.differs} ${label.cells?.terms.join()} ${label.cells?.committed} ${label.cells?.before} ${node.up} ${label.form} ${label.chips.map(getChipKey).join()}`;
    if (key === parts.key) return;
    parts.key = key;
    const boxes = getNodeLabelBoxes(node);
    const findBox = (what: SceneElementBox['what']): SceneElementBox | undefined =>
      boxes.find((box) => box.what === what);
    this.paintNameAndBadge(parts, node, findBox);
    this.paintBelief(parts, node, findBox('belief'));
    this.paintTally(parts, label.tally, findBox('tally'));
    this.paintCells(parts, label.cells, findBox('cells'));
    this.paintChips(
      parts,
      label.chips,
      boxes.filter((box) => box.what === 'chip'),
    );
  }

  private paintChips(
    parts: LabelElements,
    chips: readonly LabelChipMark[],
    boxes: readonly SceneElementBox[],
  ): void {
    parts.chips.begin();
    boxes.forEach((box, index) => {
      const mark = chips[index];
      if (mark === undefined) return;
      const chip = parts.chips.next();
      chip.root.set(
        'class',
        mark.alarm ? `chip chip--${mark.what} is-alarm` : `chip chip--${mark.what}`,
      );
      chip.box
        .set('x', box.x)
        .set('y', box.y)
        .set('width', box.w)
        .set('height', box.h - 1);
      chip.word
        .set('x', box.x + box.w / 2)
        .set('y', box.y + box.h / 2 + NODE_BADGE_FONT_PX * 0.32)
        .text(mark.text);
      const struck = mark.what === 'swallowed' || mark.what === 'refused';
      chip.strike.show(struck);
      if (!struck) return;
      const y = box.y + box.h / 2;
      chip.strike.set('d', `M${n(box.x - 1)} ${n(y + 9)}L${n(box.x + box.w + 1)} ${n(y - 10)}`);
    });
    parts.chips.end();
  }

  private paintNameAndBadge(
    parts: LabelElements,
    node: NodeDrawingData,
    findBox: (what: SceneElementBox['what']) => SceneElementBox | undefined,
  ): void {
    const name = findBox('name');
    if (name !== undefined) {
      parts.name
        .set('class', getNameClass(node))
        .set('x', name.x)
        .set('y', name.y + name.h / 2 + name.fontPx * 0.34)
        .text(node.id);
    }
    const badge = findBox('badge');
    parts.badge.show(badge !== undefined);
    if (badge === undefined) return;
    parts.badge
      .set('x', badge.x)
      .set('y', badge.y + badge.h / 2 + badge.fontPx * 0.34)
      .text(node.label?.badge ?? '');
  }

  private paintBelief(
    parts: LabelElements,
    node: NodeDrawingData,
    box: SceneElementBox | undefined,
  ): void {
    const belief = node.label?.belief ?? null;
    const isShort = box?.isShort === true;
    parts.arrow.show(isShort);
    parts.belief.show(box !== undefined);
    if (box === undefined || belief === null) return;
    // The line that holds the node's name is taller than the other lines, so its baseline is lower.
    const baseline =
      box.y +
      box.h / 2 +
      (box.h === NODE_NAME_LINE_HEIGHT ? NODE_NAME_FONT_PX : NODE_BADGE_FONT_PX) * 0.34;
    if (isShort) parts.arrow.set('d', buildBelievedLeaderArrowPath(box.x, baseline - 4.5));
    parts.belief
      .set('class', belief.differs ? 'belief-word is-different' : 'belief-word')
      .set('x', box.x + (isShort ? BELIEF_ARROW_WIDTH : 0))
      .set('y', baseline)
      .text(formatBelievedLeader(belief, isShort));
  }

  private paintTally(
    parts: LabelElements,
    tally: VoteTallyMark | null,
    box: SceneElementBox | undefined,
  ): void {
    parts.tallyBox.show(box !== undefined);
    parts.tally.show(box !== undefined);
    if (box === undefined || tally === null) return;
    parts.tallyBox
      .set('x', box.x)
      .set('y', box.y)
      .set('width', box.w)
      .set('height', box.h - 1);
    parts.tally
      .set('x', box.x + box.w / 2)
      .set('y', box.y + box.h / 2 + box.fontPx * 0.32)
      .text(formatVoteTally(tally, box.isShort === true));
  }

  private paintCells(
    parts: LabelElements,
    cells: NodeLogEntriesMark | null,
    box: SceneElementBox | undefined,
  ): void {
    parts.cells.begin();
    parts.lastIndex.show(cells !== null && box !== undefined && cells.before > 0);
    if (cells !== null && box !== undefined) {
      cells.terms.forEach((term, index) => {
        const cell = parts.cells.next();
        cell.root.set(
          'transform',
          `translate(${n(box.x + index * LOG_CELL_SIZE)} ${n(box.y + 2)})`,
        );
        const kind = index < cells.committed ? 'cell is-committed' : 'cell';
        cell.root.set('class', kind);
        cell.box.set('class', 'cell-box');
        cell.term.set('x', (LOG_CELL_SIZE - 1) / 2).text(String(term ?? ''));
      });
      parts.lastIndex
        .set('x', box.x + cells.terms.length * LOG_CELL_SIZE + 1)
        .set('y', box.y + 2 + LOG_CELL_SIZE / 2 + LOG_CELL_FONT_PX * 0.36)
        .text(formatLastLogIndex(cells));
    }
    parts.cells.end();
  }
}
