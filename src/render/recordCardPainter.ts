/** Paints the record card. */
import type { RecordRowMark, StageScene } from '../drawing/types';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';
import { CountdownBarPainter } from './countdownBarPainter';
import { buildCrownPath } from './nodeIconPaths';
import { formatPoint } from './stageSvgPaths';
import { TextMarkPainter } from './textMarkPainter';

const ROW_INSET = 3;
const VALUE_PX = 16;
/** The crown is drawn as for a node of this radius, whose center is `CROWN_OFFSET` below it. */
const CROWN_RADIUS = 14;
const CROWN_OFFSET = 19;

export class RecordCardPainter {
  private readonly sheet: CachedSvgElement;
  private readonly rows: SvgElementPool<Record<'root' | 'fill' | 'crown', CachedSvgElement>>;
  private readonly texts: TextMarkPainter;
  private readonly bars: CountdownBarPainter;

  constructor(
    make: SvgElementFactory,
    private readonly layer: CachedSvgElement,
  ) {
    this.sheet = appendSvgChild(make, layer, 'rect', 'record-card').set('rx', 12);
    const rows = appendSvgChild(make, layer, 'g');
    this.rows = new SvgElementPool(() => {
      const root = appendSvgChild(make, rows, 'g');
      return {
        root,
        fill: appendSvgChild(make, root, 'rect').set('rx', 9),
        crown: appendSvgChild(make, root, 'path', 'record-crown').set(
          'd',
          buildCrownPath(CROWN_RADIUS),
        ),
      };
    });
    this.texts = new TextMarkPainter(make, layer);
    this.bars = new CountdownBarPainter(make, layer);
  }

  paint({ card }: StageScene): void {
    this.layer.show(card !== null);
    if (card === null) return;
    const pools = [this.rows, this.texts, this.bars];
    for (const pool of pools) pool.begin();
    this.sheet.setBox(card.box);
    for (const text of card.texts) this.texts.add(text);
    for (const row of card.rows) this.paintRow(row);
    for (const pool of pools) pool.end();
  }

  private paintRow({ box, status, name, crown, note, bar }: RecordRowMark): void {
    const row = this.rows.next();
    row.fill.set('class', `record-row is-${status}`).setBox({
      x: box.x + ROW_INSET,
      y: box.y + ROW_INSET / 2,
      w: box.w - 2 * ROW_INSET,
      h: box.h - ROW_INSET,
    });
    row.crown.show(crown !== null);
    if (crown) {
      const origin = formatPoint({ x: crown.x, y: crown.y + CROWN_OFFSET });
      row.crown.set('transform', `translate(${origin})`);
    }
    this.texts.add(name, `is-${status}`);
    if (note) this.texts.add(note);
    if (bar) this.bars.add(bar.mark, bar.box, VALUE_PX);
  }
}
