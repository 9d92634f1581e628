/** Tests that a record card says what it is given, and stays inside any box. */
import { expect, it } from 'vitest';
import type { RecordCard, RecordCardRow } from '../../engine/protocol';
import { MIN_FONT_PX } from '../fontMetrics';
import { doBoxesOverlap, isBoxWithinBounds } from '../geometry';
import { createTestSession } from '../testing/fixtures';
import type { Box, TextMark } from '../types';
import { BANNER_HEIGHT, buildRecordCardMark } from './recordCardMarks';
import { measureText } from './recordTexts';
import type { RecordContent, RecordRowMark } from './types';

const run = await createTestSession();
const countdown = { until: { untilUs: 148_000, clock: 'n1' }, wholeUs: 600_000 };
const LONG = 'a-very-long-name-17';

const STORE: RecordCard = {
  title: '/election',
  columns: { owner: 'Owner', value: 'Session left', hasBars: true },
  whenEmpty: 'No znodes',
  rows: [
    { id: '0', name: '0000', note: 'deleted', owner: 'n1', status: 'deleted', value: 'expired' },
    { id: '1', name: '0001', note: 'lowest', owner: 'n4', status: 'leading', countdown },
    { id: '2', name: 'Lock', owner: null, status: 'waiting', countdown, valueNote: 'lock-delay' },
  ],
};
const LEDGER: RecordCard = {
  title: 'Ledger',
  columns: { owner: 'Charged by', value: 'Token' },
  whenEmpty: 'No charges',
  alarm: 'Charged twice',
  rows: [
    {
      id: '0',
      name: 'Invoice 1',
      owner: 'n1',
      status: 'alarm',
      crown: 'stale',
      warning: 'stale',
      value: '1',
    },
  ],
};
const LONG_ROW: RecordCardRow = {
  id: LONG,
  name: LONG,
  note: LONG,
  owner: LONG,
  status: 'leading',
  warning: LONG,
  value: LONG,
  valueNote: LONG,
};

function draw(card: RecordCard, w: number, rowHeight: number) {
  const h = 40 + (card.alarm ? BANNER_HEIGHT : 0) + (card.rows.length + 1) * rowHeight;
  return buildRecordCardMark(
    run,
    card,
    { box: { x: 0, y: 0, w, h }, rows: card.rows, folded: 5, headingHeight: 40 },
    String,
  );
}

const read = ({ texts }: RecordContent): string => texts.map(({ text }) => text).join('|');

function getTextBox(text: TextMark): Box {
  const w = measureText(text);
  return {
    x: text.x - (text.align === 'end' ? w : 0),
    y: text.y - text.fontPx / 2,
    w,
    h: text.fontPx,
  };
}

function listBarBoxes({ bar }: RecordRowMark): readonly Box[] {
  if (!bar?.valueAt) return bar ? [bar.track] : [];
  return [
    bar.track,
    getTextBox({ ...bar.valueAt, text: bar.mark.value, fontPx: bar.fontPx, isBold: true }),
  ];
}

it.each([390, 240])('shows every text of a store in %i px', (width) => {
  const card = draw(STORE, width, 60);
  expect([card, ...card.rows].map(read)).toEqual([
    '/election|Owner|Session left|5 more',
    '0000|deleted|n1|expired',
    '0001|lowest|n4',
    'Lock|–|lock-delay',
  ]);
  const { bar, shapes } = card.rows[1]!;
  expect(shapes.map(({ role }) => role)).toEqual(['solid-crown']);
  expect(bar!.mark).toMatchObject({ value: '148 ms', isLow: true });
  expect(bar!.valueAt!.y < bar!.track.y).toBe(width === 240);
});

it('wraps a long value, and leaves out a note that does not fit', () => {
  const lock: RecordCardRow = {
    id: '',
    name: 'Lock',
    note: LONG,
    owner: 'n3',
    status: 'leading',
    value: 'held by session 3',
  };
  expect(draw({ ...STORE, rows: [lock] }, 240, 60).rows.map(read)).toEqual([
    'Lock|n3|held by|session 3',
  ]);
});

it('shows an alarm, and why a store is unavailable', () => {
  const card = draw(LEDGER, 314, 54);
  expect([card, ...card.rows].map(read)).toEqual([
    'Ledger|Charged by|Token|Charged twice|5 more',
    'Invoice 1|n1|stale|1',
  ]);
  expect(read(draw({ ...STORE, unavailable: 'No quorum' }, 240, 40))).toBe(
    '/election|No quorum|5 more',
  );
});

it.each([STORE, LEDGER, { title: LONG, whenEmpty: '', rows: STORE.rows, unavailable: LONG }])(
  'keeps the parts of $title legible, apart and inside the card at every size',
  (card) => {
    for (let width = 60; width < 900; width += 23) {
      for (const height of [14, 24, 32, 34, 40, 54, 96]) {
        const mark = draw({ ...card, rows: [...card.rows, LONG_ROW] }, width, height);
        const texts = [mark, ...mark.rows].flatMap((part) => part.texts);
        const boxes = [...texts.map(getTextBox), ...mark.rows.flatMap(listBarBoxes)];
        const isMisplaced = (box: Box): boolean =>
          box.w <= 0 ||
          !isBoxWithinBounds(box, width, mark.box.h) ||
          boxes.some((other) => other !== box && doBoxesOverlap(box, other));
        expect(boxes.filter(isMisplaced), `${width} × ${height}`).toEqual([]);
        expect(texts.filter(({ fontPx }) => fontPx < MIN_FONT_PX)).toEqual([]);
      }
    }
  },
);
