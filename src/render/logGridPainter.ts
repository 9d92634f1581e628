/** Paints the log grid as in the figures of the Raft paper: a row per server and a column per index. */
import { estimateTextWidth } from '../drawing/fontMetrics';
import { LABEL_LINE_HEIGHT } from '../drawing/nodes/labelSizes';
import type { StageScene } from '../drawing/types';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';
import { LogCellPainter } from './logCellPainter';
import { buildCrownPath } from './nodeIconPaths';
import { STATUS_ICON_PATHS } from './stageSvgPaths';

const VOTE_LINE_CLASSES = ['label-title', '', 'is-alarm'];

type Pool = SvgElementPool<{ readonly root: CachedSvgElement }>;

export class LogGridPainter {
  private readonly cells: LogCellPainter;
  private readonly texts: Pool;
  private readonly icons: Pool;

  constructor(make: SvgElementFactory, layer: CachedSvgElement) {
    const createPool = (tag: string): Pool =>
      new SvgElementPool(() => ({ root: appendSvgChild(make, layer, tag) }));
    this.cells = new LogCellPainter(make, layer);
    this.texts = createPool('text');
    this.icons = createPool('path');
  }

  paint(scene: StageScene): void {
    const pools = [this.cells, this.texts, this.icons];
    for (const pool of pools) pool.begin();
    this.paintGrid(scene);
    for (const pool of pools) pool.end();
  }

  private addText(text: string, x: number, y: number, className = ''): void {
    this.texts
      .next()
      .root.set('class', `label-text ${className}`)
      .set('x', x)
      .set('y', y)
      .text(text);
  }

  private addIcon(d: string, x: number, y: number, className: string): void {
    this.icons
      .next()
      .root.set('class', className)
      .set('d', d)
      .set('transform', `translate(${Math.round(x)} ${Math.round(y)})`);
  }

  private paintGrid({ logs, nodes }: StageScene): void {
    if (logs === null) return;
    const { left, x, cellWidth: w, cellHeight: h, indexes, votesAt } = logs;
    let { y } = logs;
    this.addText('index', left, y - 6);
    indexes.forEach((index, at) =>
      this.addText(String(index), x + (at + 0.5) * w, y - 6, 'log-index'),
    );
    for (const { node, cells } of logs.rows) {
      const { up, glyph, seated } = nodes.find(({ id }) => id === node) ?? {};
      this.addText(node, left, y + h / 2 + 5, up ? 'label-name' : '');
      if (!up) this.addIcon(STATUS_ICON_PATHS.crashed, x - 14, y + h / 2, 'stage-break');
      if (glyph === 'crown')
        this.addIcon(
          buildCrownPath(15),
          x - 14,
          y + h / 2 + 20,
          seated ? 'node-crown is-seated' : 'node-crown',
        );
      for (const cell of cells) {
        const box = { x: x + indexes.indexOf(cell.index) * w, y, w: cell.span * w - 2, h };
        if (cell.kind === 'entry') this.cells.add(box, cell.label, cell.term, cell.isCommitted);
        if (cell.kind === 'snapshot')
          this.cells.add(box, box.w > 70 ? 'snapshot' : 'S', null, true);
      }
      y += logs.rowHeight;
    }
    const next = { x: votesAt.x, y: votesAt.y + LABEL_LINE_HEIGHT };
    for (const [at, line] of logs.votes.entries()) {
      this.addText(line, next.x, next.y, VOTE_LINE_CLASSES[at]);
      if (logs.areVotesInRow) next.x += estimateTextWidth(line, 14, true) + 10;
      else next.y += LABEL_LINE_HEIGHT;
    }
  }
}
