/** Paints paper panels and record cards. */
import type { StageScene } from '../drawing/types';
import { getTermTint } from '../lib/termTint';
import type { CachedSvgElement, SvgElementFactory } from './cachedSvgElements';
import { SvgElementPool, appendSvgChild } from './cachedSvgElements';
import { CountdownBarPainter } from './countdownBarPainter';
import { TextMarkPainter } from './textMarkPainter';

const PANEL_RADIUS = 24;

function createCard(make: SvgElementFactory, layer: CachedSvgElement) {
  const root = appendSvgChild(make, layer, 'g').set('data-mark', 'card');
  const under = appendSvgChild(make, root, 'g');
  return {
    root,
    shapes: new SvgElementPool(() => ({ root: appendSvgChild(make, under, 'path') })),
    texts: new TextMarkPainter(make, root),
    bars: new CountdownBarPainter(make, root),
    paintedTexts: null as object | null,
  };
}

export class RecordCardPainter {
  private readonly papers: SvgElementPool<{ readonly root: CachedSvgElement }>;
  private readonly titles: TextMarkPainter;
  private readonly cards: SvgElementPool<ReturnType<typeof createCard>>;

  constructor(make: SvgElementFactory, layer: CachedSvgElement) {
    const panelLayer = appendSvgChild(make, layer, 'g');
    this.papers = new SvgElementPool(() => ({
      root: appendSvgChild(make, panelLayer, 'rect', 'record-panel'),
    }));
    this.titles = new TextMarkPainter(make, layer);
    this.cards = new SvgElementPool(() => createCard(make, layer));
  }

  paint({ panels, cards }: Pick<StageScene, 'panels' | 'cards'>): void {
    const pools = [this.papers, this.titles, this.cards];
    for (const pool of pools) pool.begin();
    for (const { box, texts } of panels) {
      this.papers
        .next()
        .root.setBox(box)
        .set('rx', Math.min(PANEL_RADIUS, box.h / 2));
      for (const text of texts) this.titles.add(text);
    }
    for (const card of cards) this.paintCard(card);
    for (const pool of pools) pool.end();
  }

  private paintCard(card: StageScene['cards'][number]): void {
    const elements = this.cards.next();
    const { root, shapes, texts, bars } = elements;
    bars.begin();
    for (const { bar } of card.rows) if (bar) bars.add(bar.mark, bar);
    bars.end();
    // A card keeps its list of texts while only its bars change.
    if (elements.paintedTexts === card.texts) return;
    elements.paintedTexts = card.texts;
    root.set('class', card.isUnavailable ? 'records is-unavailable' : 'records');
    for (const pool of [shapes, texts]) pool.begin();
    for (const part of [card, ...card.rows]) {
      for (const { role, path, term } of part.shapes)
        shapes
          .next()
          .root.set('class', `record-${role}`)
          .set('d', path)
          .set('fill', term === undefined ? 'none' : getTermTint(term));
      for (const text of part.texts) texts.add(text);
    }

    for (const pool of [shapes, texts]) pool.end();
  }
}
