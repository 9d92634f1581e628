/** Gives what the workload says about a node priority over the algorithm's remarks. */
import type { HistoryRow } from '../../../engine/protocol';
import { MIN_FONT_PX, estimateTextWidth } from '../../fontMetrics';
import { getNodeIdFontPx } from '../../layout/nodeSizes';
import { formatRecordText } from '../../records/recordTexts';
import type { NodeDrawingData, NodeLabelMark, StageViewOptions } from '../../types';

export function amendLabel(
  { id, radius, label, glyph, paused }: NodeDrawingData,
  rows: readonly HistoryRow[],
  words: StageViewOptions['words'],
): NodeLabelMark | null {
  if (label === null) return null;
  const past = rows.find(({ owner, tie }) => owner === id && tie?.owner)?.tie?.owner;
  if (past && glyph === 'plain' && !paused) {
    const [title, note] = [formatRecordText(past.title, words), formatRecordText(past.note, words)];
    return { ...label, statement: { title, note, isAlarm: true, bar: null } };
  }
  const { statement, chips, box, form } = label;
  if (form === 'small' || chips.some(({ what }) => what === 'count'))
    return { ...label, statement: null, badge: form === 'rows' ? label.badge : '' };
  if (!statement || statement.bar || statement.note === '') return label;
  const fits = estimateTextWidth(statement.note, MIN_FONT_PX) <= box.w;
  const hasTwoLines = form === 'rows' && getNodeIdFontPx(id, radius) > 0;
  if (fits === hasTwoLines) return { ...label, tally: null };
  // The note takes the title's line too, because the node itself shows its role.
  const parts = statement.note.split(' ');
  const title = parts.splice(0, fits ? 0 : parts.length >> 1).join(' ');
  return { ...label, tally: null, statement: { ...statement, title, note: parts.join(' ') } };
}
