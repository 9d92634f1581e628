/** Builds the paper around some nodes, with its title. */
import type { Panel } from '../../engine/protocol';
import type { Box, StageViewOptions } from '../types';
import { formatRecordText, measureText, sliceBox, stackTexts } from './recordTexts';
import type { PanelMark } from './types';

const TWO_LINES_HEIGHT = 40;
const TITLE_GAP = 12;

/** In a `textBox` that is too low for two lines, the first detail goes at the right end. */
export function buildPanelMark(
  panel: Pick<Panel, 'title' | 'details'>,
  { box, textBox }: { readonly box: Box; readonly textBox: Box },
  words: StageViewOptions['words'],
): PanelMark {
  const title = { text: formatRecordText(panel.title, words), fontPx: 18, isBold: true };
  const details = panel.details.map((one) => ({
    text: formatRecordText(one, words),
    fontPx: 16,
    isBold: false,
  }));
  if (textBox.h >= TWO_LINES_HEIGHT || !details[0])
    return { box, texts: stackTexts(textBox, title, ...details) };
  const rest = sliceBox(textBox, textBox.x + measureText(title) + TITLE_GAP);
  return {
    box,
    texts: [...stackTexts(textBox, title), ...stackTexts(rest, { ...details[0], align: 'end' })],
  };
}
